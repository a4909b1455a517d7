import { expect, test } from 'vitest'
import type { Json } from '../../../bricks/kit'
import { stepsOf } from '../../../bricks/kit/confirmed/path'
import { requireText } from '../../../bricks/kit/confirmed/source'
import { commonCause } from '../agree/common-cause'
import { rewordFault } from './reword-fault'

function messageOf(tree: Json, path: string): string {
  try {
    return requireText({ tree }, stepsOf(path)).text
  } catch (error) {
    return error instanceof Error ? error.message : ''
  }
}

test.each<[Json, string, string]>([
  [{ last: '1', bid: '2' }, '$.price', 'The response has no field “price”. It has “last”, “bid”.'],
  [{ data: {} }, '$.data.price', 'The field “data” has no field “price”. It has no fields.'],
  [{ data: ['1'] }, '$.data[3]', 'The field “data” has no item [3]. It is a list of 1.'],
  ['down', '$["last price"]', 'The response has no field “last price”. It is the text “down”.'],
  [{ price: ['1'] }, '$.price', 'The field “price” is a list of 1, but was a single value.'],
  [{ a: '1' }, '$', 'The response is an object with “a”, but was a single value.'],
])('the reason of a run that cannot read %j at %s is in words', (tree, path, words) => {
  const failures = [{ node: 'pick', fault: { code: 'source_changed', message: messageOf(tree, path), remedy: '' } }]
  expect(commonCause([failures], { n: 1, f: 0 })?.message).toBe(`pick: ${words.slice(0, -1)} (1 of 1 workers).`)
})

test.each([
  ['Nothing matches “$.a.b”: there is no $.a.', 'The response has no field “a”.'],
  ['Kraken: The price is 7203 s old.', 'Kraken: The price is 2\u00a0h old.'],
  ['Error: The rate is too high. (line 3, column 67)', 'The rate is too high. (line 3, column 67)'],
  ['value1 failed: It timed out.; used value2', 'value1 failed: It timed out; used value2'],
])('“%s” is shown as “%s”', (message, shown) => {
  expect(rewordFault(message)).toBe(shown)
})

test.each([
  ['quoted text', 'a.example answered 503: “Sorry. $.price is gone. There is no $.a, because $ is down”.'],
  ['a quotation that was cut', 'a.example answered 503: “Sorry. $.price is go…'],
  ['an amount', 'We skip items of $5 or less.'],
  ['a very long text', `$.price has no value. ${'“'.repeat(100_000)}`],
])('%s stays as it is', (_, message) => {
  expect(rewordFault(message)).toBe(message)
})

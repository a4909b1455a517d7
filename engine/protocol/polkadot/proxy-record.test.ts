import fc from 'fast-check'
import type { Hex } from 'viem'
import { expect, test } from 'vitest'
import { CONTROLLER_DELAY_BLOCKS } from './dialect'
import { holdersOf } from './proxies'
import { encodeRecord, entriesNotIn, MAX_RECORD_ENTRIES } from './proxy-record'

const word = (digit: string): Hex => `0x${digit.repeat(64)}`
const [committee, controller] = [word('a'), word('b')]
const holders = [
  { delegate: committee, delay: 0 },
  { delegate: controller, delay: CONTROLLER_DELAY_BLOCKS },
]
const holdersWith = (entries: typeof holders) => holdersOf([...entries, ...holders].map((entry) => ({ ...entry, type: 'Any' })))

test('every record is read back from the proxies, in any order, and the next update removes one of its entries', () => {
  const records = fc.record({
    counter: fc.nat(),
    mark: fc.option(fc.record({ observedAtMs: fc.integer({ min: 0, max: 2 ** 47 }), run: fc.constant(word('c')) })),
    workers: fc.array(fc.nat(0xffff), { maxLength: 31, size: 'max' }).map((indexes) => indexes.sort((a, b) => a - b)),
  })
  fc.assert(
    fc.property(records, (record) => {
      const entries = encodeRecord(record)
      expect(entries.length).toBeLessThanOrEqual(MAX_RECORD_ENTRIES)
      expect(holdersWith(entries.toReversed())).toEqual({ committee, controller, record })
      expect(entriesNotIn(entries, encodeRecord({ ...record, counter: record.counter + 1 }))).toHaveLength(1)
    }),
  )
})

test('an account with an incomplete record, two records or another proxy has no known holders', () => {
  const record = { counter: 7, mark: null, workers: [1, 2, 3, 4] }
  const entries = encodeRecord(record)
  const second = encodeRecord({ ...record, counter: 8 }).slice(0, 1)
  for (const wrong of [entries.slice(1), entries.slice(0, 1), [...entries, ...second], [...entries, { delegate: word('d'), delay: 5 }]])
    expect(holdersWith(wrong)).toBeUndefined()
})

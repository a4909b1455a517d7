import { expect, it } from 'vitest'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import brick from '.'
import { urlEntry } from './entries.fixture'

function remedyFor(amounts: string[]) {
  const { http } = fakeHttp(({ url }) => ({ body: JSON.stringify({ price: amounts[Number(/\d/.exec(url))] }) }))
  const sources = amounts.map((_, at) => urlEntry(`s${at}`))
  return runBrick(brick, { config: { sources }, http }).catch(({ remedy }) => remedy)
}

it.each([
  [['0.00003', '-0.00002', '0.00001'], true],
  [['0.00003', '0.000002', '0.00001'], true],
  [['-0.00003', '-0.00001'], true],
  [['300', '20', '100'], false],
])('the refusal of %j names “Absolute spread”: %s', async (amounts, isNamed) => {
  expect((await remedyFor(amounts)).includes('“Absolute spread”')).toBe(isNamed)
})

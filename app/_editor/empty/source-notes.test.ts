import { expect, test, vi } from 'vitest'
import * as source from '@/engine/workflow/source'
import * as peers from '../source/list/peers'
import { warnAboutSources } from './source-notes'

const spread = { maxSpread: '1', maxSpreadAbs: '0' }

test.each([
  ['agree', ['100', '100.1'], [false, false], 1, 0],
  ['are far apart', ['100', '200'], [false, false], 1, 1],
  ['all have the condition', [], [true, true], 1, 0],
  ['lack the condition, but too few to write', [], [true, false, false], 3, 0],
  ['lack the condition, and are enough to write', [], [true, false, false], 2, 1],
])('the guide warns only about a risk: the sources %s', (_, amounts, conditions, minSources, count) => {
  vi.spyOn(peers, 'peersOf').mockReturnValue({ spread, quotes: amounts.map((amount) => ({ name: amount, amount })) })
  vi.spyOn(source, 'sourcesIn').mockReturnValue(conditions.map((when) => ({ confirmed: { when } })))
  expect(warnAboutSources({}, { config: { minSources } })).toHaveLength(count)
})

import { expect, test } from 'vitest'
import { urlEntry } from '@/bricks/sources/entries.fixture'
import { sampleKeyOf } from '@/engine/core'
import { sourcesIn } from '@/engine/workflow/source'
import { guideSourceTexts as texts } from '../texts/guide-sources'
import { warnAboutSources } from './source-notes'

const conditional = { confirmed: { value: { path: '$.price', as: 'decimal' }, when: { '$.status': 'open' } } }

test.each([
  ['agree', ['100', '100.1'], [false, false], 1, []],
  ['are far apart', ['100', '200'], [false, false], 1, [texts.farApart('100; 200')]],
  ['all have the condition', [], [true, true], 1, []],
  ['lack the condition, but too few to write', [], [true, false, false], 3, []],
  ['lack the condition, and are enough to write', [], [true, false, false], 2, [texts.partialCondition(2)]],
])('the guide warns only about a risk: the sources %s', (_, prices, conditions, minSources, warnings) => {
  const sources = conditions.map((hasCondition, at) => urlEntry(`notes${at}`, hasCondition ? conditional : {}))
  const node = { id: 'list', brick: 'sources', version: 3, config: { sources, minSources, maxSpread: '1' } }
  const keys = sourcesIn(node.config).map((source) => sampleKeyOf(source))
  const samples = Object.fromEntries(prices.map((price, at) => [keys[at], JSON.stringify({ price })]))
  expect(warnAboutSources({ meta: { samples } }, node)).toEqual(warnings)
})

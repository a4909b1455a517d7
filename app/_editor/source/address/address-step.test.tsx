import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { feedEntry, rateEntry, urlEntry } from '@/bricks/sources/entries.fixture'
import { MAX_SOURCES } from '@/engine/workflow/source'
import { sourceTexts } from '../texts'
import { AddressStep } from './address-step'
import { addressTargetOf } from './choose-candidates'
import { addressTexts as texts } from './texts'

const candidate = { entry: feedEntry(1), title: 'A', price: '1', warnings: [], assumptions: [], isSelected: true }
const question = { field: 'quote', text: 'Which currency?', options: [] }
const urls = (count) => Array.from({ length: count }, (_, at) => urlEntry(`s${at}`))
const targetOf = (sources, index) => addressTargetOf({ brick: 'sources', version: 3, config: { pair: 'TKN/USD', sources } }, index)

/** Confirms a rate of 1 again, which is now another. */
function confirmRate(rate) {
  const target = targetOf([rateEntry(1)], 0)
  return { target, offer: { entry: { ...target.earlier.entry, confirmed: { rate, atMs: 0 } } } }
}

test.each([
  ['a chosen source', {}, undefined],
  ['a lookup that is still running', { busy: true }, texts.blocked.pending],
  ['a refused answer', { problem: {} }, texts.blocked.failed],
  ['an open question', { asked: [question] }, sourceTexts.blocked.question],
  ['an optional question', { asked: [{ ...question, isOptional: true }] }, undefined],
  ['no chosen source', { offer: { isSelected: false } }, texts.blocked.none],
  ['a list with room for one', { target: targetOf(urls(MAX_SOURCES - 1)) }, undefined],
  ['a full list', { target: targetOf(urls(MAX_SOURCES)) }, texts.blocked.tooMany(0, MAX_SOURCES)],
  ['rates beside market prices', { target: targetOf([rateEntry(2)]) }, texts.blocked.mixed],
  ['a rate within its limit', confirmRate('1'), undefined],
  ['a rate above its limit', confirmRate('2'), texts.blocked.excess],
])('sources are added only once everything is decided: %s', (_, { busy, problem, asked = [], offer, target = targetOf([]) }, reason) => {
  const result = { candidates: [{ ...candidate, ...offer }], questions: asked, notes: [] }
  const html = renderToStaticMarkup(
    <TooltipProvider>
      <AddressStep state={{ busy, problem, answers: {}, result }} target={target} />
    </TooltipProvider>,
  )
  const disabledReason = /<footer.*class="sr-only">([^<]*)</.exec(html)?.[1]
  expect(disabledReason).toBe(reason)
})

test.each([
  ['feed_stale', true],
  ['pool_empty', false],
])('a refusal with the cause %s asks for a max age: %s', (causeCode, isAsked) => {
  const html = renderToStaticMarkup(<AddressStep state={{ problem: { causeCode }, answers: { call: '' } }} target={{}} />)
  expect(html.includes(`placeholder="${texts.maxAge.example}"`)).toBe(isAsked)
})

test('the assumptions of the chosen sources are in the footer, which stays in view', () => {
  const result = { candidates: [{ ...candidate, assumptions: ['WETH counts as ETH.'] }], questions: [], notes: [] }
  const html = renderToStaticMarkup(
    <TooltipProvider>
      <AddressStep state={{ answers: {}, result }} target={targetOf([])} />
    </TooltipProvider>,
  )
  expect(html).toMatch(/<footer.*WETH counts as ETH.*Add the source/)
})

import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import * as buttons from '@/app/_ui/controls/button'
import { sourceTexts } from '../texts'
import { AddressStep } from './address-step'
import * as lists from './candidate-list'
import * as choices from './choose-candidates'
import * as questions from './questions'
import { addressTexts as texts } from './texts'

const candidate = { entry: { kind: 'market', name: 'A' }, assumptions: [], isSelected: true }

test.each([
  ['a chosen source', {}, undefined],
  ['a lookup that is still running', { busy: true }, texts.blocked.pending],
  ['a refused answer', { problem: {} }, texts.blocked.failed],
  ['an open question', { asked: [{ field: 'quote' }] }, sourceTexts.blocked.question],
  ['an optional question', { asked: [{ field: 'quote', isOptional: true }] }, undefined],
  ['no chosen source', { offer: { isSelected: false } }, texts.blocked.none],
  ['a full list', { room: 0 }, expect.any(String)],
  ['rates beside market prices', { isMixed: true }, texts.blocked.mixed],
  ['a rate above its limit', { offer: { excess: 'It is too high.' } }, texts.blocked.excess],
])('sources are added only once everything is decided: %s', (_, { busy, problem, asked = [], offer, room = 1, isMixed }, reason) => {
  const button = vi.spyOn(buttons, 'Button').mockReturnValue(null)
  vi.spyOn(lists, 'CandidateList').mockReturnValue(null)
  vi.spyOn(questions, 'QuestionField').mockReturnValue(null)
  vi.spyOn(choices, 'offerCandidates').mockReturnValue([{ ...candidate, ...offer }])
  vi.spyOn(choices, 'roomIn').mockReturnValue(room)
  vi.spyOn(choices, 'needsLowerOfBoth').mockReturnValue(isMixed)
  renderToStaticMarkup(<AddressStep state={{ busy, problem, answers: {}, result: { questions: asked, notes: [] } }} target={{}} />)
  expect(button.mock.lastCall[0].disabledReason).toEqual(reason)
})

test.each([
  ['Check the feed’s heartbeat. If it is longer, raise “Max age”.', true],
  ['Check the chain and the address.', false],
])('a refusal that says “%s” asks for a max age: %s', (remedy, isAsked) => {
  const html = renderToStaticMarkup(<AddressStep state={{ problem: { remedy }, answers: { call: '' } }} target={{}} />)
  expect(html.includes(`placeholder="${texts.maxAge.example}"`)).toBe(isAsked)
})

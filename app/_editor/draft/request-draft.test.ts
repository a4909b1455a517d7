import { afterEach, expect, it, vi } from 'vitest'
import * as api from '@/app/_client/api'
import type { Answers } from '@/engine/core'
import { draft } from '@/engine/importers/sentence/sentence.fixture'
import { requestDraft } from './request-draft'

const text = 'Every hour, add up rain_mm from https://example.com/rain and if it is above 40 call payout() on my contract'

afterEach(() => vi.restoreAllMocks())

async function draftWith(body: unknown, answers: Answers = {}) {
  const reply = body === undefined ? { ok: false } : { ok: true, outputs: { body } }
  const call = async (route: unknown, input: { body: { answers: Answers } }) =>
    route === api.routes.tryBrick ? reply : draft(text, input.body.answers)
  vi.spyOn(api, 'callApi').mockImplementation(call as never)
  const { questions, chips } = await requestDraft({ text }, answers, new Map(), new AbortController().signal)
  return { offers: questions[0]?.choices.map(({ value }) => value), chip: chips.find(({ id }) => id === 'path') }
}

const days = [{ hour: 1, rain_mm: null }, { rain_mm: '2.5' }]

it('assumes the only path that ends in the named field, unless another was answered', async () => {
  expect(await draftWith({ days })).toMatchObject({ offers: undefined, chip: { label: 'path $.days[*].rain_mm', by: 'assumed' } })
  expect((await draftWith({ days }, { path: '$.days[*].hour' })).chip).toMatchObject({ label: 'path $.days[*].hour', by: 'answer' })
})

it('asks if several paths match, and offers those first', async () => {
  const { offers, chip } = await draftWith({ city: 'Oslo', days, 'last year': [{ rain_mm: 3 }] })
  expect([offers, chip]).toEqual([['$.days[*].rain_mm', '$["last year"][*].rain_mm', '$.days[*].hour'], undefined])
})

it('only offers a field with a similar name', async () => {
  expect((await draftWith({ id: 1, total_rain_mm: 4 })).offers).toEqual(['$.total_rain_mm', '$.id'])
})

it('still asks if the response cannot be read', async () => {
  expect((await draftWith(undefined)).offers).toContain('$.value')
})

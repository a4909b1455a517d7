import { callApi, routes } from '@/app/_client/api'
import type { DraftResponse } from '@/app/_schemas'
import type { Answers, Question } from '@/engine/core'
import { findNumberPaths, matchPaths, type NumberPaths } from './response-paths'
import type { DraftSource } from './source'
import { draftTexts } from './texts'

/** It includes starting a job process, which takes seconds on a busy server. */
const LOOKUP_TIMEOUT_MS = 20_000

/** The paths in the responses that have been read, by URL. A URL that could not be read has none. */
export type PathCache = Map<string, NumberPaths>

/**
 * Requests a draft. If it needs a JSON path, the offers are the paths of the real response. The path is assumed if exactly one of them ends
 * in a field that the sentence names.
 */
export async function requestDraft(source: DraftSource, answers: Answers, cache: PathCache, signal: AbortSignal): Promise<DraftResponse> {
  const request = (all: Answers) => callApi(routes.makeDraft, { body: { ...source, answers: all } }, { signal })
  const first = await request(answers)
  const topic = [...first.questions, ...first.chips].find(({ lookup }) => lookup)
  if (!topic?.lookup) return first
  const { id, lookup } = topic
  const paths = cache.get(lookup.url) ?? (await readPaths(lookup.url, signal))
  if (!signal.aborted) cache.set(lookup.url, paths)
  if (paths.size === 0) return first
  const { offers, only } = matchPaths(paths, lookup.fields)
  const assumed = id in answers ? undefined : only
  const draft = assumed === undefined ? first : await request({ ...answers, [id]: assumed })
  const choices = offers.map((value) => ({ label: draftTexts.question.path(value), value }))
  const withOffers = <T extends Question>(one: T): T => (one.id === id ? { ...one, choices } : one)
  return {
    ...draft,
    questions: draft.questions.map(withOffers),
    chips: draft.chips.map((chip) => withOffers(chip.id === id && assumed !== undefined ? { ...chip, by: 'assumed' } : chip)),
  }
}

/** Sends the GET request that the draft’s dry run would send. A failure is not reported here, because that dry run explains it. */
async function readPaths(url: string, signal: AbortSignal): Promise<NumberPaths> {
  const reply = await callApi(
    routes.tryBrick,
    { params: { id: 'http-fetch' }, body: { config: { url }, inputs: [{}], types: {} } },
    { signal: AbortSignal.any([signal, AbortSignal.timeout(LOOKUP_TIMEOUT_MS)]) },
  ).catch(() => undefined)
  return findNumberPaths(reply?.ok ? (reply.outputs.body ?? null) : null)
}

'use client'
import { useEffect, useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '@/app/_client/api'
import { mayHoldKey } from '@/app/_client/reload/may-hold-key'
import { useAskBeforeUnload } from '@/app/_client/reload/use-ask-before-unload'
import { restoreKept, useKeep } from '@/app/_client/reload/use-kept-state'
import type { DraftResponse } from '@/app/_schemas'
import { type Answers, type DraftedSource, looksLikeJob, sampleKeysOf } from '@/engine/core'
import type { ConfirmedSource } from '@/engine/workflow/source'
import { withSample } from '../source/samples'
import { type LaidOutDraft, layOutDraft } from './lay-out-draft'
import type { DraftSource } from './source'
import { DRAFT_KEY } from './use-reopened-draft'

/** The sources that the user has confirmed, by their URLs in the sentence. `sample` is the response that they saw. */
export type Confirmations = Readonly<Record<string, { source: ConfirmedSource; sample: string }>>

interface DraftRequest {
  source: DraftSource
  answers: Answers
  confirmations: Confirmations
  /** The request before the last answer. */
  before?: DraftRequest
}

interface DraftResult {
  request?: DraftRequest
  draft?: DraftResponse
  laidOut?: LaidOutDraft | undefined
  problem?: Problem
}

/** Drafts a workflow from a text and the answers so far. The previous draft stays visible while the next one is computed. */
export function useDraft(initialSource: DraftSource) {
  const [request, setRequest] = useState<DraftRequest>(
    () => restoreKept<DraftRequest>(DRAFT_KEY) ?? { source: initialSource, answers: {}, confirmations: {} },
  )
  const [result, setResult] = useState<DraftResult>({})
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    requestDraft(request, signal)
      .then(async (draft) => ({ draft, laidOut: await layOutDraft(draft) }))
      .catch((error: unknown) => ({ problem: toProblem(error) }))
      .then((outcome) => signal.aborted || setResult({ request, ...outcome }))
    return () => controller.abort()
  }, [request])
  const { source, answers, confirmations, before } = request
  // A job may contain keys, so it is never stored, and neither is a sentence with a key. The browser asks before it discards their answers.
  const isPrivate = source.fileName !== undefined || looksLikeJob(source.text) || mayHoldKey(source.text)
  useKeep(DRAFT_KEY, isPrivate ? undefined : { source, answers, confirmations })
  useAskBeforeUnload(isPrivate && before !== undefined)
  return {
    draft: result.draft,
    laidOut: result.laidOut,
    problem: result.problem,
    source,
    confirmations,
    /** The answers from which the visible draft was made. */
    answers: result.request?.answers,
    busy: result.request !== request,
    answer: (id: string, value: string) => setRequest({ ...request, answers: { ...answers, [id]: value }, before: request }),
    /** A confirmation replaces the earlier answers about the source’s path and guards. */
    confirm: ({ url, topics }: DraftedSource, confirmation: Confirmations[string]) =>
      setRequest({
        source,
        answers: Object.fromEntries(Object.entries(answers).filter(([id]) => id.startsWith('source') || !topics.includes(id))),
        confirmations: { ...confirmations, [url]: confirmation },
        before: request,
      }),
    undo: before && (() => setRequest(before)),
    retry: () => setRequest({ ...request }),
    /** A new text discards the earlier answers and confirmations, which would otherwise override it. */
    rewrite: (next: DraftSource) =>
      setRequest(next.text === source.text ? { ...request } : { source: next, answers: {}, confirmations: {} }),
  }
}

/** Requests a draft, and stores the confirmed responses in its graph. They are not sent to the server for drafting. */
async function requestDraft({ source, answers, confirmations }: DraftRequest, signal: AbortSignal): Promise<DraftResponse> {
  const confirmed = Object.fromEntries(Object.entries(confirmations).map(([url, confirmation]) => [url, confirmation.source]))
  const draft = await callApi(routes.makeDraft, { body: { ...source, answers, confirmed, recipe: true } }, { signal })
  let { graph } = draft
  for (const [at, { url, reader }] of (draft.sources ?? []).entries()) {
    const sample = confirmations[url]?.sample
    const key = graph?.nodes.filter(({ id }) => id === reader).flatMap(sampleKeysOf)[at]
    if (graph && key && sample !== undefined) graph = withSample(graph, key, sample)
  }
  return { ...draft, graph }
}

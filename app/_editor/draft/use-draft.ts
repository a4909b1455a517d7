'use client'
import { useEffect, useState } from 'react'
import { type Problem, toProblem } from '@/app/_client/api'
import type { DraftResponse } from '@/app/_schemas'
import type { Answers } from '@/engine/core'
import { type LaidOutDraft, layOutDraft } from './lay-out-draft'
import { type PathCache, requestDraft } from './request-draft'
import type { DraftSource } from './source'

interface DraftRequest {
  source: DraftSource
  answers: Answers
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
  const [request, setRequest] = useState<DraftRequest>({ source: initialSource, answers: {} })
  const [result, setResult] = useState<DraftResult>({})
  const [paths] = useState<PathCache>(() => new Map())
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    requestDraft(request.source, request.answers, paths, signal)
      .then(async (draft) => ({ draft, laidOut: await layOutDraft(draft) }))
      .catch((error: unknown) => ({ problem: toProblem(error) }))
      .then((outcome) => signal.aborted || setResult({ request, ...outcome }))
    return () => controller.abort()
  }, [request, paths])
  const { source, answers, before } = request
  return {
    draft: result.draft,
    laidOut: result.laidOut,
    problem: result.problem,
    source,
    /** The answers from which the visible draft was made. */
    answers: result.request?.answers,
    busy: result.request !== request,
    answer: (id: string, value: string) => setRequest({ source, answers: { ...answers, [id]: value }, before: request }),
    undo: before && (() => setRequest(before)),
    retry: () => setRequest({ ...request }),
    /** A new text discards the earlier answers, which would otherwise override it. */
    rewrite(next: DraftSource) {
      paths.clear()
      setRequest(next.text === source.text ? { ...request } : { source: next, answers: {} })
    },
  }
}

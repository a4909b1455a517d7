'use client'
import { useEffect, useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '@/app/_client/api'
import type { RehearsalRequest } from '@/app/_schemas'
import type { Hex } from '@/bricks/kit'
import type { Rehearsal } from '@/engine/core'

const DEBOUNCE_MS = 400

/** A rehearsal in the browser. It is `incomplete` while the form gives no terms. */
export type RehearsalState =
  | { state: 'incomplete' }
  | { state: 'running' }
  | { state: 'done'; rehearsal: Rehearsal }
  | { state: 'failed'; problem: Problem }

/** Rehearses an upgrade, and again whenever the request changes. The result of an earlier request is never returned. Without `id`, nothing is requested. */
export function useRehearsal(id: Hex | undefined, request: RehearsalRequest | undefined): { status: RehearsalState; retry: () => void } {
  const [finished, setFinished] = useState<{ key: string; status: RehearsalState }>()
  const [attempt, setAttempt] = useState(0)
  const key = id && request ? JSON.stringify({ id, request, attempt }) : ''
  useEffect(() => {
    if (key === '') return
    const controller = new AbortController()
    const sent: { id: Hex; request: RehearsalRequest } = JSON.parse(key)
    const timer = setTimeout(async () => {
      try {
        const rehearsal = await callApi(
          routes.rehearseUpgrade,
          { params: { id: sent.id }, body: sent.request },
          { signal: controller.signal },
        )
        setFinished({ key, status: { state: 'done', rehearsal } })
      } catch (error) {
        if (!controller.signal.aborted) setFinished({ key, status: { state: 'failed', problem: toProblem(error) } })
      }
    }, DEBOUNCE_MS)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [key])
  const status: RehearsalState = key === '' ? { state: 'incomplete' } : finished?.key === key ? finished.status : { state: 'running' }
  return { status, retry: () => setAttempt((count) => count + 1) }
}

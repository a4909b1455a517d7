'use client'

import { useEffect, useMemo, useReducer, useRef, useState } from 'react'
import { routePath, routes, streams } from '@/app/_client/api'
import type { QueryState } from '@/app/_client/query-state'
import { useQuery } from '@/app/_client/use-query'
import type { Run } from '@/app/_schemas'
import { emptyRunView, foldRun, type RunEvent, type RunView } from '@/engine/core'
import { readEvents, readMessage } from './read-run'

/** The state of the event stream. `retrying` has the time since when, in Unix ms. */
export type StreamState = { kind: 'opening' | 'live' | 'closed' } | { kind: 'retrying'; sinceMs: number }

/** A run with its live events. */
export interface LiveRun {
  query: QueryState<Run> & { retry: () => void }
  view: RunView
  stream: StreamState
}

const RETRY_MS = 3000
/** A stream without an event for this long is opened again. An EventSource hides heartbeats, so it may have died silently. */
const MAX_SILENCE_MS = 30_000
/** The run’s rows are refetched after its events. This delay turns a burst of events into one request. */
const REFETCH_DELAY_MS = 300
/** The polling interval while a due run or a settlement is waiting, because no event reports the reason. */
const WAITING_POLL_MS = 4000

/** True when nothing more will happen to a run: it ended, and its transactions are final. */
export const isRunFinal = ({ status, stages, missing }: RunView): boolean =>
  status.kind === 'ended' && missing.length === 0 && stages.every(({ state }) => state !== 'running')

/** Loads a run and streams its events until it is over. A dropped stream resumes after the last received event. */
export function useRun(id: string): LiveRun {
  const query = useQuery(routes.getRun, { params: { id }, query: { traces: 'false' } })
  const [view, applyEvents] = useReducer((before: RunView, newEvents: readonly RunEvent[]) => foldRun(newEvents, before), emptyRunView)
  const [stream, setStream] = useState<StreamState>({ kind: 'opening' })
  const data = query.state === 'ready' ? query.data : undefined
  const events = useMemo(() => (data ? readEvents(data.events) : []), [data])
  useEffect(() => {
    if (events.length > 0) applyEvents(events)
  }, [events])

  const lastSeq = useRef(0)
  lastSeq.current = view.missing[0] === undefined ? view.lastSeq : view.missing[0] - 1
  const isCleared = typeof data?.clearedMs === 'number' || data?.withheld === true
  // Effects may still be pending after the run has ended.
  const isFinished = isCleared || (isRunFinal(view) && !data?.effects.some(({ status }) => status === 'pending'))
  const loaded = data !== undefined
  const { retry } = query
  const refetchRef = useRef(retry)
  refetchRef.current = retry

  const mayWait =
    data?.status === 'due' ||
    data?.status === 'attesting' ||
    (data?.status === 'settling' && data.retryingSinceMs === undefined) ||
    (data?.withheld === true && data.endedMs === null)
  useEffect(() => {
    if (!mayWait) return
    const timer = setInterval(() => document.hidden || refetchRef.current(), WAITING_POLL_MS)
    return () => clearInterval(timer)
  }, [mayWait])

  useEffect(() => {
    if (!loaded) return
    if (isFinished) {
      setStream({ kind: 'closed' })
      if (isCleared) return
      // The rows that the last events changed still have to be fetched.
      refetchRef.current()
      return
    }
    let source: EventSource | undefined
    let reconnectTimer: ReturnType<typeof setTimeout> | undefined
    let refetchTimer: ReturnType<typeof setTimeout> | undefined
    let silenceTimer: ReturnType<typeof setTimeout> | undefined
    const onDisconnect = () => setStream((before) => (before.kind === 'retrying' ? before : { kind: 'retrying', sinceMs: Date.now() }))
    function restartSilenceTimer() {
      clearTimeout(silenceTimer)
      silenceTimer = setTimeout(() => {
        if (source?.readyState === EventSource.CONNECTING) onDisconnect()
        open()
      }, MAX_SILENCE_MS)
    }
    function open() {
      source?.close()
      restartSilenceTimer()
      source = new EventSource(routePath(streams.runEvents.path, { id }, lastSeq.current > 0 ? { after: lastSeq.current } : {}))
      source.onopen = () => setStream({ kind: 'live' })
      source.onmessage = ({ data: text }) => {
        restartSilenceTimer()
        const event = readMessage(String(text))
        if (!event) return
        applyEvents([event])
        clearTimeout(refetchTimer)
        refetchTimer = setTimeout(() => refetchRef.current(), REFETCH_DELAY_MS)
      }
      source.onerror = () => {
        onDisconnect()
        // An EventSource stays closed after an error response. After a network error it reconnects by itself with Last-Event-ID.
        if (source?.readyState !== EventSource.CLOSED) return
        clearTimeout(reconnectTimer)
        reconnectTimer = setTimeout(open, RETRY_MS)
      }
    }
    open()
    return () => {
      source?.close()
      clearTimeout(reconnectTimer)
      clearTimeout(refetchTimer)
      clearTimeout(silenceTimer)
    }
  }, [id, loaded, isFinished, isCleared])

  return { query, view, stream }
}

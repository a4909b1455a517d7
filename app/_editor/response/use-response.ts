'use client'
import { useMemo } from 'react'
import { useStore } from 'zustand'
import type { FaultData } from '@/bricks/kit'
import type { DocumentHints } from '@/bricks/kit/definition/editor'
import type { GraphNode } from '@/engine/core'
import { formatClock } from '../../_ui/format'
import { staleReason } from '../dry-run/stale-reason'
import { traceOf } from '../dry-run/view'
import { useEditor, useEditorStore } from '../state/context'
import type { EditorState } from '../state/store'
import { dataTexts } from '../texts/data'
import { documentTextOf } from './document-text'
import { type FetchedResponse, fetchedResponsesOf, requestKeyOf } from './fetched-responses'
import { responseTexts as texts } from './texts'

/** What is known about the response to a brick’s current settings. `origin` says where and when it was received. */
type ResponseState =
  | { state: 'none' }
  | { state: 'fetching' }
  | { state: 'failed'; fault: FaultData }
  | { state: 'received'; text: string; origin: string }

const clockOf = (atMs: number) => formatClock(atMs).slice(0, 5)

/** Returns the newest response to a brick’s current settings: the one that the user has fetched, or that of the last dry run. */
export function useResponse(node: GraphNode, ports: DocumentHints): ResponseState {
  const last = useStore(fetchedResponsesOf(useEditorStore()), (responses) => responses[node.id])
  const run = useEditor((state) => currentRunOf(state, node.id))
  const seenBy = useEditor((state) => state.dry.seenBy)
  return useMemo(() => responseOf(node, ports, last, run, seenBy), [node, ports, last, run, seenBy])
}

/** Returns the last dry run, if a brick really sent its current request in it. */
export function currentRunOf({ dry: { run }, history }: EditorState, id: string) {
  const isCurrent = run.state === 'done' && !run.sample && staleReason(run.graph, history.present, id) === undefined
  return isCurrent && !run.mocked?.includes(id) ? run : undefined
}

/** Chooses the newer of a brick’s `last` fetched response and that of a dry run. */
export function responseOf(
  node: GraphNode,
  ports: DocumentHints,
  last: FetchedResponse | undefined,
  run: ReturnType<typeof currentRunOf>,
  seenBy: EditorState['dry']['seenBy'],
): ResponseState {
  const fetched = last?.key === requestKeyOf(node) ? last : undefined
  if (fetched && !fetched.reply) return { state: 'fetching' }
  const trace = run && run.atMs > (fetched?.atMs ?? 0) ? traceOf(run.result, node.id, seenBy) : undefined
  const ofRun = trace?.state === 'ok' ? documentTextOf(trace.outputs, ports) : undefined
  if (run && ofRun !== undefined) return { state: 'received', text: ofRun, origin: dataTexts.dryRunAt(clockOf(run.atMs)) }
  if (!fetched?.reply) return { state: 'none' }
  if (!fetched.reply.ok) return { state: 'failed', fault: fetched.reply.fault }
  const text = documentTextOf(fetched.reply.outputs, ports) ?? ''
  return { state: 'received', text, origin: texts.fetchedAt(clockOf(fetched.atMs)) }
}

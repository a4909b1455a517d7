import * as z from 'zod'
import { runParams } from '@/app/_schemas'
import type { RunEvent } from '@/engine/core'
import { unknownRun } from '@/engine/server'
import { authorize } from '../access/authorize'
import { callerOf, clearCachedCaller } from '../access/caller'
import { withoutNodeHosts } from '../access/node-hosts'
import { database } from '../database'
import { installation } from '../installation'
import { parse, type RouteContext } from '../routing/handle'

const HEARTBEAT_MS = 15_000
const RECONNECT_MS = 1_000
const afterSchema = z.coerce.number().int().min(0)

const openStreams = new Set<AbortController>()
const shared = globalThis as { phatStreamsEnd?: true }

/** Ends all streams on a shutdown signal, because an open stream would keep the server from stopping. */
function endStreamsOnShutdown(): void {
  if (shared.phatStreamsEnd) return
  shared.phatStreamsEnd = true
  for (const signal of ['SIGTERM', 'SIGINT'] as const)
    process.once(signal, () => {
      for (const controller of openStreams) controller.abort()
    })
}

/**
 * Streams a run’s events after `Last-Event-ID` (or `?after=`), then new ones as they occur, with a heartbeat. The stream ends when the
 * client disconnects or loses access.
 */
export async function streamRun(request: Request, context: RouteContext): Promise<Response> {
  const { id } = parse(runParams, await context.params, 'address')
  const after = request.headers.get('last-event-id') ?? new URL(request.url).searchParams.get('after') ?? '0'
  const afterSeq = parse(afterSchema, after, 'Last-Event-ID')
  if ((await database().run.count({ where: { id } })) === 0) throw await unknownRun(database(), id)
  endStreamsOnShutdown()
  const controller = new AbortController()
  const leave = () => {
    openStreams.delete(controller)
    controller.abort()
  }
  openStreams.add(controller)
  request.signal.addEventListener('abort', leave)
  const events = installation().streamEvents({ run: id, afterSeq, signal: controller.signal })
  // The stream just ends when access is lost. The client gets the reason when it reconnects.
  const mayRead = () =>
    authorize('runEvents', clearCachedCaller(request), `run:${id}`).then(
      () => true,
      () => false,
    )
  const redact = (await callerOf(request)).role === null ? withoutNodeHosts : (event: RunEvent) => event
  return new Response(toStream(events, leave, mayRead, redact), {
    headers: { 'content-type': 'text/event-stream; charset=utf-8', 'cache-control': 'no-store, no-transform', 'x-accel-buffering': 'no' },
  })
}

/** Encodes events as a byte stream with backpressure, so that a slow client buffers one event and not the whole run. */
function toStream(
  events: AsyncGenerator<RunEvent>,
  leave: () => void,
  mayRead: () => Promise<boolean>,
  redact: (event: RunEvent) => RunEvent,
): ReadableStream<Uint8Array> {
  const encoder = new TextEncoder()
  let next: Promise<IteratorResult<RunEvent>> | undefined
  return new ReadableStream({
    start: (controller) => controller.enqueue(encoder.encode(`retry: ${RECONNECT_MS}\n\n`)),
    async pull(controller) {
      next ??= events.next()
      const result = await nextOrHeartbeat(next)
      if ((result !== 'heartbeat' && result.done) || !(await mayRead())) {
        leave()
        controller.close()
        return void (await events.return(undefined))
      }
      if (result === 'heartbeat') return controller.enqueue(encoder.encode(': still here\n\n'))
      next = undefined
      controller.enqueue(encoder.encode(`id: ${result.value.seq}\ndata: ${JSON.stringify(redact(result.value))}\n\n`))
    },
    cancel: leave,
  })
}

async function nextOrHeartbeat<T>(next: Promise<T>): Promise<T | 'heartbeat'> {
  let timer: ReturnType<typeof setTimeout> | undefined
  const heartbeatTimeout = new Promise<'heartbeat'>((resolve) => {
    timer = setTimeout(() => resolve('heartbeat'), HEARTBEAT_MS)
  })
  try {
    return await Promise.race([next, heartbeatTimeout])
  } finally {
    clearTimeout(timer)
  }
}

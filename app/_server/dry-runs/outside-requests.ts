import type { z } from 'zod'
import { MAX_OUTSIDE_BYTES, type OutsideLine, outsideBatchSchema } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { compile } from '@/engine/core'
import { permitOnly, withSecrets } from '@/engine/server'
import { catalogue } from '../catalogue'
import { readJson } from '../http/body'
import { Refusal } from '../http/problem'
import { parse } from '../routing/handle'
import { secretsFor } from './dry-runs'
import { inTime, joinDryRun, type Outside } from './limits'

type Batch = z.output<typeof outsideBatchSchema>
type Http = Pick<Outside['http'], 'request'>

/** The most members that a dry run has; each may ask as much as the bundle allows one. */
const MAX_MEMBERS = 31

/**
 * Asks the outside for a dry run that runs in the browser: only what the bundle of the graph sent along may reach, with the secrets of who is
 * signed in, and answers each request as it ends. @throws {Fault} `does_not_compile`, `dry_runs_busy`, those of a body.
 */
export async function streamOutside(request: Request): Promise<Response> {
  const batch = parse(outsideBatchSchema, await readJson(request, MAX_OUTSIDE_BYTES), 'body')
  const { compiled, diagnostics } = compile(batch.graph, catalogue)
  if (!compiled)
    throw new Refusal('does_not_compile', 'The graph does not compile.', 'Mend what the editor lists under Problems.', { diagnostics })
  const secrets = await secretsFor(batch.graph, request)
  const { outside, leave } = joinDryRun(batch.rehearsal)
  const { permissions, limits } = compiled
  const most = { ...limits, requests: limits.requests * MAX_MEMBERS, bytes: limits.bytes * MAX_MEMBERS }
  const http = permitOnly(withSecrets(outside.http, secrets, outside.clock.nowMs), { permissions, limits: most })
  return new Response(answer(batch, http, { nowMs: outside.clock.nowMs(), signal: request.signal, leave }), {
    headers: { 'content-type': 'application/x-ndjson', 'cache-control': 'no-store, no-transform', 'x-accel-buffering': 'no' },
  })
}

interface Answering {
  nowMs: number
  signal: AbortSignal
  leave(): Promise<void>
}

function answer({ requests }: Batch, http: Http, { nowMs, signal, leave }: Answering): ReadableStream<Uint8Array> {
  const encoder = new TextEncoder()
  let open = true
  const end = () => {
    open = false
    void leave()
  }
  // Sockets close with the last batch, so that nothing is asked for someone who has left.
  signal.addEventListener('abort', end)
  return new ReadableStream({
    async start(controller) {
      const say = (line: OutsideLine) => {
        if (open) controller.enqueue(encoder.encode(`${JSON.stringify(line)}\n`))
      }
      say({ nowMs })
      await Promise.all(requests.map(async ({ id, request }) => say(await askOne(id, http, request))))
      signal.removeEventListener('abort', end)
      if (open) controller.close()
      end()
    },
    cancel: end,
  })
}

async function askOne(id: number, http: Http, request: Batch['requests'][number]['request']): Promise<OutsideLine> {
  try {
    const { status, headers, body, bytes, receivedAtMs } = await inTime(http.request(request))
    return { id, reply: { status, headers, body: body.toWellFormed(), ...(bytes === undefined ? {} : { bytes }), receivedAtMs } }
  } catch (error) {
    const { code, message, remedy, retry } = Fault.from(error)
    return { id, fault: { code, message, remedy, retry } }
  }
}

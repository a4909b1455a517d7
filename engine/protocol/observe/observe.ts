import { Fault, type HttpReply, type HttpRequest, type PortValues, plainValues, type Value } from '../../../bricks/kit'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { intermittentValuesOf } from '../evaluate/availability'
import { headProgram } from '../evaluate/bundle-programs'
import { derivedSteps, evaluate, type StepTrace } from '../evaluate/evaluate'
import { findIdleSteps } from '../evaluate/idle-steps'
import type { Staging } from '../evaluate/staging'
import { mapValues } from '../evaluate/trace'
import { chainOverHttp } from './chain-reads'
import { recordExchanges } from './exchanges'
import type { Exchange, ObservationBody, SettledRead } from './observation'
import { permitOnly } from './permit'
import { fitVote } from './vote'
import { exchangesHash, type Hex, inputHash, stateHash } from './witness'

/** What one worker needs to make its observation. */
export interface ObserveInput {
  bundle: Bundle
  catalogue: Catalogue
  run: Hex
  worker: Hex
  /** The trigger’s input. */
  trigger: Value
  state: { version: number; values: Record<string, Value> }
  settled: Record<string, SettledRead>
  /** The worker’s clock as it begins, Unix ms. */
  nowMs: number
  http: { request(request: HttpRequest): Promise<HttpReply> }
  tick?: () => number
  /** Set only in a dry run. */
  staging?: Staging
}

/** An unsigned observation, with the data that it was computed from. */
export interface Observed {
  body: ObservationBody
  exchanges: Exchange[]
  traces: Record<string, StepTrace>
}

/**
 * Runs a plan’s head as one worker, and records the values that reach the agree bricks in the plain form that it signs. A missing or
 * oversized value is an abstention, unless it is idle. The traces are in plain form too.
 */
export async function observe({
  bundle,
  catalogue,
  run,
  worker,
  trigger,
  state,
  settled,
  nowMs,
  http,
  tick,
  staging,
}: ObserveInput): Promise<Observed> {
  const { steps } = bundle.content.plan
  const recorder = recordExchanges(http)
  const permittedHttp = permitOnly(recorder.http, bundle.content)
  const head = headProgram(bundle.content, catalogue)
  const { traces } = await evaluate({
    program: staging ? staging.stage(head) : head,
    host: { http: permittedHttp, chain: chainOverHttp(permittedHttp) },
    nowMs,
    trigger,
    run,
    ...(tick ? { tick } : {}),
    ...(staging ? dryRunOptions(staging, permittedHttp) : {}),
  })
  const values: Record<string, PortValues> = {}
  for (const [id, trace] of Object.entries(traces)) traces[id] = mapValues(trace, plainValues)
  const idle = findIdleSteps(steps, traces, catalogue)
  for (const [id, trace] of idle) traces[id] = trace
  for (const step of steps) {
    const trace = step.part === 'frontier' ? traces[step.id] : undefined
    if (idle.has(step.id) && intermittentValuesOf(steps, catalogue).has(step.id)) values[step.id] = {}
    if (trace?.state !== 'ok') continue
    const vote = fitVote(trace.inputs, step, bundle.content, catalogue)
    if (vote instanceof Fault) traces[step.id] = { ...trace, state: 'fault', fault: vote.toJSON() }
    else values[step.id] = vote
  }
  const body: ObservationBody = {
    run,
    worker,
    bundle: bundle.digest,
    inputHash: inputHash(trigger),
    stateHash: stateHash(state.version, state.values),
    observedAtMs: nowMs,
    values: (stoppedOnUnagreedData(steps, traces, catalogue) ? {} : values) as ObservationBody['values'],
    settled,
    exchangesHash: exchangesHash(recorder.exchanges),
  }
  return { body, exchanges: recorder.exchanges, traces }
}

/**
 * Whether a Stop brick ran on data that only this worker saw. The worker then abstains, and the run goes on for the others. A stop that
 * depends only on the trigger is handled by the tail.
 */
function stoppedOnUnagreedData(steps: readonly BundleStep[], traces: Record<string, StepTrace>, catalogue: Catalogue): boolean {
  const ran = steps.filter((step) => traces[step.id]?.state === 'ok' && findBrick(catalogue, step.brick, step.version)?.flow?.stopsRun)
  if (ran.length === 0) return false
  const derived = new Set(derivedSteps(steps, catalogue))
  return ran.some((step) => !derived.has(step))
}

/** Returns a dry run’s evaluation options. Each step gets its own HTTP client, which reports the step that sends a request. */
function dryRunOptions({ known, onStep, onRequest }: Staging, permittedHttp: ObserveInput['http']) {
  const hostOf = (step: string) => {
    const http: ObserveInput['http'] = {
      request(request) {
        onRequest?.(step, request)
        return permittedHttp.request(request)
      },
    }
    return { http, chain: chainOverHttp(http) }
  }
  return { known, hostOf, ...(onStep ? { onStep } : {}) }
}

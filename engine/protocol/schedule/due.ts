import {
  canonicalJson,
  type Delivery,
  type HandshakeResponse,
  type Hex,
  type Host,
  type Limits,
  type MissedRunPolicy,
  type Permissions,
  type Receipt,
  readSighting,
  type TriggerWitness,
  type Value,
  type WakeCheck,
  witnessOf,
} from '../../../bricks/kit'
import { Fault } from '../../../bricks/kit/fault'
import type { FormField, TypedValue } from '../../../bricks/kit/types/form-field'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { digestOf, explainWatchMismatch, isKeyOf, type PlannedWatch, SLACK_MS } from '../chain-watch/sighting'

/** The length of an epoch, which is how long one committee serves a deployment. */
export const epochMs = 24 * 3_600_000

/**
 * The max age of any run’s due time, ms. The due time selects the epoch, so this limits the committees that a coordinator can choose from.
 */
export const OLDEST_DUE_MS = 7 * epochMs

/** The epoch of a trigger’s time. */
export const epochOf = (dueMs: number): number => Math.floor(dueMs / epochMs)

/**
 * A run’s trigger key is `<trigger brick>:<dueMs>` for a schedule, `<trigger brick>:<hash>` for a message, and `act:<nonce>` for a manual
 * run.
 */
export const scheduledKey = (brick: string, dueMs: number): string => `${brick}:${dueMs}`
export const deliveryKey = (brick: string, message: string): string => `${brick}:${message}`
export const actKey = (nonce: number): string => `act:${nonce}`

/** The trigger of a plan, its settings filled in. */
export interface Trigger {
  brick: string
  witness: TriggerWitness
  /** The max age of a due time when a worker first receives the run, ms. */
  freshMs: number
  next(afterMs: number): number | null
  input(dueMs: number): Value
  /** Whether runs start exactly at their due time, even if many others are due then. */
  punctual: boolean
  missed: MissedRunPolicy
  /** Why there are no manual runs: one would let the owner choose a real beacon’s round, or would pay for a time that is not a payday. */
  scheduledOnly?: 'draws' | 'paydays' | undefined
  /** Set if the owner types values for each run. */
  form?: { fields: FormField[]; input(dueMs: number, values: readonly TypedValue[]): Value }
  /** Set if the engine polls a check that decides whether a run starts. */
  wake: Wake | null
  /** Set if incoming messages start runs. */
  delivery: DeliveryGate | null
  /** Set if activity on a chain starts runs. */
  watch: PlannedWatch | null
}

/** A polling trigger’s check, and the resources that it may access. */
export interface Wake {
  permissions: Permissions
  limits: Limits
  check(host: Pick<Host, 'http'>, state: Value, nowMs: number): Promise<WakeCheck>
}

/** The checks that a message must pass to start a run. See `DeliverySpec` in the kit. */
export interface DeliveryGate {
  maxBytes: number
  contentTypes(headers: Delivery['headers']): readonly string[] | undefined
  perMinute: number
  secret: string | undefined
  admit(delivery: Delivery, atMs: number, secret: string | undefined): Value
  verify(input: Value, dueMs: number): string
  sentMs(input: Value): number | undefined
  greet(delivery: Delivery, atMs: number, secret: string | undefined): HandshakeResponse | undefined
  receipt(delivery: Delivery): Receipt
}

/**
 * Returns the trigger of a bundle for one deployment, or without one for a preview. Null if this installation lacks its brick. A trigger of
 * requests watches `requestContract`, which `requestContractOf` computes.
 */
export function triggerOf(
  { plan }: Pick<BundleContent, 'plan'>,
  catalogue: Catalogue,
  deployment?: string,
  requestContract?: Hex,
): Trigger | null {
  const step = plan.steps.find(({ part }) => part === 'trigger')
  const brick = step && findBrick(catalogue, step.brick, step.version)
  const spec = brick?.trigger
  if (!step || !spec) return null
  const { config } = step
  const { wake, delivery, form } = spec
  const declared = spec.watch?.(config)
  const watch = declared?.kind === 'event' && requestContract ? { ...declared, address: requestContract } : declared
  const outputs = plan.steps.filter(({ kind }) => kind === 'settle' || kind === 'effect')
  const isIdempotent =
    watch?.kind === 'event' &&
    watch.requests !== undefined &&
    outputs.length === 1 &&
    !plan.steps.some((one) => findBrick(catalogue, one.brick, one.version)?.stateful)
  const draws = plan.steps.some(
    (one) => findBrick(catalogue, one.brick, one.version)?.randomness?.beacon?.(one.config).isSimulated === false,
  )
  const hasPaydays = outputs.some((one) => findBrick(catalogue, one.brick, one.version)?.settle?.paydayInput?.(one.config))
  return {
    brick: step.brick,
    watch: watch
      ? { ...watch, brick: step.brick, digest: digestOf(step.signedConfig ?? config), ...(isIdempotent && { isIdempotent }) }
      : null,
    witness: witnessOf(spec, config),
    freshMs: watch ? watch.backfillMs + SLACK_MS : (spec.freshMs ?? Number.POSITIVE_INFINITY),
    next: (afterMs) => spec.next(config, afterMs, deployment),
    input: (dueMs) => spec.input(dueMs, deployment),
    punctual: spec.punctual?.(config) ?? false,
    missed: spec.missed?.(config) ?? 'last',
    scheduledOnly: draws ? 'draws' : hasPaydays ? 'paydays' : undefined,
    ...(form && { form: { fields: form.fields(config), input: (dueMs, values) => form.input(config, dueMs, values) } }),
    wake: wake
      ? {
          permissions: brick.permissions?.(config) ?? {},
          limits: brick.limits?.(config) ?? {},
          check: (host, state, nowMs) => wake.check({ config, host, state, nowMs }),
        }
      : null,
    delivery: delivery
      ? {
          maxBytes: delivery.maxBytes(config),
          contentTypes: (headers) => delivery.contentTypes(config, headers),
          perMinute: delivery.perMinute(config),
          secret: delivery.secret(config),
          admit: (message, atMs, secret) => delivery.admit(config, message, atMs, secret),
          verify: (input, dueMs) => delivery.verify(config, input, dueMs),
          sentMs: (input) => delivery.sentMs?.(input),
          greet: (message, atMs, secret) => delivery.greet?.(config, message, atMs, secret),
          receipt: (message) => delivery.receipt?.(config, message) ?? { status: 202, empty: false },
        }
      : null,
  }
}

/** What a workflow without manual runs does. */
export const SCHEDULED_ONLY = { draws: 'draws random numbers', paydays: 'pays once for each scheduled time' } as const

type RunAct = { nonce: number; values?: readonly TypedValue[] }

/** Returns the input of a scheduled run, or of the manual run that `act` starts. @throws {Fault} `bad_value` unless its values fit. */
export function inputOfRun({ form, input }: Trigger, dueMs: number, act: RunAct | undefined): Value {
  if (form) return form.input(dueMs, act?.values ?? [])
  if (act?.values)
    throw new Fault('bad_value', 'The workflow takes no values.', { remedy: 'Run it without values, or give it a Form trigger.' })
  return input(dueMs)
}

/**
 * Validates a run’s trigger key, due time and input, without any I/O. A manual run’s key names the owner’s act, which is verified
 * elsewhere.
 * @throws {Fault} the errors of a message’s check.
 * @returns why the run does not fit the trigger, or undefined if it does.
 */
export function explainInvalidTrigger(
  trigger: Trigger,
  { triggerKey, dueMs, input, act }: { triggerKey: string; dueMs: number; input: Value; act: { act: RunAct } | null },
): string | undefined {
  if (trigger.watch) {
    if (act) return 'A chain starts these runs, and this one names an act.'
    const sighting = readSighting(trigger.watch.kind, input)
    if (!isKeyOf(trigger.watch, sighting, triggerKey)) return 'The run is not named after what was seen.'
    return explainWatchMismatch(trigger.watch, sighting)
  }
  if (trigger.delivery) {
    if (act) return 'A message starts these runs, and this one names an act.'
    return triggerKey === deliveryKey(trigger.brick, trigger.delivery.verify(input, dueMs))
      ? undefined
      : 'The run is not named after its message.'
  }
  if (canonicalJson(input) !== canonicalJson(inputOfRun(trigger, dueMs, act?.act)))
    return trigger.form ? 'The run’s values are not those that the owner signed.' : 'The trigger’s input is not that of its time.'
  if (act && trigger.scheduledOnly) return `This workflow ${SCHEDULED_ONLY[trigger.scheduledOnly]}, so only its schedule may start a run.`
  if (act) return triggerKey === actKey(act.act.nonce) ? undefined : 'The run was not asked for by its act.'
  return triggerKey === scheduledKey(trigger.brick, dueMs) && trigger.next(dueMs - 1) === dueMs
    ? undefined
    : 'The schedule has no such time.'
}

/** The due times that have passed since a schedule’s cursor. */
export interface Due {
  /** The due time to handle next. */
  dueMs: number
  /** The number of earlier due times that are skipped. */
  missed: number
  /** The due time after `dueMs`, which may also have passed. */
  nextMs: number | null
}

/** Missed due times are counted only up to this limit, because hundreds of cursors are far behind after a night of downtime. */
export const MAX_MISSED = 100

/** Keeps the `maxRuns` newest due times up to now. Returns the oldest of them, the number of due times before it, and the one after it. */
export function dueSince(trigger: Pick<Trigger, 'next'>, firstMs: number, nowMs: number, maxRuns = 1): Due {
  const due = countDueTimes(trigger, firstMs, { nowMs, maxRuns, upTo: MAX_MISSED })
  if (due.missed < MAX_MISSED || due.nextMs === null || due.nextMs > nowMs) return due
  // The cursor is too far behind to count, so it continues from shortly before now.
  const fromMs = shortlyBefore(trigger, nowMs, (due.nextMs - due.dueMs) * maxRuns)
  return { ...countDueTimes(trigger, fromMs, { nowMs, maxRuns, upTo: Number.POSITIVE_INFINITY }), missed: MAX_MISSED }
}

function countDueTimes(
  trigger: Pick<Trigger, 'next'>,
  firstMs: number,
  { nowMs, maxRuns, upTo }: { nowMs: number; maxRuns: number; upTo: number },
): Due {
  const kept = [firstMs]
  let missed = 0
  let nextMs = trigger.next(firstMs)
  for (; nextMs !== null && nextMs <= nowMs && missed < upTo; nextMs = trigger.next(nextMs)) {
    kept.push(nextMs)
    if (kept.length <= maxRuns) continue
    kept.shift()
    missed++
  }
  return { dueMs: kept[0] ?? firstMs, missed, nextMs: kept[1] ?? nextMs }
}

/** Returns a due time within the last `spanMs`. The span is widened if it has none, such as over a weekend. */
function shortlyBefore(trigger: Pick<Trigger, 'next'>, nowMs: number, spanMs: number): number {
  const foundMs = trigger.next(nowMs - spanMs - 1)
  return foundMs !== null && foundMs <= nowMs ? foundMs : shortlyBefore(trigger, nowMs, 2 * spanMs)
}

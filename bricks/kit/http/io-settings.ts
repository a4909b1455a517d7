import * as z from 'zod'
import { totalBackoffMs } from '../backoff'
import type { ConfigIssue } from '../definition/config-issue'
import type { Usage } from '../definition/permissions'
import { Fault } from '../fault'
import { durationSetting } from '../settings'
import { checkTypedText, readTypedText } from '../typed-text'
import { parseType } from '../types/types'
import type { PortValues } from '../types/values'

const ON_FAILURE = ['abstain', 'value'] as const

/** A brick’s own defaults for {@link ioSettings}. */
export interface IoDefaults {
  timeoutMs?: number
  retries?: number
  maxBytes?: number
}

/**
 * The timeout, retry, size and fallback settings shared by bricks with I/O. Spread them into the config after the brick’s own fields.
 *
 * - Send with `requestWithRetries(host.http, request, config)`, and give the request `config.timeoutMs` and `config.maxBytes`.
 * - Declare `limits: (config) => ioLimits(config, requests)`.
 * - Add `...checkFallback(config, type)` to `check`.
 * - Wrap the body of `execute` in {@link orFallback}.
 *
 * @example
 * const config = z.object({ url: httpUrl('Enter a full URL.'), ...ioSettings({ retries: 2 }) })
 * const { timeoutMs, retries } = config.parse({ url: 'https://api.example.com' })
 * timeoutMs // => 5000
 * retries // => 2
 */
export const ioSettings = ({ timeoutMs = 5000, retries = 1, maxBytes = 262_144 }: IoDefaults = {}) => ({
  timeoutMs: durationSetting(100, 30_000)
    .default(timeoutMs)
    .meta({ title: 'Timeout', widget: 'duration', unit: 'ms', description: 'Per attempt, including the download.' }),
  retries: z.int().min(0).max(3).default(retries).meta({ title: 'Retries', widget: 'number', advanced: true }),
  backoffMs: durationSetting(0, 5000)
    .default(250)
    .meta({ title: 'Retry delay', widget: 'duration', unit: 'ms', description: 'Doubles with each retry.', advanced: true }),
  maxBytes: z
    .int()
    .min(1)
    .max(4_194_304)
    .default(maxBytes)
    .meta({ title: 'Max response size', widget: 'number', unit: 'bytes', advanced: true }),
  onFailure: z
    .enum(ON_FAILURE)
    .default('abstain')
    .meta({
      title: 'On error',
      widget: 'select',
      names: { abstain: 'abstain', value: 'use fallback' },
      description: 'A worker that abstains contributes no value to the agreement.',
      advanced: true,
    }),
  fallback: z
    .string()
    .max(2000)
    .default('')
    .meta({ title: 'Fallback value', widget: 'text', description: 'Must match the output’s type, such as 0 or {"a":1}.', advanced: true }),
})

/** The `onFailure` and `fallback` settings without defaults, so that a bundle holds them only if they are set. */
export const failureSettings = () => {
  const { onFailure, fallback } = ioSettings()
  return {
    onFailure: onFailure
      .unwrap()
      .optional()
      .meta({ ...onFailure.meta(), placeholder: 'abstain' }),
    fallback: fallback
      .unwrap()
      .optional()
      .meta(fallback.meta() ?? {}),
  }
}

/** The `settingConditions` for the `fallback` of {@link ioSettings} and {@link failureSettings}. */
export const fallbackConditions = { fallback: { onFailure: ['value'] } }

/** The settings that {@link orFallback} reads. They are optional because of bricks that use {@link failureSettings}. */
export interface FailureSettings {
  onFailure?: (typeof ON_FAILURE)[number] | undefined
  fallback?: string | undefined
}

/**
 * Returns the worst-case usage of `requests` requests including retries. The requests are sequential unless `inParallel` is set.
 *
 * @example
 * ioLimits({ timeoutMs: 5000, retries: 1, backoffMs: 250, maxBytes: 1000 }) // => { requests: 2, bytes: 2000, timeMs: 10_250 }
 */
export function ioLimits(
  { timeoutMs, retries, backoffMs, maxBytes }: Required<IoDefaults> & { backoffMs: number },
  requests = 1,
  { inParallel = false } = {},
): Usage {
  const attempts = requests * (retries + 1)
  const perRequestMs = (retries + 1) * timeoutMs + totalBackoffMs(retries, backoffMs)
  return { requests: attempts, bytes: attempts * maxBytes, timeMs: inParallel ? perRequestMs : requests * perRequestMs }
}

/** Reports a `fallback` setting that is not a valid value of the output’s wire type, `type`. */
export function checkFallback({ onFailure, fallback = '' }: FailureSettings, type: string): ConfigIssue[] {
  if (onFailure !== 'value') return []
  return checkTypedText('fallback', parseType(type), fallback).map((issue) => ({
    ...issue,
    code: 'bad_fallback',
    message: `The fallback value does not match the output’s type. ${issue.message}`,
    wants: type,
  }))
}

/** Faults raised by the worker’s own host, such as exceeded limits. They are not failures of the source, so no fallback applies. */
const HOST_FAULT_CODES = new Set([
  'host_not_permitted',
  'chain_not_permitted',
  'requests_exceeded',
  'bytes_exceeded',
  'time_exceeded',
  'secret_missing',
  'secret_host',
  'secret_sealed',
  'chain_unknown',
  'demo_market_off',
  'not_recorded',
  'internal',
])

/** Starts the explanation of a step that used its fallback value. Source health finds it in the traces of every release. */
export const USED_FALLBACK = 'Used the fallback value: '

/**
 * Runs `work`. If it fails and `onFailure` is `value`, outputs the configured fallback on the ports in `types` (port name → wire type,
 * usually one port) and records the reason with `explain`. The brick’s other ports then have no value.
 * @throws {Fault} the fault of `work`, if no fallback applies.
 *
 * @example
 * const context = { config: { onFailure: 'value', fallback: '0' } as const, nowMs: 0, explain: () => {} }
 * const fetchPrice = () => Promise.reject(new Fault('http_timeout', 'The source timed out.', { remedy: 'Try later.' }))
 * await orFallback(context, { value: 'decimal' }, fetchPrice) // => { value: '0' }
 */
export async function orFallback(
  context: { config: FailureSettings; nowMs: number; explain(reason: string): void },
  types: Readonly<Record<string, string>>,
  work: () => PortValues | Promise<PortValues>,
): Promise<PortValues> {
  try {
    return await work()
  } catch (error) {
    const { config, nowMs, explain } = context
    const fault = Fault.from(error)
    if (config.onFailure !== 'value' || HOST_FAULT_CODES.has(fault.code)) throw error
    explain(USED_FALLBACK + fault.message)
    const text = config.fallback ?? ''
    return Object.fromEntries(Object.entries(types).map(([port, type]) => [port, readTypedText(parseType(type), text, { nowMs })]))
  }
}

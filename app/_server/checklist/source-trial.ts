import { setTimeout } from 'node:timers/promises'
import * as z from 'zod'
import { hexSchema } from '@/bricks/kit/chains/hex'
import { type Bundle, beforeTrial } from '@/engine/core'
import { type ChecklistFacts, createLruCache } from '@/engine/server'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { problemOf } from '../http/problem'
import { runJob } from '../jobs/run-job'

type Trial = ChecklistFacts['sources']['trial']

/** How long requests wait for a trial that has just started. Later ones get what is known so far. */
const WAIT_MS = 15_000
/** An incomplete trial is repeated with a newer run after a minute, and then with exponential backoff up to an hour. */
const RETRY_MS = 60_000
const MAX_RETRY_MS = 3_600_000

/** Every replay parses all responses again, which takes minutes for several megabytes. */
const TIMEOUT_MS = 600_000

const replySchema = z.object({ deciding: z.string().array(), untried: z.string().array() }).nullable()

interface Entry {
  trial: Trial
  attempts: number
  notBeforeMs: number
  runId?: string
  wait?: Promise<void>
}

const entries = createLruCache<Entry>(2_000)

/** Whether a trial is incomplete, and its backoff has passed. */
export const isTrialDue = ({ trial, notBeforeMs }: Entry, nowMs: number): boolean => trial.untried.length > 0 && nowMs >= notBeforeMs

/** A run is tried again only if its trial has failed. */
export const isWorthTrying = (entry: Entry, runId: string): boolean => runId !== entry.runId || entry.trial.state === 'failed'

/** The backoff after an attempt that followed so many earlier ones. */
export const trialBackoffMs = (attempts: number): number => Math.min(MAX_RETRY_MS, RETRY_MS * 2 ** attempts)

/** Adds an attempt’s findings to what is known. `found` is null if its run has no usable recording. */
export function withFindings(known: Trial, found: z.output<typeof replySchema>): Trial {
  const deciding = [...new Set([...known.deciding, ...(found?.deciding ?? [])])].sort()
  const untried = known.untried.filter((name) => !found || found.untried.includes(name))
  return { deciding, untried, state: found || known.state === 'tried' ? 'tried' : 'no-recording' }
}

/** A repeat keeps the state `tried` while it runs and if it fails, so that the checklist’s advice does not change with every attempt. */
export const withoutFindings = (known: Trial, attempt: { state: 'running' } | { state: 'failed'; code: string }): Trial => ({
  ...known,
  ...attempt,
  state: known.state === 'tried' ? 'tried' : attempt.state,
})

/** Returns which sources can move a version’s values alone. A complete trial is made once for each version and web process. */
export async function readSourceTrial(deploymentId: string, version: number, bundle: Bundle): Promise<Trial> {
  const entry = entries.once(`${deploymentId} ${version} ${bundle.id}`, () => ({
    trial: { ...beforeTrial(bundle, catalogue), state: 'no-run' },
    attempts: 0,
    notBeforeMs: 0,
  }))
  const runId = isTrialDue(entry, Date.now()) ? await findTrialRun(deploymentId, version, entry.attempts) : undefined
  // Another request may have started a trial during the query.
  if (runId !== undefined && isTrialDue(entry, Date.now()) && isWorthTrying(entry, runId))
    entry.wait = Promise.race([runTrial(entry, runId), setTimeout(WAIT_MS, undefined, { ref: false })])
  await entry.wait
  return entry.trial
}

/** Finds a run with agreed observations. The first attempt prefers one that wrote, because a skipped one may have found its sources closed. */
export async function findTrialRun(deploymentId: string, version: number, attempts: number): Promise<string | undefined> {
  const newest = (...statuses: string[]) =>
    database().run.findFirst({
      where: { deploymentId, version, status: { in: statuses }, clearedMs: null, agreement: { isNot: null } },
      orderBy: { number: 'desc' },
      select: { id: true },
    })
  return ((attempts === 0 && (await newest('settled'))) || (await newest('settled', 'partly_settled', 'skipped')))?.id
}

async function runTrial(entry: Entry, runId: string): Promise<void> {
  const known = entry.trial
  entry.runId = runId
  entry.notBeforeMs = Number.POSITIVE_INFINITY
  entry.trial = withoutFindings(known, { state: 'running' })
  try {
    const reply = await runJob({ name: 'sourceTrial', run: hexSchema(32).parse(runId) }, { lane: 'sourceTrial', timeoutMs: TIMEOUT_MS })
    entry.trial = withFindings(known, replySchema.parse(await reply.json()))
  } catch (error) {
    entry.trial = withoutFindings(known, { state: 'failed', code: problemOf(error).code })
  }
  entry.notBeforeMs = Date.now() + trialBackoffMs(entry.attempts++)
}

import { countRuns, describeOutcome, groupCannotTell, summarizeRehearsal } from '../../analysis/rehearse/describe'
import { type DifferentRun, type Rehearsal, type RunEnding, rehearsalSchema } from '../../analysis/rehearse/result'
import { ApiError, type Client } from '../../sdk/client'
import type { Graph } from '../../workflow/graph/graph'
import { EXIT } from '../command'
import { oneLine } from '../terminal/safe-console'
import type { Plan } from './plan-deployment'

/** The rehearsal of an upgrade, or why it failed. */
export type PlanRehearsal = ({ ok: true } & Rehearsal) | { ok: false; code: string; message: string; remedy: string }

/** A little more than a job’s time limit, so that the installation’s own error arrives first. */
const TIMEOUT_MS = 125_000
const MAX_DETAILED_RUNS = 10
const USE_SAME_VERSION = 'Use the same version of phat-bricks on the installation and here.'

/** Rehearses a planned upgrade. Returns null for any other plan. A failure is returned, because a rehearsal only informs. */
export async function rehearsePlan(client: Client, graph: Graph, { act }: Plan): Promise<PlanRehearsal | null> {
  if (act?.action !== 'upgrade') return null
  const { bundleId: _bundle, stakePha: _stake, ...terms } = act.terms
  try {
    const reply = await client.rehearseUpgrade({ params: { id: act.deployment }, body: { graph, ...terms } }, { timeoutMs: TIMEOUT_MS })
    const { data } = rehearsalSchema.safeParse(reply)
    if (data) return { ok: true, ...data }
    return { ok: false, code: 'reply_unexpected', message: 'The installation’s reply is not a rehearsal.', remedy: USE_SAME_VERSION }
  } catch (error) {
    if (!(error instanceof ApiError)) throw error
    const { code, message, remedy } = error
    return { ok: false, code, message, remedy }
  }
}

/** Returns the exit code of a dry run with `--strict`, which succeeds only if the rehearsal shows that nothing changes. It prints why not. */
export function strictExitCode(rehearsal: PlanRehearsal): number {
  const fail = (code: number, reason: string) => {
    console.error(oneLine(`The dry run fails because of --strict. ${reason}`))
    return code
  }
  if (!rehearsal.ok) return fail(EXIT.refused, `The rehearsal failed: ${rehearsal.message}`)
  const { counts, notes } = rehearsal
  if (counts.different > 0) return fail(EXIT.different, summarizeRehearsal(rehearsal))
  if (counts.total === 0 || counts.cannotTell > 0) return fail(EXIT.refused, summarizeRehearsal(rehearsal))
  return notes[0] ? fail(EXIT.refused, `The rehearsal has a caveat: ${notes[0].message}`) : EXIT.ok
}

/** Prints a rehearsal. `url` is the installation’s, for links to runs. */
export function printRehearsal(rehearsal: PlanRehearsal, url: string): void {
  const lines = rehearsal.ok
    ? rehearsalLines(rehearsal, url)
    : [`The rehearsal failed (${rehearsal.code}): ${rehearsal.message} ${rehearsal.remedy}`]
  console.log([...lines.map(oneLine), ''].join('\n'))
}

/** Returns a rehearsal as lines, which may hold the installation’s text unescaped. */
export function rehearsalLines(rehearsal: Rehearsal, url: string): string[] {
  const different = rehearsal.runs.filter((run) => run.verdict === 'different')
  const others = different.slice(MAX_DETAILED_RUNS)
  return [
    `Rehearsal: ${summarizeRehearsal(rehearsal)}`,
    ...different.slice(0, MAX_DETAILED_RUNS).flatMap((run) => runLines(run, url)),
    ...(others.length > 0 ? [`  Also different: ${numbersOf(others)}. --json prints their details.`] : []),
    ...groupCannotTell(rehearsal.runs).map(
      ({ reason, runs }) => `  Cannot tell for ${countRuns(runs.length)} (${numbersOf(runs)}): ${reason}`,
    ),
    ...rehearsal.notes.map(({ message }) => `  Caveat: ${message}`),
  ]
}

/** Lists run numbers, which come newest first, with consecutive ones as a range. */
function numbersOf(runs: readonly { number: number }[]): string {
  const ranges: { from: number; to: number }[] = []
  for (const { number } of runs.toReversed()) {
    const last = ranges.at(-1)
    if (last?.to === number - 1) last.to = number
    else ranges.push({ from: number, to: number })
  }
  return ranges.map(({ from, to }) => (from === to ? `#${from}` : `#${from}–${to}`)).join(', ')
}

function runLines({ id, number, reason, before, after, firstDifference: step }: DifferentRun, url: string): string[] {
  return [
    `  Run #${number}: ${reason}  ${url}/runs/${id}`,
    ...endingLines('before', before),
    ...endingLines('after', after),
    ...(step ? [`    step    ${step.node} (${step.title}): ${step.before ?? 'not in that version'} → ${step.after ?? 'removed'}`] : []),
  ]
}

const endingLines = (label: string, ending: RunEnding): string[] => [
  `    ${label.padEnd(7)} ${describeOutcome(ending)}: ${ending.reason}`,
  ...ending.actions.flatMap(({ node, text, target, isChanged }) => (isChanged ? [`            ${node}: ${text} (to ${target})`] : [])),
]

import { triggerOf } from '../../../protocol/schedule/due'
import { findBrick } from '../../../workflow/compile/resolve'
import { numbersOf } from '../compare'
import type { Run, Runner } from '../runner'
import { asBlocker, type Blocker, findBlocker, stepsBefore } from './blocker'

/** One number of one write. */
export interface Written {
  node: string
  index: number
}

/** Returns that number in a run, or undefined if the run does not perform the write. */
export const amountIn = ({ outputs }: Run, { node, index }: Written): number | undefined => {
  const output = outputs.get(node)
  return output && !output.reportsFailure ? numbersOf(output.value)[index] : undefined
}

/** What a chain holds after a move. A move with a `blocker` but without `delayMs` never arrives. */
export interface Arrival {
  value: string
  blocker?: Blocker
  delayMs?: number
}

const DAY_MS = 86_400_000
const DEFAULT_INTERVAL_MS = 60_000
/** After this many runs, the time between runs doubles, so that a day takes few of them. */
const EVEN_RUNS = 14

/**
 * Repeats the `moved` run on the workflow’s schedule after the `normal` one was written, until the write is close to what a first run would
 * give. It gives up after a day, or two windows of an average.
 */
export async function follow(runner: Runner, written: Written, normal: Run, moved: Run): Promise<Arrival> {
  const { node } = written
  const { bundle, catalogue, nowMs } = runner
  const traits = stepsBefore(runner, node).map((step) => ({ step, ...findBrick(catalogue, step.brick, step.version)?.state }))
  const windowMs = Math.max(0, ...traits.map(({ step, comparisonWindow }) => comparisonWindow?.(step.config).withinMs ?? 0))
  const trigger = triggerOf(bundle.content, catalogue)
  const dueMs = trigger?.next(nowMs) ?? nowMs
  const intervalMs = (trigger?.next(dueMs) ?? dueMs + DEFAULT_INTERVAL_MS) - dueMs

  let value = normal.outputs.get(node)?.value ?? ''
  const [from = 0, to] = [amountIn(normal, written), amountIn(moved, written)]
  if (to === undefined) return { value, blocker: findBlocker(runner, node, moved, normal) }
  const tolerance = Math.max(0.01 * Math.abs(to), Math.min(0.05 * Math.abs(to), Math.abs(to - from) / 2))
  const average = traits.find(({ averages }) => averages)?.step
  let blocker = average && asBlocker(runner, average, 'The average still includes the values from before the move.')
  let [previous, amount, delayMs] = [normal, from, 0]
  const stepMs = Math.max(intervalMs, Math.ceil(windowMs / 12))
  // An average follows sooner while its window is not full, so normal runs fill it first.
  let startMs = stepMs
  for (; startMs <= windowMs; startMs += stepMs) previous = await runner.repeat(normal, { previous, laterMs: startMs })
  for (let count = 1; ; count++) {
    previous = await runner.repeat(moved, { previous, laterMs: startMs + delayMs })
    const next = amountIn(previous, written)
    if (next !== undefined) [amount, value] = [next, previous.outputs.get(node)?.value ?? value]
    if (Math.abs(amount - to) <= tolerance) return blocker && delayMs > 0 ? { value, blocker, delayMs } : { value }
    const found = next === undefined ? findBlocker(runner, node, previous, normal) : undefined
    if (found?.kind === 'hold') return { value, blocker: found }
    blocker ??= found ?? { node, kind: 'other', reason: 'Its value depends on earlier runs.' }
    const horizonMs = Math.max(DAY_MS, 2 * windowMs)
    if (delayMs >= horizonMs) return { value, blocker }
    delayMs = Math.min(horizonMs, count < EVEN_RUNS ? delayMs + stepMs : 2 * delayMs)
  }
}

import { amountOf, compareDecimals, Fault, readDecimal } from '../../../bricks/kit'
import { evaluate } from '../../protocol/evaluate/evaluate'
import type { StepTrace } from '../../protocol/evaluate/trace'
import type { History } from './history/history'
import { firstFailure, type GuardedRuns, historyValueAt } from './run-tail'
import type { PastRun } from './runs'
import type { Subject } from './subject'

/** Replays the guards once for each run. They have no state, so the result holds for every setting. */
export async function runGuards({ guards }: Subject, history: History, runs: readonly PastRun[]): Promise<GuardedRuns> {
  const guarded: GuardedRuns = { rejected: new Map(), changed: new Map() }
  if (!guards.replayed) return guarded
  const { entry, type, exit, program } = guards.replayed
  for (const run of runs) {
    const read = history.values[run.row] ?? '0'
    const refusal = guards.refuse(read)
    if (refusal) {
      guarded.rejected.set(run, { node: entry.node, fault: refusal.toJSON() })
      continue
    }
    const known = new Map([[entry.node, { [entry.port]: historyValueAt(history, run.row, type) }]])
    const { traces } = await evaluate({ program, known, host: {}, nowMs: run.timeMs, trigger: run.input })
    const stop = program.find(({ step, brick }) => brick?.flow?.stopsRun && traces[step.id]?.state === 'ok')?.step.id
    const amount = exit.node === entry.node ? read : amountOf(traces[exit.node]?.outputs[exit.port])
    const failure = stop ? stoppedBy(stop, traces[stop]) : amount === undefined ? firstFailure(program, traces) : undefined
    if (failure) guarded.rejected.set(run, failure)
    else if (amount !== undefined && differs(amount, read)) {
      const changer = program.find(
        ({ step, brick }) => brick?.data?.decimalShift && differs(amountOf(traces[step.id]?.outputs.value) ?? read, read),
      )
      guarded.changed.set(run, { node: changer?.step.id ?? exit.node, amount })
    }
  }
  return guarded
}

const differs = (a: string, b: string): boolean => a !== b && compareDecimals(readDecimal(a), readDecimal(b)) !== 0

/** A worker that stops abstains, and every worker reads the same history, so the run has no quorum. */
const stoppedBy = (node: string, trace: StepTrace | undefined) => ({
  node,
  fault: new Fault('agreement_shortfall', trace?.reason ?? 'Every worker stopped.', {
    remedy: 'Check the condition before the Stop brick.',
  }).toJSON(),
})

import * as z from 'zod'
import { defineBrick, Fault } from '../kit'

/**
 * The stored state. `passed` means that the last run to store its state allowed a write. `writtenByMs` is an upper bound on when that write
 * became final. Runs of a stateful workflow never overlap, so the time of the next run serves as that bound.
 */
const stateSchema = z.union([z.literal('passed'), z.object({ writtenByMs: z.int() })])

export default defineBrick({
  id: 'perform-once',
  version: 1,
  kind: 'state',
  title: 'Perform once',
  summary: 'Runs a write when a contract says that it is due, but not for a block that may be older than the previous write.',
  keywords: ['keeper', 'upkeep', 'automation', 'duplicate', 'twice', 'pending'],
  icon: 'shield-check',
  needs: [],
  config: z.object({
    confirmations: z.int().min(1).max(1000).optional().meta({
      title: 'Confirmations',
      widget: 'number',
      unit: 'blocks',
      description:
        'Blocks on top of a write before the next may follow. A deeper reorg can repeat a call. If empty, it waits for finality.',
    }),
  }),
  inputs: { due: { title: 'Due', accepts: ['bool'] }, time: { title: 'Block time', accepts: ['time'] } },
  outputs: { pass: 'signal' },
  stateful: true,
  state: { preventsRepeats: true, confirmations: ({ confirmations }) => confirmations },
  summaryPhrase: () => 'continue once each time it is due',
  editor: { subtitle: () => 'Each time it is due' },
  codes: {
    upkeep_target_differs: {
      title: 'The keeper checks one contract and calls another',
      cause:
        'The target of performUpkeep is not the contract whose checkUpkeep is read. The target gets calls that it does not need, and the checked contract may never get its upkeep.',
      remedy: 'Choose the checked contract as the only target, or correct Chain and Contract in EVM read. Use one workflow per contract.',
    },
  },
  execute({ inputs: { due, time }, state, nowMs, remember, explain }) {
    if (typeof due !== 'boolean' || typeof time !== 'number')
      throw new Fault('bad_input', 'Perform once needs a boolean at “Due” and a time at “Block time”.', {
        remedy: 'Wire the agreed result of the check to Due, and the agreed time of its block to Block time.',
      })
    const storedState = stateSchema.safeParse(state).data
    // The stored time is clamped to now. One that was stored while the workers’ clocks were ahead would otherwise block every write until
    // then.
    const writtenByMs = storedState === 'passed' ? nowMs : storedState && Math.min(storedState.writtenByMs, nowMs)
    if (due && (writtenByMs === undefined || time > writtenByMs)) {
      remember('passed')
      explain('the call is due')
      return { pass: true }
    }
    if (writtenByMs !== undefined) remember({ writtenByMs })
    explain(
      due
        ? 'the call is due in a block that may be older than the previous write, so a later run checks a newer block'
        : 'the call is not due',
    )
    return {}
  },
})

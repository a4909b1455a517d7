import type { ChainWatch } from '../../../bricks/kit'
import { choiceOfRead, type FinalityChoice } from '../../../bricks/kit/chains/chain-finality'
import { familyOf } from '../../../bricks/kit/chains/chain-id'
import { readsAtTrigger } from '../../../bricks/kit/chains/trigger-block'
import { advisedConfirmationsOn } from '../../../bricks/kit/watch/settings'
import { triggerOf } from '../../protocol/schedule/due'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import type { TimingInput } from './estimate-delays'
import { awaitedFinality, finalityMs, type PaceOf } from './waits'

/** One reason why a block is old when it is read, and the change that removes that reason. */
interface Age {
  ms: number
  fix: string
}

/** A read of a chain’s state at a block before its head. */
export interface StateNeed {
  chain: string
  /** Who reads, as the subject of a sentence. */
  reader: string
  /** The largest of these is the block’s age while the workflow keeps up. */
  ages: Age[]
  /** Set if the block can be of any age. It names the block. */
  anyAge?: string
  /** Set if the block is as old as the run’s trigger: how old it is without a downtime, and how much the trigger catches up. */
  catchUp?: { ms: number; backfillMs: number; survivesQueue?: boolean }
}

export type StateNeedsInput = Omit<TimingInput, 'nowMs'>

/** Lists a workflow’s reads of old state. */
export function stateNeedsOf(input: StateNeedsInput, catalogue: Catalogue): StateNeed[] {
  const watch = triggerOf(input.content, catalogue)?.watch ?? null
  return [
    ...(watch ? needsOfTrigger(watch, input.paceOf) : []),
    ...input.content.plan.steps.flatMap((step) => needsOfStep(step, watch, input, catalogue)),
  ]
}

/** A Substrate node counts the blocks that it keeps from the finalized one, so the wait for finality uses none of them. */
const lagOn = (chain: string, lagMs: number): number => (familyOf(chain) === 'evm' ? lagMs || 0 : 0)

const waitOn = (chain: string, choice: FinalityChoice, paceOf: PaceOf): number =>
  lagOn(chain, finalityMs(paceOf(chain), awaitedFinality(paceOf(chain), choice)))

const ageOfTrigger = ({ chain, ...choice }: ChainWatch, paceOf: PaceOf): Age => ({
  ms: waitOn(chain, choice, paceOf),
  fix: `set the trigger’s “Finality” to ${advisedConfirmationsOn(chain, paceOf(chain).local ? undefined : paceOf(chain).blockMs)} confirmations`,
})

function needsOfTrigger(watch: ChainWatch, paceOf: PaceOf): StateNeed[] {
  const need = { chain: watch.chain, reader: 'The trigger', ages: [ageOfTrigger(watch, paceOf)] }
  if (watch.kind === 'substrate-event') return [{ ...need, catchUp: { ms: 0, backfillMs: watch.backfillMs, survivesQueue: true } }]
  return watch.kind === 'state' ? [need] : []
}

function needsOfStep(step: BundleStep, watch: ChainWatch | null, { content, paceOf }: StateNeedsInput, catalogue: Catalogue): StateNeed[] {
  const { config, inputs } = step
  const brick = findBrick(catalogue, step.brick, step.version)
  if (!brick?.source?.blockRead) return []
  const reader = brick.title
  const read = brick.source.blockRead(config)
  if (!read) return [{ chain: String(config.chain), reader, ages: [], anyAge: 'a fixed block' }]
  const { chain, offsetMs, followsTrigger } = read
  const isAtTime = readsAtTrigger({ block: String(config.block) })
  const timeSource = isAtTime ? content.plan.steps.find(({ id }) => id === inputs.at?.node) : undefined
  const followed = (timeSource ? timeSource.part === 'trigger' : brick.source.readsAtTrigger?.(config)) ? watch : null
  const trigger = followed ? [ageOfTrigger(followed, paceOf)] : []
  const isOwnBlock = followsTrigger && followed?.chain === chain
  const timeAgeMs = (trigger[0]?.ms ?? 0) + (isOwnBlock ? 0 : offsetMs)
  const final = {
    ms: waitOn(chain, choiceOfRead(read), paceOf),
    fix: `set its ${isAtTime ? '' : '“At block” to “Final at time” and its '}“Finality” to “latest”`,
  }
  const offset = { ms: timeAgeMs, fix: `lower its “Time offset”${familyOf(chain) === 'evm' ? ' and “Round time to”' : ''}` }
  return [
    {
      chain,
      reader,
      ages: isOwnBlock ? trigger : [final, ...(offsetMs > 0 ? [offset] : []), ...trigger],
      ...(timeSource && timeSource.part !== 'trigger' && { anyAge: 'the block at the time of its “At” input' }),
      // A threshold does not catch up: it reads the newest final block.
      ...(followed && followed.kind !== 'state' && { catchUp: { ms: timeAgeMs, backfillMs: followed.backfillMs } }),
    },
  ]
}

import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { RetentionRule, RunRecord, StorageFigures } from '../../world'
import { ownRun, runUnknown } from './own-run'
import type { CaseWorld } from './world'

/** The rule in force, and what the database takes. */
export interface RetentionView {
  rule: RetentionRule
  /** Set by the operator’s variable, so that it cannot be changed here. */
  isFixed: boolean
  storage: StorageFigures
}

/** How long runs stay whole, as use-cases. */
export interface RetentionCases {
  /** `rule` asks what another rule would clear. */
  viewRetention(rule?: RetentionRule): Promise<RetentionView>
  /** @throws {Fault} `setting_fixed`, `not_set_up`. */
  saveRetention(rule: RetentionRule): Promise<void>
  /** Keeps a run whole for good. @throws {Fault} `run_unknown`, `details_cleared`. */
  pinRun(id: Hex): Promise<void>
  /** Lets the details of a run of the owner go in their time. @throws {Fault} `run_unknown`, `act_foreign`, `details_cleared`. */
  unpinRun(owner: Hex, id: Hex): Promise<void>
}

/** The refusal of what a run’s details would be needed for. */
export const detailsCleared = ({ clearedMs }: Pick<RunRecord, 'clearedMs'>): Fault =>
  new Fault(
    'details_cleared',
    `The details of this run were cleared on ${new Date(clearedMs ?? 0).toISOString().slice(0, 10)}: its result, reason and settlements are what is kept of it.`,
    { remedy: 'Pin a run, or download its evidence, before it is as old as Settings say.' },
  )

/** Retention over a store; `fixed` is the rule of the operator’s variable. */
export function retentionCases(
  { store, clock, instance }: Pick<CaseWorld, 'store' | 'clock' | 'instance'>,
  fixed: RetentionRule | undefined,
): RetentionCases {
  const setPinned = async (id: Hex, pinned: boolean) => {
    const done = await store.pinRun(id, pinned)
    const run = done === 'done' ? null : await store.run(id)
    if (run) throw detailsCleared(run)
    if (done !== 'done') throw runUnknown(id)
  }
  return {
    async viewRetention(asked) {
      const rule = fixed ?? (await store.retention())
      return { rule, isFixed: fixed !== undefined, storage: await store.storageFigures(asked ?? rule, clock.nowMs()) }
    },
    async saveRetention(rule) {
      if (fixed)
        throw new Fault('setting_fixed', 'How long runs keep their details is set by PHAT_KEEP_DETAILS.', {
          remedy: 'Change the variable where Phat Bricks is started, or unset it to decide here.',
        })
      // The rule is written down beside it.
      await instance()
      await store.saveRetention(rule)
    },
    pinRun: (id) => setPinned(id, true),
    async unpinRun(owner, id) {
      await ownRun({ store }, owner, id)
      await setPinned(id, false)
    },
  }
}

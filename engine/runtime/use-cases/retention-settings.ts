// This file reads and changes the retention setting. Old runs are pruned by `runtime/maintenance/retention.ts`.

import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { RetentionRule, RunRecord, StorageFigures } from '../../interfaces'
import type { CaseDeps } from './deps'
import { loadOwnedRun } from './own-run'

/** The current retention rule and the database’s storage use. */
export interface RetentionView {
  rule: RetentionRule
  /** Whether `PHAT_KEEP_DETAILS` sets the rule, in which case `saveRetention` cannot change it. */
  isFixed: boolean
  storage: StorageFigures
}

/** The use cases for the retention setting and for pinning runs. */
export interface RetentionCases {
  /** Returns the current rule. Pass `rule` to preview how much a different rule would prune. */
  viewRetention(rule?: RetentionRule): Promise<RetentionView>
  /** Stores the retention rule. @throws {Fault} `setting_fixed`, `not_set_up`. */
  saveRetention(rule: RetentionRule): Promise<void>
  /** Exempts a run from pruning. @throws {Fault} `run_unknown`, `details_cleared`. */
  pinRun(id: Hex): Promise<void>
  /** Makes one of the owner’s runs subject to pruning again. @throws {Fault} `run_unknown`, `act_foreign`, `details_cleared`. */
  unpinRun(owner: Hex, id: Hex): Promise<void>
}

/** Builds the fault for a request that needs the details of a run that has been pruned. */
export const detailsCleared = ({ clearedMs }: Pick<RunRecord, 'clearedMs'>): Fault =>
  new Fault(
    'details_cleared',
    `The details of this run were pruned on ${new Date(clearedMs ?? 0).toISOString().slice(0, 10)}. Only its result, reason and settlements are kept.`,
    { remedy: 'Pin a run, or download its evidence, before it reaches the retention limit in Settings.' },
  )

/** Implements `RetentionCases`. `fixed` is the rule from `PHAT_KEEP_DETAILS`, if that is set. */
export function retentionCases(
  { store, clock, instance }: Pick<CaseDeps, 'store' | 'clock' | 'instance'>,
  fixed: RetentionRule | undefined,
): RetentionCases {
  const setPinned = async (id: Hex, pinned: boolean) => {
    const done = await store.pinRun(id, pinned)
    const run = done === 'done' ? null : await store.run(id)
    if (run) throw detailsCleared(run)
    if (done !== 'done') throw await store.unknownRun(id)
  }
  return {
    async viewRetention(preview) {
      const rule = fixed ?? (await store.retention())
      return { rule, isFixed: fixed !== undefined, storage: await store.storageFigures(preview ?? rule, clock.nowMs()) }
    },
    async saveRetention(rule) {
      if (fixed)
        throw new Fault('setting_fixed', 'The retention of run details is set by PHAT_KEEP_DETAILS.', {
          remedy: 'Change the environment variable, or remove it to use this setting.',
        })
      // The rule is stored with the installation’s record, so fail with `not_set_up` if there is none.
      await instance()
      await store.saveRetention(rule)
    },
    pinRun: (id) => setPinned(id, true),
    async unpinRun(owner, id) {
      await loadOwnedRun({ store }, owner, id)
      await setPinned(id, false)
    },
  }
}

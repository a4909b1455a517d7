// A run whose members cannot read the state of its event is parked: it passes its turn on, and becomes an open item that the owner can retry.
// It ends when that item is closed (`end_parked_run` in SQL).

import { type FaultData, readSighting } from '../../../bricks/kit'
import type { ObservationRecord, RunChange } from '../../interfaces'
import { headFailures } from '../../protocol/agree/common-cause'
import { ARCHIVE_REMEDY } from '../../protocol/chain-watch/event-retry'
import { isPrunedHistoryError } from '../../protocol/chain-watch/pruned-history'
import { isEventRun, RUN_KINDS, type RunKind } from '../../protocol/record/run-status'
import { triggerOf } from '../../protocol/schedule/due'
import { optionalValuesOf } from '../../workflow/compile/optional-values'
import type { RuntimeDeps } from '../deps'
import { advanceRun } from '../runs/advance'
import { loadEndFacts } from '../runs/end-facts'
import { endRun } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { openItemsOf } from '../runs/open-items'
import type { MemberRefusal } from './ask-members'

/** Some faults only quote an RPC node’s own error, so that is parsed. */
const isPruned = ({ code, message }: Pick<FaultData, 'code' | 'message'>): boolean =>
  code === 'event_pruned' ||
  code === 'block_pruned' ||
  ((code === 'rpc_error' || code === 'not_on_chain') && (isPrunedHistoryError({ message }) || message.includes('no longer keep')))

/** Returns what becomes of a run whose event’s state is pruned, or undefined if a run of this kind has no event. */
export function judgePrunedRun(kind: RunKind): 'parked' | 'refused' | undefined {
  if (!isEventRun({ kind })) return undefined
  return RUN_KINDS[kind].canPark ? 'parked' : 'refused'
}

/** Returns the functions that park a run, or undefined unless it has an event, a request or a threshold crossing. */
export function parkingOf(deps: RuntimeDeps, { run, bundle }: PreparedRun) {
  const verdict = judgePrunedRun(run.kind)
  const watch = verdict && triggerOf(bundle.content, deps.catalogue)?.watch
  if (!watch) return undefined
  const { steps } = bundle.content.plan
  const optional = optionalValuesOf(steps, deps.catalogue)
  const { members } = run.prepared.committee

  function lacksState({ body, trace }: Pick<ObservationRecord, 'body' | 'trace'>): boolean {
    const hasValue = Object.keys(body.values).length > 0
    return headFailures(steps, trace, (id) => !hasValue || !optional.has(id)).some(({ fault }) => isPruned(fault))
  }

  return {
    /** Returns the members that could not verify the event, or have no value, because of pruned state. */
    prunedMembers: (records: readonly Pick<ObservationRecord, 'body' | 'trace'>[], failures: readonly MemberRefusal[]): string[] => [
      ...records.filter(lacksState).map(({ body }) => body.worker),
      ...failures.filter(({ fault }) => isPruned(fault)).map(({ worker }) => worker.address),
    ],
    /** Parks the run. A retry is refused instead, because its owner waits for the result. Either leaves an item that can be retried. */
    async park(pruned: readonly string[], progress: Partial<RunChange>): Promise<null> {
      const names = members.flatMap(({ address, operator }) => (operator && pruned.includes(address) ? operator : []))
      const who = names.length > 0 ? new Intl.ListFormat('en-GB').format(names.toSorted()) : 'its workers'
      const { block } = readSighting(watch.kind, run.input)
      const reason = `The event in block ${block.number} of ${watch.chain} needs an archive node: the RPC nodes of ${who} have pruned the state that its run reads.`
      const why = { code: 'event_pruned', reason, remedy: ARCHIVE_REMEDY }
      if (verdict === 'refused') await endRun(deps, run, 'refused', why, progress)
      else {
        const items = openItemsOf(await loadEndFacts(deps, { run, end: 'refused', why }, {}, undefined))
        await advanceRun(deps, {
          ...progress,
          ...items,
          run: run.id,
          from: ['due', 'observing'],
          to: 'observing',
          waitsFor: 'owner',
          reason,
          release: true,
          wakeMs: null,
        })
      }
      return null
    },
  }
}

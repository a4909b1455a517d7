import { type ChainWatch, Fault, readSighting } from '../../bricks/kit'
import type { Bundle } from '../bundle/bundle'
import { whyUnwanted } from '../chain-watch/sighting'
import type { Catalogue } from '../compile/resolve'
import { triggerOf } from '../schedule/due'
import type { RecordedRun } from './recorded-run'
import { isEqual } from './reproduce'
import { CannotTell } from './result'

/** Whether two versions have the same trigger with the same settings. */
export function hasSameTrigger(old: Bundle, next: Bundle): boolean {
  const triggersOf = ({ content }: Bundle) =>
    content.plan.steps.flatMap(({ part, brick, version, config }) => (part === 'trigger' ? [{ brick, version, config }] : []))
  return isEqual(triggersOf(old), triggersOf(next))
}

const changed = (message: string) => new CannotTell('trigger_changed', message)

/**
 * Returns why the new trigger ignores the event that started a run, or undefined if the run’s input also fits the new trigger.
 * @throws {CannotTell} if the recording does not show what the new trigger would have received.
 */
export function whyNotStarted(run: RecordedRun, bundle: Bundle, catalogue: Catalogue): string | undefined {
  if (hasSameTrigger(run.bundle, bundle)) return undefined
  const [old, next] = [triggerOf(run.bundle.content, catalogue), triggerOf(bundle.content, catalogue)]
  if (!old || old.brick !== next?.brick) throw changed('The run was started by another kind of trigger than the new version has.')
  if (next.delivery)
    throw changed('The trigger’s settings changed, and the recording only shows that the old settings accepted the message.')
  if (!old.watch || !next.watch) return undefined
  if (next.watch.kind === 'state' || !isEqual(placeOf(old.watch), placeOf(next.watch)))
    throw changed('The trigger watches something else than in this run, and that was never recorded.')
  try {
    return whyUnwanted(next.watch, readSighting(next.watch.kind, run.input))
  } catch (error) {
    if (error instanceof Fault) throw changed(`The new trigger cannot read the recorded event: ${error.message}`)
    throw error
  }
}

const placeOf = (watch: ChainWatch) => [watch.kind, watch.chain, watch.kind === 'event' ? watch.address : null]

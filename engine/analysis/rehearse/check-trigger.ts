import { type ChainWatch, Fault, readSighting, sightingSchema } from '../../../bricks/kit'
import { explainWatchMismatch } from '../../protocol/chain-watch/sighting'
import { type DeliveryGate, triggerOf } from '../../protocol/schedule/due'
import type { Bundle } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { RecordedRun } from './recorded-run'
import { isEqual } from './reproduce'
import { CannotTell } from './result'

const triggerStepOf = ({ content }: Bundle) => content.plan.steps.find(({ part }) => part === 'trigger')

/** Whether two versions have the same trigger with the same settings. */
export function hasSameTrigger(old: Bundle, next: Bundle): boolean {
  const [before, after] = [triggerStepOf(old), triggerStepOf(next)]
  return before?.brick === after?.brick && before?.version === after?.version && isEqual(before?.config, after?.config)
}

/** Whether the trigger keeps its settings, apart from `ignored`. Settings that a newer version of the brick adds must have their defaults. */
function hasSameSettings(old: Bundle, next: Bundle, catalogue: Catalogue, ignored: readonly string[] = []): boolean {
  const step = triggerStepOf(next)
  const schema = step && findBrick(catalogue, step.brick, step.version)?.config
  const [before, after] = [old, next].map((bundle) => {
    const config = schema?.safeParse(triggerStepOf(bundle)?.config).data
    return config && Object.fromEntries(Object.entries(config).filter(([name]) => !ignored.includes(name)))
  })
  return before !== undefined && isEqual(before, after)
}

/** The Webhook settings that only concern the body, which a run records. The others concern headers and secrets, which it does not. */
const PAYLOAD_SETTINGS = ['payload', 'fields', 'sample', 'trustGateway']

const triggerChangedError = (message: string) => new CannotTell('trigger_changed', message)

/**
 * Returns why the new trigger ignores the event that started a run, or undefined if the run’s input also fits the new trigger.
 * @throws {CannotTell} if the recording does not show what the new trigger would have received.
 */
export function whyNotStarted(run: RecordedRun, bundle: Bundle, catalogue: Catalogue): string | undefined {
  if (hasSameTrigger(run.bundle, bundle)) return undefined
  const [old, next] = [triggerOf(run.bundle.content, catalogue), triggerOf(bundle.content, catalogue, run.deployment)]
  // Cron and Interval give a run the same input, so replacing one with the other only changes the schedule.
  if (next && !next.wake && !next.form && run.input !== null && isEqual(next.input(run.dueMs), run.input)) return undefined
  if (!old || old.brick !== next?.brick)
    throw triggerChangedError('The run was started by another kind of trigger than the new version has.')
  if (!isEqual(old.form?.fields, next.form?.fields)) throw triggerChangedError('The form has other fields than those that were filled in.')
  if (next.delivery) {
    if (hasSameSettings(run.bundle, bundle, catalogue, PAYLOAD_SETTINGS)) return whyRejected(next.delivery, run)
    throw triggerChangedError('The trigger’s settings changed, and the recording only shows that the old settings accepted the message.')
  }
  const hasOtherSettings = !hasSameSettings(run.bundle, bundle, catalogue)
  if (next.wake && hasOtherSettings)
    throw triggerChangedError('The trigger’s settings changed, and the prices that it polled were never recorded.')
  if (!old.watch || !next.watch) return undefined
  if (!isEqual(watchTargetOf(old.watch, run), watchTargetOf(next.watch, run)))
    throw triggerChangedError('The trigger watches something else than in this run, and that was never recorded.')
  const ignored = whyIgnored(next.watch, run)
  if (ignored === undefined && next.watch.kind === 'state' && hasOtherSettings)
    throw triggerChangedError('The value is also beyond the new threshold, but the recording does not show when it crossed that threshold.')
  return ignored
}

function watchTargetOf(watch: ChainWatch, { input }: RecordedRun) {
  // An event that names its contract can be judged by a trigger that watches any contracts.
  const { data: sighting } = sightingSchema.safeParse(input)
  const contract = watch.kind === 'event' ? (sighting?.kind === 'event' && sighting.log.address) || watch.address : null
  return [watch.kind, watch.chain, contract, watch.kind === 'state' ? watch.read : null]
}

function whyIgnored(watch: ChainWatch, { input }: RecordedRun): string | undefined {
  try {
    return explainWatchMismatch(watch, readSighting(watch.kind, input))
  } catch (error) {
    if (error instanceof Fault) throw triggerChangedError(`The new trigger cannot read the recorded event: ${error.message}`)
    throw error
  }
}

function whyRejected(delivery: DeliveryGate, { input, dueMs }: RecordedRun): string | undefined {
  try {
    delivery.verify(input, dueMs)
    return undefined
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    if (error.code === 'webhook_payload') return error.message
    throw triggerChangedError(`The new trigger cannot verify the recorded message: ${error.message}`)
  }
}

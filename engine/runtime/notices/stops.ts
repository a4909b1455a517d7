import type { Incident, Stopped } from '../../world'
import { operatorStopped } from '../runs/operator-stop'

/** For so long an owner who could not be told that the operator closed a deployment still is. */
export const CLOSED_NEWS_MS = 7 * 86_400_000

/** Whether a trouble is a stop by the operator. */
export const isStop = ({ code }: Incident): boolean => code === 'operator_stopped'

/** The operator’s stop as a trouble. Each is a subject of its own, so that a close is told though the pause before it was. */
export function incidentsOfStop({ id, stop }: Stopped): Incident[] {
  if (!stop) return []
  const { code, message: text, remedy } = operatorStopped(stop)
  const overText = 'The operator’s pause is over.'
  return [{ deploymentId: id, subject: `${stop.status} at ${stop.atMs}`, code, text, remedy, overText, mend: null, sinceMs: stop.atMs }]
}

/** Whether a notice of a deployment that does not run is followed on: the stop that stands, or the end of one where none stands. */
export const isNews = ({ stop }: Stopped, known: Incident | undefined, trouble: Incident | undefined): boolean =>
  trouble !== undefined || (stop === null && known !== undefined && isStop(known))

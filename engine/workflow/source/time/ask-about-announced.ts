import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import { isAnnounced, mayAnnounce } from '../../../../bricks/kit/sources/announced'
import { isValueDate } from '../../../../bricks/kit/sources/check-guards'
import { readTimestamp } from '../../../../bricks/kit/time/timestamp'
import type { OptionalQuestion, SourceChoices } from '../choices'
import type { Guards } from '../propose-guards'

const OPTIONS: OptionalQuestion['options'] = [
  { label: 'On that day', choices: { announced: 'wait' } },
  { label: 'At once', choices: { announced: 'use' } },
]

/** Asks when a value that is dated ahead applies. Returns the settings with the answer, or with `wait` if this value is dated ahead. */
export function askAboutAnnounced(
  source: { confirmed: Confirmed; guards: Guards },
  {
    time,
    nowMs,
    announced,
    ignoresAnnounced,
  }: { time: string | null; nowMs: number; ignoresAnnounced?: boolean | undefined } & Pick<SourceChoices, 'announced'>,
  { doubts, optionalQuestions }: { doubts: string[]; optionalQuestions: OptionalQuestion[] },
): Confirmed {
  const { confirmed } = source
  const dated = readTimestamp(time)
  if (!confirmed.time || !dated || !mayAnnounce(source) || !isValueDate(dated, source)) return confirmed
  const isAhead = isAnnounced(dated, source, nowMs)
  if (ignoresAnnounced) {
    if (isAhead) doubts.push(`The date ${time} has not begun, but this brick uses the value at once. Sources can wait for it.`)
    return confirmed
  }
  if (isAhead && !announced)
    doubts.push(
      `The date ${time} has not begun in ${confirmed.time.timeZone ?? 'UTC'}. Until it has, the Sources brick reads the row before it, or writes nothing if there is none. Schedule a run before the source publishes its next value.`,
    )
  const text = 'If a value is dated a few days ahead, when should the Sources brick use it?'
  optionalQuestions.push({ choice: 'announced', text, options: OPTIONS, selected: Number(announced === 'use'), isAssumed: !announced })
  return announced || isAhead ? { ...confirmed, time: { ...confirmed.time, announced: announced ?? 'wait' } } : confirmed
}

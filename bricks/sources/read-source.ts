import { type ExecuteContext, Fault, writeJson } from '../kit'
import { errorRulesOf } from '../kit/access/error-rules'
import { withAccess } from '../kit/access/with-access'
import { readConfirmed } from '../kit/confirmed/read-confirmed'
import type { Source } from '../kit/confirmed/source'
import { fetchChecked } from '../kit/fetch/fetch-checked'
import { buildRequest } from '../kit/fetch/request'
import { senderOf } from '../kit/fetch/send'
import { parseOpeningHours } from '../kit/hours/parse'
import { isOpenAt } from '../kit/hours/schedule'
import type { Reading } from '../kit/reading'
import { announcedWaitOf, isAnnounced } from '../kit/sources/announced'
import { checkGuards } from '../kit/sources/check-guards'
import { combineRows } from '../kit/sources/combine-rows'
import type { Vote } from '../kit/sources/compare'
import { voterOf } from '../kit/sources/entry-traits'
import type { ListedSource, SourceEntry, SourcesConfig } from '../kit/sources/schema'
import { readTimestamp, type Timestamp } from '../kit/time/timestamp'

/** What one source gave. A source that is `closed` or `waiting` has no value by design, so it has not failed. `remarks` may include warnings. */
export type Answer = { source: Vote['source']; entry: SourceEntry; remarks: string[] } & (
  | ({ state: 'ok' } & Value)
  | { state: 'closed' | 'waiting' }
  | { state: 'failed'; fault: Fault }
)

/** `ContractReading` explains the fields of pools and rates. */
interface Value {
  amount: string
  timeMs: number
  /** The amount as the source gave it, if it was inverted or converted. */
  unconverted?: string
  latest?: string | undefined
  weakness?: Fault | undefined
  fall?: string | undefined
  limited?: Fault | undefined
}

export type PricedAnswer = Extract<Answer, { state: 'ok' }>

/** Returns the settings with which HTTP fetch would request a source. */
export const fetchSettingsOf = ({ request, format }: ListedSource) => ({ ...request, expect: format === 'json' ? 'json' : 'text' }) as const

/** Requests, reads and checks one source. A failure is returned instead of thrown, so that it cannot stop the other sources. */
export async function readSource(listed: ListedSource, { host, nowMs, config }: ExecuteContext<SourcesConfig, 'http'>): Promise<Answer> {
  const { format, confirmed, combine, guards } = listed
  const remarks: string[] = []
  const base = { ...voterOf(listed), entry: listed, remarks }
  try {
    const hours = guards.openingHours ? parseOpeningHours(guards.openingHours) : undefined
    if (hours && !isOpenAt(hours, nowMs)) return { ...base, state: 'closed' }
    const settings = fetchSettingsOf(listed)
    const reading: Reading = {
      itemUses: [confirmed.rows?.take === 'all' ? 'sums' : 'picks'],
      explain: (remark) => remarks.push(remark),
    }
    const http = withAccess(host.http, settings, { errorRules: errorRulesOf(settings) })
    const send = senderOf(http, settings)
    const isAhead = announcedWaitOf(listed) > 0 && ((time: Timestamp) => isAnnounced(time, listed, nowMs, hours))
    const read = (source: Source) => readConfirmed({ ...source, ...(isAhead && { isAhead }) }, confirmed, nowMs)
    const reply = await fetchChecked(settings, buildRequest(settings, {}), send, reading)
    const { openConfirmed } = await import('../kit/confirmed/open-text')
    const text = reply.text ?? writeJson(reply.body ?? null)
    const { value, time, notes } = read(openConfirmed(text, format, confirmed))
    remarks.push(...notes)
    if (value === null) return { ...base, state: 'waiting' }
    const amount = Array.isArray(value) ? combineRows(value, combine) : String(value)
    if (checkGuards({ amount, time }, listed, nowMs, hours) === 'ok') {
      const dated = isAhead && readTimestamp(time)
      if (dated && isAhead(dated)) {
        remarks.push(`The value is dated ${time}, and is used once that day has begun.`)
        return { ...base, state: 'waiting' }
      }
      // Only a price carries its time.
      const datedMs =
        config.pair && time !== null ? readTimestamp(time, confirmed.time?.format === 'period' ? 'period' : 'auto')?.timeMs : nowMs
      return { ...base, state: 'ok', amount, timeMs: Math.min(datedMs ?? nowMs, nowMs) }
    }
    remarks.push(`The value is dated ${time}, before the opening.`)
    return { ...base, state: 'waiting' }
  } catch (error) {
    return { ...base, state: 'failed', fault: Fault.from(error) }
  }
}

import type { PublicIncident } from '@/app/_schemas'
import { Badge } from '@/app/_ui/display/badge'
import { formatSpan, formatUtc } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { statusTexts } from './texts'

const texts = statusTexts.incidents

/** Ongoing and past incidents, each described by a fixed text. */
export function IncidentsCard({ incidents }: { incidents: readonly PublicIncident[] }) {
  return (
    <Card flush title={texts.title}>
      {incidents.length === 0 && <p className="border-line border-t px-4 py-3 text-ink-3 text-xs">{texts.none}</p>}
      <ul>
        {incidents.map(({ kind, component, startedMs, endedMs, failedRuns }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: incidents have no public id, and rows have no state
          <li key={index} className="flex items-center justify-between gap-4 border-line border-t px-4 py-2 text-xs">
            <span>
              {failedRuns === null ? texts.kinds[component ?? kind] : texts.failedRuns(failedRuns)}
              <span className="figures block text-2xs text-ink-3">{formatUtc(startedMs)}</span>
            </span>
            {endedMs === null ? (
              <Badge tone="bad">{texts.ongoing}</Badge>
            ) : (
              <span className="figures whitespace-nowrap">{formatSpan(endedMs - startedMs)}</span>
            )}
          </li>
        ))}
      </ul>
    </Card>
  )
}

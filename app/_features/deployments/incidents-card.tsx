'use client'
import type { DeploymentStatistics } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Badge } from '@/app/_ui/display/badge'
import { type Column, Table } from '@/app/_ui/display/table'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { docsHref } from '@/app/_ui/docs-href'
import { formatSpan } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { useIsPhone } from '@/app/_ui/use-media-query'
import { statisticsTexts } from './statistics-texts'

const texts = statisticsTexts.incidents

type Incident = DeploymentStatistics['incidents'][number]

const renderStart = ({ startedMs }: Incident) => <TimeAgo atMs={startedMs} className="figures" />

const renderCause = ({ kind, cause, runs, lastRunId }: Incident) => (
  <>
    <span className="wrap-anywhere text-ink-2 sm:line-clamp-3" title={cause}>
      {cause}
    </span>
    <span className="flex flex-wrap gap-x-3 text-2xs">
      {kind !== '' && (
        <TextLink href={docsHref(kind)} className="figures font-normal">
          {kind}
        </TextLink>
      )}
      {runs !== null && lastRunId && <TextLink href={`/runs/${lastRunId}`}>{texts.runs(runs)}</TextLink>}
    </span>
  </>
)

const renderDuration = ({ startedMs, endedMs }: Incident) =>
  endedMs === null ? (
    <Badge tone="bad" className="font-sans">
      {texts.ongoing}
    </Badge>
  ) : (
    formatSpan(endedMs - startedMs)
  )

const columns: Column<Incident>[] = [
  { id: 'started', head: texts.columns.started, cell: renderStart },
  { id: 'cause', head: texts.columns.cause, className: 'w-full', cell: renderCause },
  { id: 'duration', head: texts.columns.duration, numeric: true, cell: renderDuration },
]

const keyOf = ({ startedMs, kind, cause }: Incident) => `${startedMs} ${kind} ${cause}`

/** A deployment’s current and past incidents, newest first. On a phone they are a list, so that a cause has the full width. */
export function IncidentsCard({ incidents }: Pick<DeploymentStatistics, 'incidents'>) {
  const isPhone = useIsPhone()
  return (
    <Card flush title={texts.title} hint={texts.hint(incidents.length)}>
      {isPhone ? (
        <ul aria-label={texts.title}>
          {incidents.map((incident) => (
            <PhoneRow key={keyOf(incident)} incident={incident} />
          ))}
        </ul>
      ) : (
        <Table caption={texts.title} columns={columns} rows={incidents} rowKey={keyOf} />
      )}
    </Card>
  )
}

const PhoneRow = ({ incident }: { incident: Incident }) => (
  <li className="flex flex-col gap-1 border-line border-t px-4 py-2.5 text-xs">
    <div className="flex items-center justify-between gap-3">
      <span>
        <span className="text-ink-3">{texts.columns.started}</span> {renderStart(incident)}
      </span>
      <span>
        {incident.endedMs !== null && <span className="text-ink-3">{texts.columns.duration}</span>} {renderDuration(incident)}
      </span>
    </div>
    {renderCause(incident)}
  </li>
)

'use client'
import { routes } from '../_client/api'
import { useQuery } from '../_client/use-query'
import type { DeploymentSummary } from '../_schemas'
import { AimedLink } from '../_ui/aimed-link'
import { Card } from '../_ui/card'
import { docsHref } from '../_ui/docs-href'
import { formatCount } from '../_ui/format'
import { type Column, Table } from '../_ui/table'
import { TextLink } from '../_ui/text-link'
import { uiTexts } from '../_ui/texts'
import { TimeAgo } from '../_ui/time-ago'
import { deploymentTexts } from './texts'

const texts = deploymentTexts.failing
const FRESH_MS = 15_000
const MAX_RUNS = 50

type Failing = DeploymentSummary & { failing: NonNullable<DeploymentSummary['failing']> }

/** Deployments that run and get nothing done, in front of all others. */
export function FailingCard() {
  const query = useQuery(
    routes.listDeployments,
    { query: { failing: 'true', status: 'running', limit: MAX_RUNS } },
    { refreshMs: FRESH_MS },
  )
  return query.state === 'ready' ? <FailingTable deployments={query.data.deployments} /> : null
}

/** Whose runs keep failing, since when, why, and what helps; nothing where none do. */
export function FailingTable({ deployments }: { deployments: readonly DeploymentSummary[] }) {
  const rows = deployments.filter((one): one is Failing => one.failing !== null)
  if (rows.length === 0) return null
  const columns: Column<Failing>[] = [
    {
      id: 'name',
      head: deploymentTexts.columns.name,
      cell: ({ id, name }) => (
        <AimedLink href={`/deployments/${id}`} className="rounded-1 font-medium hover:text-accent hover:underline">
          {name}
        </AimedLink>
      ),
    },
    {
      id: 'why',
      head: texts.why,
      className: 'min-w-52',
      cell: ({ failing: { code, reason, remedy } }) => (
        <>
          <span className="inline-block first-letter:uppercase">{reason}</span>{' '}
          {code !== '' && (
            <TextLink href={docsHref(code)} className="figures font-normal text-2xs" title={uiTexts.aboutCode}>
              {code}
            </TextLink>
          )}
          <span className="block text-ink-2">{remedy}</span>
        </>
      ),
    },
    {
      id: 'runs',
      head: texts.runs,
      numeric: true,
      cell: ({ failing: { runs, lastRunId } }) => (
        <AimedLink href={`/runs/${lastRunId}`} className="rounded-1 text-bad hover:underline" title={texts.lastRun}>
          {formatCount(runs)}
        </AimedLink>
      ),
    },
    { id: 'since', head: texts.since, numeric: true, wideOnly: true, cell: ({ failing }) => <TimeAgo atMs={failing.sinceMs} /> },
  ]
  return (
    <Card flush title={texts.title} hint={texts.hint}>
      <Table caption={texts.title} columns={columns} rows={rows} rowKey={({ id }) => id} />
    </Card>
  )
}

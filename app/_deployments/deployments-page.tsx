'use client'
import { callApi, routes } from '../_client/api'
import { MoreButton } from '../_client/more-button'
import { Queried } from '../_client/queried'
import { usePages } from '../_client/use-pages'
import { useQuery } from '../_client/use-query'
import { GhostBricks } from '../_marks/ghost-bricks'
import { runTexts, statusWords } from '../_runs/texts'
import type { ChainInfo, DeploymentSummary } from '../_schemas'
import { AimedLink } from '../_ui/aimed-link'
import { Badge } from '../_ui/badge'
import { ButtonLink } from '../_ui/button-link'
import { Card } from '../_ui/card'
import { EmptyState } from '../_ui/empty-state'
import { shortenId } from '../_ui/format'
import { PageBody } from '../_ui/page-body'
import { PageHeader } from '../_ui/page-header'
import { SkeletonRows } from '../_ui/skeleton'
import { type Column, Table } from '../_ui/table'
import { TimeAgo } from '../_ui/time-ago'
import { ToneText } from '../_ui/tone-text'
import { DueIn } from './due-in'
import { FailingCard } from './failing-card'
import { ownerAddress } from './owner-name'
import { deploymentTone } from './status-tone'
import { deploymentTexts as texts } from './texts'

const FRESH_MS = 4000
const PAGE = 50

/** Every deployment: what it wrote last, why the last run ended as it did, and when it looks again. */
export function DeploymentsPage() {
  const query = useQuery(routes.listDeployments, { query: { limit: PAGE } }, { refreshMs: FRESH_MS })
  const pages = usePages(
    query,
    'deployments',
    ({ deployments }) => deployments,
    (before) => callApi(routes.listDeployments, { query: { limit: PAGE, before } }),
  )
  const chains = useQuery(routes.listChains, {})
  return (
    <PageBody>
      <PageHeader title={texts.title} text={texts.lead} />
      <Queried
        query={query}
        failed={texts.failed}
        loading={
          <Card flush>
            <SkeletonRows rows={5} />
          </Card>
        }
        isEmpty={({ deployments }) => deployments.length === 0}
        empty={
          <EmptyState
            title={texts.emptyTitle}
            text={texts.emptyText}
            ghost={<GhostBricks bricks={texts.ghosts} />}
            action={
              <>
                <ButtonLink variant="primary" href="/">
                  {texts.toWorkflows}
                </ButtonLink>
                <ButtonLink href="/templates">{texts.toTemplates}</ButtonLink>
              </>
            }
          />
        }
      >
        {() => (
          <>
            <FailingCard />
            <Card flush>
              <DeploymentTable deployments={pages.items} chains={chains.state === 'ready' ? chains.data.chains : []} />
            </Card>
            <MoreButton pages={pages} label={texts.more} failed={texts.failed} />
          </>
        )}
      </Queried>
    </PageBody>
  )
}

/** Deployments as rows. */
export function DeploymentTable({ deployments, chains }: { deployments: readonly DeploymentSummary[]; chains: readonly ChainInfo[] }) {
  const chainName = (id: string) => chains.find((chain) => chain.id === id)?.name ?? id
  const columns: Column<DeploymentSummary>[] = [
    {
      id: 'name',
      head: texts.columns.name,
      className: 'max-sm:w-full',
      cell: (deployment) => (
        <>
          <span className="sm:whitespace-nowrap">
            <AimedLink href={`/deployments/${deployment.id}`} className="rounded-1 font-medium hover:text-accent hover:underline">
              {deployment.name}
            </AimedLink>{' '}
            <span className="whitespace-nowrap text-2xs text-ink-3">{texts.version(deployment.version)}</span>
          </span>
          <OutdatedBadge deployment={deployment} />
          <span className="block sm:hidden">
            <LastRun deployment={deployment} />
          </span>
        </>
      ),
    },
    {
      id: 'status',
      head: texts.columns.status,
      cell: ({ status }) => <Badge tone={deploymentTone(status)}>{texts.status[status]}</Badge>,
    },
    {
      id: 'owner',
      head: texts.columns.owner,
      wideOnly: true,
      cell: ({ owner }) => (
        <span className="figures whitespace-nowrap" title={ownerAddress(owner)}>
          {shortenId(ownerAddress(owner), 6, 4)}
        </span>
      ),
    },
    {
      id: 'chains',
      head: texts.columns.chains,
      wideOnly: true,
      cell: ({ chains: ids }) => <span className="whitespace-nowrap">{ids.map(chainName).join(', ')}</span>,
    },
    {
      id: 'value',
      head: texts.columns.value,
      numeric: true,
      cell: (deployment) => lastValue(deployment) ?? <span className="text-ink-3">–</span>,
    },
    {
      id: 'last',
      head: texts.columns.last,
      wideOnly: true,
      className: 'min-w-56',
      cell: (deployment) => <LastRun deployment={deployment} />,
    },
    { id: 'next', head: texts.columns.next, numeric: true, wideOnly: true, cell: (deployment) => <DueIn deployment={deployment} /> },
  ]
  return <Table caption={texts.title} columns={columns} rows={deployments} rowKey={({ id }) => id} />
}

/** What the feed reads; without a feed, what the last run wrote. What a run saw and did not write is no value of the deployment. */
const lastValue = ({ feedValue, lastRun }: DeploymentSummary): string | undefined =>
  feedValue?.amount ?? (lastRun?.status === 'settled' ? lastRun.amount : undefined)

function OutdatedBadge({ deployment: { outdatedBricks } }: { deployment: DeploymentSummary }) {
  if (outdatedBricks.length === 0) return null
  return (
    <span className="block py-0.5">
      <Badge tone="warn" title={outdatedBricks.map(({ title, message }) => `${title}: ${message}`).join('\n')}>
        {texts.outdated(new Set(outdatedBricks.map(({ node }) => node)).size)}
      </Badge>
    </span>
  )
}

function LastRun({ deployment: { lastRun } }: { deployment: DeploymentSummary }) {
  if (!lastRun) return <span className="text-ink-3">{texts.noRun}</span>
  const { text, tone } = statusWords[lastRun.status]
  return (
    <span className="flex flex-wrap items-center gap-x-2">
      <ToneText tone={tone}>
        <AimedLink href={`/runs/${lastRun.id}`} className="rounded-1 hover:underline" title={runTexts.run(String(lastRun.number))}>
          {text}
        </AimedLink>
      </ToneText>
      <TimeAgo atMs={lastRun.dueMs} className="text-2xs text-ink-3" />
      <span className="inline-block min-w-0 text-ink-2 first-letter:uppercase max-sm:line-clamp-2">{lastRun.reason}</span>
    </span>
  )
}

'use client'
import type { ReactNode } from 'react'
import { routes } from '../_client/api'
import { ProblemState, Queried, StaleMark } from '../_client/queried'
import { useQuery } from '../_client/use-query'
import { DeploymentActions } from '../_deploy'
import { DeploymentDrawing } from '../_drawings/drawing-card'
import { RunTable } from '../_runs/run-table'
import { useRuns } from '../_runs/use-runs'
import type { Deployment } from '../_schemas'
import { AccessButton } from '../_team/access-button'
import { Badge } from '../_ui/badge'
import { Button } from '../_ui/button'
import { ButtonLink } from '../_ui/button-link'
import { Card } from '../_ui/card'
import { lazyComponent } from '../_ui/lazy-component'
import { PageBody } from '../_ui/page-body'
import { PageHeader } from '../_ui/page-header'
import { PageSkeleton, SkeletonRows } from '../_ui/skeleton'
import { DeploymentFacts } from './deployment-facts'
import { DueIn } from './due-in'
import { MessagesSection } from './messages-section'
import { Notices } from './notices'
import { deploymentTone } from './status-tone'
import { deploymentTexts as texts } from './texts'
import { UseFeedCard } from './use-feed-card'

// Few deployments are started by messages, or by a chain.
const MessageCard = lazyComponent(() => import('./message-card').then(({ MessageCard }) => MessageCard), { rare: true })
const WatchCard = lazyComponent(() => import('./watch-card').then(({ WatchCard }) => WatchCard), { rare: true })

const FRESH_MS = 4000
const CHAIN_MS = 15_000

/** A deployment: what its feeds say, how to use them, its runs with the reason of each, and the terms its owner signed. */
export function DeploymentPage({ id }: { id: string }) {
  const query = useQuery(routes.getDeployment, { params: { id } }, { refreshMs: FRESH_MS })
  if (query.state === 'loading') return <PageSkeleton />
  if (query.state === 'failed')
    return (
      <PageBody>
        <PageHeader crumbs={[{ label: texts.title, href: '/deployments' }]} title={texts.title} />
        <ProblemState
          title={texts.oneFailed}
          problem={query.problem}
          onRetry={query.retry}
          retrying={query.retrying}
          elsewhere={<ButtonLink href="/deployments">{texts.all}</ButtonLink>}
        />
      </PageBody>
    )
  return <DeploymentBody deployment={query.data} reload={query.retry} banner={<StaleMark query={query} />} />
}

function DeploymentBody({ deployment, reload, banner }: { deployment: Deployment; reload: () => void; banner: ReactNode }) {
  const chains = useQuery(routes.listChains, {}, { refreshMs: CHAIN_MS })
  const known = chains.state === 'ready' ? chains.data.chains : []
  const list = useRuns({ deployment: deployment.id, limit: 50 })
  const values = useQuery(routes.getFeedValues, { params: { id: deployment.id } }, { refreshMs: FRESH_MS })
  const { feeds, skipped } = values.state === 'ready' ? values.data : { feeds: [], skipped: [] }
  return (
    <PageBody
      facts={
        <>
          <DeploymentFacts deployment={deployment} chains={known} />
          {deployment.status !== 'closed' && deployment.role !== 'viewer' && <MessagesSection id={deployment.id} />}
        </>
      }
    >
      <PageHeader
        crumbs={[{ label: texts.title, href: '/deployments' }, { label: texts.version(deployment.version) }]}
        title={deployment.name}
        badge={<Badge tone={deploymentTone(deployment.status)}>{texts.status[deployment.status]}</Badge>}
        actions={
          deployment.role !== 'viewer' && (
            <>
              <AccessButton subject={`deployment:${deployment.id}`} workflow={deployment.workflowId} name={deployment.name} />
              <DeploymentActions deployment={deployment} onDone={reload} />
            </>
          )
        }
      />
      {banner}
      <Notices deployment={deployment} chains={known} />
      {deployment.hook && <MessageCard deployment={deployment} hook={deployment.hook} />}
      {deployment.watch && <WatchCard watch={deployment.watch} isRunning={deployment.status === 'running'} chains={known} />}
      {deployment.targets.map((target) => (
        <UseFeedCard
          key={`${target.node}/${target.slot}`}
          target={target}
          chain={known.find(({ id }) => id === target.chain)}
          lines={feeds.find(({ node, chain }) => node === target.node && chain === target.chain)?.lines ?? []}
          skipped={skipped}
        />
      ))}
      <DeploymentDrawing deployment={deployment} />
      <Card
        flush
        title={texts.runs.title}
        end={
          deployment.wokenBy ? undefined : (
            <span className="text-ink-3">
              {texts.facts.next} <DueIn deployment={deployment} />
            </span>
          )
        }
      >
        <RunList list={list} owner={deployment.owner} />
      </Card>
    </PageBody>
  )
}

function RunList({
  list: { query, items: runs, more, loading, problem },
  owner,
}: {
  list: ReturnType<typeof useRuns>
  owner: Deployment['owner']
}) {
  return (
    <Queried
      query={query}
      className="m-4"
      failed={texts.runs.failed}
      loading={<SkeletonRows rows={4} />}
      isEmpty={() => runs.length === 0}
      empty={<p className="border-line border-t px-4 py-6 text-ink-3 text-xs">{texts.runs.none}</p>}
    >
      {() => (
        <>
          <RunTable runs={runs} owner={owner} />
          {problem && <ProblemState className="m-4" title={texts.runs.failed} problem={problem} onRetry={more} />}
          {more && (
            <div className="flex justify-center border-line border-t p-3">
              <Button size="sm" busy={loading} onClick={more}>
                {texts.runs.older}
              </Button>
            </div>
          )}
        </>
      )}
    </Queried>
  )
}

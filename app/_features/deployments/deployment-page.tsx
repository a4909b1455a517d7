'use client'
import { PencilLine } from 'lucide-react'
import type { ReactNode } from 'react'
import { routes } from '@/app/_client/api'
import { ProblemState, StaleQueryBanner } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { useSession } from '@/app/_client/use-session'
import { ConsumedDeploymentContext } from '@/app/_editor/deploy/consumer/consumer-effect'
import { DeploymentActions } from '@/app/_editor/deploy/deployment-actions'
import { SafeSpenderContext } from '@/app/_editor/deploy/safe/revoke-reminder'
import { HealthBadge } from '@/app/_features/health/health-badge'
import { NoAlertChannel } from '@/app/_features/settings/no-alert-channel'
import { PublishingNotice } from '@/app/_features/settings/publishing/lazy'
import { AccessButton } from '@/app/_features/team/access-button'
import { DemoDataBadge } from '@/app/_graph/marks/demo-data-badge'
import type { Deployment } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { PageSkeleton } from '@/app/_ui/display/skeleton'
import { PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { GoLiveLine } from './checklist/go-live-line'
import { editorHrefOf } from './editor-href'
import { FindingCards } from './findings/finding-cards'
import { Lead } from './lead/lead'
import { Notices } from './notices'
import { DeploymentTabs } from './tabs/deployment-tabs'
import { deploymentTexts as texts } from './texts'

const WatchSummary = lazyComponent(() => import('./watch-card').then(({ WatchSummary }) => WatchSummary), { rare: true })
const ChecklistCard = lazyComponent(async () => (await import('./checklist/checklist-card')).ChecklistCard, { rare: true })
const SafeCard = lazyComponent(async () => (await import('./safe-card')).SafeCard, { rare: true })

const REFRESH_MS = 4000
const CHAIN_MS = 15_000
const STATISTICS_MS = 15_000

/** A deployment: its problems, its latest result, and tabs for everything else. */
export function DeploymentPage({ id }: { id: string }) {
  const query = useQuery(routes.getDeployment, { params: { id } }, { refreshMs: REFRESH_MS })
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
  return (
    <SafeSpenderContext value={query.data.usesSafe && query.data.id}>
      <ConsumedDeploymentContext value={query.data}>
        <DeploymentBody deployment={query.data} reload={query.retry} banner={<StaleQueryBanner query={query} />} />
      </ConsumedDeploymentContext>
    </SafeSpenderContext>
  )
}

function DeploymentBody({ deployment, reload, banner }: { deployment: Deployment; reload: () => void; banner: ReactNode }) {
  const chains = useQuery(routes.listChains, {}, { refreshMs: CHAIN_MS })
  const evmChains = chains.state === 'ready' ? chains.data.chains : []
  const substrateChains = chains.state === 'ready' ? chains.data.substrateChains : []
  const allChains = [...evmChains, ...substrateChains]
  const statistics = useQuery(routes.getDeploymentStatistics, { params: { id: deployment.id } }, { refreshMs: STATISTICS_MS })
  const isGuest = useSession()?.kind === 'guest'
  const editorHref = editorHrefOf(deployment)
  const isTrial = !deployment.hasChecklist && deployment.targets.length + deployment.substrateTargets.length > 0
  return (
    <PageBody>
      <PageHeader
        crumbs={[{ label: texts.title, href: '/deployments' }, { label: texts.version(deployment.version) }]}
        title={deployment.name}
        badge={
          <>
            <HealthBadge health={deployment.health} />
            {deployment.usesDemoData && <DemoDataBadge />}
          </>
        }
        text={deployment.watch && <WatchSummary watch={deployment.watch} chains={allChains} />}
        actions={
          deployment.role !== 'viewer' && (
            <>
              <div className="flex gap-2 self-start empty:hidden">
                <AccessButton subject={`deployment:${deployment.id}`} workflow={deployment.workflowId} name={deployment.name} />
                {editorHref !== undefined && (
                  <ButtonLink href={editorHref} title={texts.edit}>
                    <PencilLine size={14} aria-hidden="true" />
                    <span className="max-sm:sr-only">{texts.edit}</span>
                  </ButtonLink>
                )}
              </div>
              <DeploymentActions deployment={deployment} onDone={reload} />
            </>
          )
        }
      />
      {banner}
      <FindingCards deployment={deployment} chains={allChains} />
      <Notices deployment={deployment} chains={evmChains} />
      {!isGuest && <PublishingNotice deployment={deployment} />}
      <Lead deployment={deployment} chains={evmChains} />
      {deployment.usesSafe && <SafeCard id={deployment.id} />}
      {deployment.hasChecklist && !isGuest && <ChecklistCard deployment={deployment} chains={allChains} />}
      {isTrial && editorHref !== undefined && <GoLiveLine deployment={deployment} />}
      {deployment.status === 'running' && !deployment.hasAlertChannel && !deployment.hasChecklist && (
        <NoAlertChannel owner={deployment.owner} />
      )}
      <DeploymentTabs deployment={deployment} chains={evmChains} substrateChains={substrateChains} statistics={statistics} />
    </PageBody>
  )
}

'use client'
import { Pause } from 'lucide-react'
import { useSearchParams } from 'next/navigation'
import { useState } from 'react'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { useHasRole } from '@/app/_client/use-session'
import { DispatcherBanner } from '@/app/_features/runs/dispatcher-banner'
import { GhostBricks } from '@/app/_graph/marks/ghost-bricks'
import type { DeploymentSummary } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { Card } from '@/app/_ui/layout/card'
import { EmptyState } from '@/app/_ui/layout/empty-state'
import { PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { shownHealthOf } from '@/engine/core'
import { deploymentTexts as texts } from '../texts'
import { DeploymentTable } from './deployment-table'
import { countOf } from './list-filter'
import { listTexts } from './list-texts'
import { ListToolbar } from './list-toolbar'
import { useDeploymentList } from './use-deployment-list'
import { useSelection } from './use-selection'

const PauseDialog = lazyComponent(() => import('./pause-dialog').then(({ PauseDialog }) => PauseDialog), { rare: true })
const RecoverDialog = lazyComponent(() => import('./recover-dialog').then(({ RecoverDialog }) => RecoverDialog), { rare: true })
const ChecklistPicker = lazyComponent(async () => (await import('../checklist/checklist-picker')).ChecklistPicker, { rare: true })
const WaitingProposals = lazyComponent(
  () => import('@/app/_features/approvals/waiting-proposals').then(({ WaitingProposals }) => WaitingProposals),
  { rare: true },
)

const PROPOSALS_REFRESH_MS = 15_000
const MORE_ROWS = 150

/** All deployments with their health, the most urgent first. */
export function DeploymentsPage() {
  const { query, isLoading, isFiltered, filter, change } = useDeploymentList()
  const waiting = useQuery(routes.listWaitingProposals, { query: {} }, { refreshMs: PROPOSALS_REFRESH_MS })
  const chainQuery = useQuery(routes.listChains, {})
  const chains = chainQuery.state === 'ready' ? [...chainQuery.data.chains, ...chainQuery.data.substrateChains] : []
  const { deployments = [], counts, degradedCount, cursor } = query.state === 'ready' ? query.data : {}
  const { selected, column, clear } = useSelection(deployments)
  const [pausing, setPausing] = useState<readonly DeploymentSummary[]>()
  const picksChecklist = useSearchParams().has('checklist')
  const isEmpty = query.state === 'ready' && deployments.length === 0 && !isFiltered
  const total = countOf({ counts, degradedCount }, filter.health) ?? 0
  // The API’s state `healthy` is wider than the badge Healthy.
  const hasOtherBadges = filter.health === 'healthy' && !isLoading && deployments.some(({ health }) => shownHealthOf(health) !== 'healthy')
  const noMatch = (
    <>
      {listTexts.noMatch}{' '}
      <Button size="sm" className="ml-2" onClick={() => change({ search: '', health: undefined, chain: undefined })}>
        {listTexts.clearFilters}
      </Button>
    </>
  )
  return (
    <PageBody>
      <PageHeader title={texts.title} />
      <DispatcherBanner />
      {waiting.state === 'ready' && waiting.data.proposals.length > 0 && <WaitingProposals proposals={waiting.data.proposals} />}
      {!isEmpty && <ListToolbar filter={filter} onChange={change} counts={counts} degradedCount={degradedCount} chains={chains} />}
      {hasOtherBadges && <p className="text-ink-2 text-xs">{listTexts.healthyIncludes}</p>}
      <QueryView
        query={query}
        failed={texts.failed}
        loading={
          <Card flush>
            <SkeletonRows rows={5} />
          </Card>
        }
        isEmpty={() => isEmpty}
        empty={<NoDeployments />}
      >
        {() => (
          <Card flush>
            <DeploymentTable deployments={deployments} chains={chains} selection={column} empty={noMatch} />
          </Card>
        )}
      </QueryView>
      {cursor && (
        <div className="flex items-center justify-center gap-3 text-ink-3 text-xs">
          {listTexts.shown(deployments.length, total)}
          <Button busy={isLoading} onClick={() => change({ limit: filter.limit + MORE_ROWS })}>
            {listTexts.more}
          </Button>
        </div>
      )}
      {query.state === 'ready' && <RecoverEntry />}
      {selected.length > 0 && (
        <div className="sticky bottom-4 flex gap-2 self-center rounded-3 border border-line bg-raised p-2 shadow-2">
          <Button variant="primary" icon={<Pause size={14} aria-hidden="true" />} onClick={() => setPausing(selected)}>
            {listTexts.pause(selected.length)}
          </Button>
          <Button variant="ghost" onClick={clear}>
            {listTexts.clearSelection}
          </Button>
        </div>
      )}
      {picksChecklist && query.state === 'ready' && <ChecklistPicker deployments={deployments} chains={chains} />}
      {pausing && <PauseDialog deployments={pausing} onClose={() => setPausing(undefined)} />}
    </PageBody>
  )
}

/** Only an installation with operators has nodes to recover from, so others do not show the button. */
function RecoverEntry() {
  const mayRecover = useHasRole('editor')
  const query = useQuery(routes.listNodeOperators, {})
  const [isOpen, setOpen] = useState(false)
  if (!mayRecover || query.state !== 'ready' || query.data.operators.length === 0) return null
  return (
    <div className="self-center">
      <Button variant="ghost" size="sm" onClick={() => setOpen(true)}>
        {listTexts.recover}
      </Button>
      {isOpen && <RecoverDialog onClose={() => setOpen(false)} />}
    </div>
  )
}

function NoDeployments() {
  return (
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
  )
}

'use client'
import { useState } from 'react'
import { MoreButton } from '@/app/_client/more-button'
import { QueryView } from '@/app/_client/query-view'
import { useHasRole } from '@/app/_client/use-session'
import type { WorkflowSummary } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { cx } from '@/app/_ui/cx'
import { EmptyState } from '@/app/_ui/layout/empty-state'
import { PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { CardGrid } from './card-frame'
import { CreateDraft } from './create-draft'
import { CreateProblem } from './create-problem'
import { DEMO_HREF } from './demo-card'
import { DropZone } from './drop-zone'
import { GallerySkeleton } from './gallery-skeleton'
import { StartHeader } from './start-header'
import { workflowTexts as texts } from './texts'
import { useCreate } from './use-import'
import { useWorkflowActions } from './use-workflow-actions'
import { useWorkflowList } from './use-workflow-list'
import { Welcome } from './welcome'
import { WorkflowCard } from './workflow-card'
import { WorkflowFilters } from './workflow-filters'

// Loaded lazily, because it is needed only for renaming.
const EditWindow = lazyComponent(() => import('./edit-window').then(({ EditWindow }) => EditWindow), { rare: true })

/** Every workflow with its graph, or how to get started if there is none. */
export function WorkflowsPage() {
  const { query, pages, filter, change, isFiltered } = useWorkflowList()
  const creation = useCreate()
  const canCreate = useHasRole('editor')
  const { deletedIds, edit, ...workflowActions } = useWorkflowActions(query.retry)
  const [edited, setEdited] = useState<WorkflowSummary>()
  const workflows = pages.items.filter(({ id }) => !deletedIds.has(id))
  const hasNoResults = query.state === 'ready' && workflows.length === 0 && !pages.more
  const isEmpty = hasNoResults && !isFiltered
  const isWelcome = isEmpty && canCreate
  return (
    <DropZone onFile={creation.importFile}>
      <PageBody>
        <div className={cx('flex flex-col gap-4', isWelcome && 'mx-auto w-full max-w-250')}>
          {canCreate ? <StartHeader creation={creation} isWelcome={isWelcome} /> : <PageHeader title={texts.title} />}
          <CreateProblem problem={creation.problem} onDismiss={creation.dismiss} />
          <QueryView
            query={query}
            failed={texts.failed}
            loading={<GallerySkeleton />}
            isEmpty={() => isEmpty}
            empty={canCreate ? <Welcome /> : <EmptyState title={texts.unsharedTitle} text={texts.unsharedText} />}
          >
            {({ tags, total }) => (
              <>
                <WorkflowFilters filter={filter} change={change} tags={tags} total={total} />
                {hasNoResults && (
                  <EmptyState
                    title={texts.filters.noneTitle}
                    text={texts.filters.noneText}
                    action={<Button onClick={() => change({ words: '', tag: undefined })}>{texts.filters.clear}</Button>}
                  />
                )}
                <CardGrid label={texts.title}>
                  {workflows.map((workflow) => (
                    <WorkflowCard key={workflow.id} workflow={workflow} workflowActions={{ ...workflowActions, edit: setEdited }} />
                  ))}
                </CardGrid>
                <MoreButton pages={pages} label={texts.more} failed={texts.failed} />
              </>
            )}
          </QueryView>
          <footer className="flex justify-center gap-6 py-2 text-xs">
            {canCreate && !isWelcome && <TextLink href={DEMO_HREF}>{texts.welcome.demo.link}</TextLink>}
            <TextLink href="/workflows/deleted">{texts.bin.title}</TextLink>
          </footer>
        </div>
      </PageBody>
      <CreateDraft creation={creation} />
      {edited && <EditWindow workflow={edited} onSave={(name, tags) => edit(edited, name, tags)} onClose={() => setEdited(undefined)} />}
    </DropZone>
  )
}

'use client'
import { useState } from 'react'
import { MoreButton } from '@/app/_client/more-button'
import { QueryView } from '@/app/_client/query-view'
import { GhostBricks } from '@/app/_graph/marks/ghost-bricks'
import type { RunStatus } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { Select } from '@/app/_ui/controls/select'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { Card } from '@/app/_ui/layout/card'
import { EmptyState } from '@/app/_ui/layout/empty-state'
import { PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { DispatcherBanner } from './dispatcher-banner'
import { RunTable } from './run-table'
import { statusLabels } from './status-labels'
import { runTexts } from './texts'
import { useRuns } from './use-runs'

const texts = runTexts.list
const FINAL_STATUSES = ['settled', 'skipped', 'refused', 'failed', 'partly_settled', 'cancelled'] as const

/** Every run of every deployment. */
export function RunsPage() {
  const [status, setStatus] = useState<RunStatus>()
  const list = useRuns(status === undefined ? {} : { status })
  const { query, items: runs } = list
  return (
    <PageBody>
      <PageHeader
        title={runTexts.title}
        actions={
          <div className="w-40">
            <Select
              label={texts.filter}
              value={status ?? 'all'}
              onValueChange={(next) => setStatus(FINAL_STATUSES.find((end) => end === next))}
              options={[{ value: 'all', label: texts.all }, ...FINAL_STATUSES.map((value) => ({ value, label: statusLabels[value].text }))]}
            />
          </div>
        }
      />
      <DispatcherBanner />
      <QueryView
        query={query}
        failed={texts.failed}
        loading={
          <Card flush>
            <SkeletonRows rows={8} />
          </Card>
        }
        isEmpty={() => runs.length === 0}
        empty={<NoRuns status={status} onAll={() => setStatus(undefined)} />}
      >
        {() => (
          <>
            <Card flush>
              <RunTable runs={runs} showDeployment isFiltered={status !== undefined} />
            </Card>
            <MoreButton pages={list} label={texts.more} failed={texts.failed} />
          </>
        )}
      </QueryView>
    </PageBody>
  )
}

function NoRuns({ status, onAll }: { status: RunStatus | undefined; onAll: () => void }) {
  if (status !== undefined)
    return <EmptyState title={texts.noneTitle} text={texts.noneText} action={<Button onClick={onAll}>{texts.all}</Button>} />
  return (
    <EmptyState
      title={texts.emptyTitle}
      text={texts.emptyText}
      ghost={<GhostBricks bricks={texts.ghosts} />}
      action={
        <>
          <ButtonLink variant="primary" href="/deployments">
            {texts.toDeployments}
          </ButtonLink>
          <ButtonLink href="/templates">{texts.toTemplates}</ButtonLink>
        </>
      }
    />
  )
}

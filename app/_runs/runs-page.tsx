'use client'
import { useState } from 'react'
import { MoreButton } from '../_client/more-button'
import { Queried } from '../_client/queried'
import { GhostBricks } from '../_marks/ghost-bricks'
import { DispatcherBanner } from '../_operator/dispatcher-banner'
import type { RunStatus } from '../_schemas'
import { Button } from '../_ui/button'
import { ButtonLink } from '../_ui/button-link'
import { Card } from '../_ui/card'
import { EmptyState } from '../_ui/empty-state'
import { PageBody } from '../_ui/page-body'
import { PageHeader } from '../_ui/page-header'
import { Select } from '../_ui/select'
import { SkeletonRows } from '../_ui/skeleton'
import { RunTable } from './run-table'
import { runTexts, statusWords } from './texts'
import { useRuns } from './use-runs'

const texts = runTexts.list
const ENDS = ['settled', 'skipped', 'refused', 'failed', 'partly_settled', 'cancelled'] as const

/** Every run of every deployment. */
export function RunsPage() {
  const [status, setStatus] = useState<RunStatus>()
  const list = useRuns(status === undefined ? {} : { status })
  const { query, items: runs } = list
  return (
    <PageBody>
      <PageHeader
        title={runTexts.title}
        text={texts.lead}
        actions={
          <div className="w-40">
            <Select
              label={texts.filter}
              value={status ?? 'all'}
              onValueChange={(next) => setStatus(ENDS.find((end) => end === next))}
              options={[{ value: 'all', label: texts.all }, ...ENDS.map((value) => ({ value, label: statusWords[value].text }))]}
            />
          </div>
        }
      />
      <DispatcherBanner />
      <Queried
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
              <RunTable runs={runs} named />
            </Card>
            <MoreButton pages={list} label={texts.more} failed={texts.failed} />
          </>
        )}
      </Queried>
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

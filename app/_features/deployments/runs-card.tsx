'use client'
import { useState } from 'react'
import { ProblemState, QueryView } from '@/app/_client/query-view'
import { foldIdleRuns } from '@/app/_features/runs/fold-idle-runs'
import { RunTable } from '@/app/_features/runs/run-table'
import { useRuns } from '@/app/_features/runs/use-runs'
import type { Deployment, RunSummary } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { DueIn } from './due-in'
import { deploymentTexts } from './texts'

const texts = deploymentTexts.runs

const SampleRequestButton = lazyComponent(
  () => import('@/app/_features/chains/sample-request-button').then(({ SampleRequestButton }) => SampleRequestButton),
  { rare: true },
)

/** The number of rows shown at first. It is small, so that the cards below need little scrolling. */
const FIRST_ROWS = 6

/** A deployment’s newest runs, and older ones on request. */
export function RunsCard({ deployment }: { deployment: Deployment }) {
  const { query, items, more, loading, problem } = useRuns({ deployment: deployment.id, limit: 50 })
  const [isExpanded, setExpanded] = useState(false)
  const runs = isExpanded ? items : foldIdleRuns(items).slice(0, FIRST_ROWS).flat()
  const showOlder = runs.length < items.length ? () => setExpanded(true) : more
  const { status, role, targets, nextDueMs } = deployment
  const upkeep = status === 'running' && role !== 'viewer' && targets.find(({ isSampleUpkeep }) => isSampleUpkeep)
  const openItems = deployment.findings?.filter(({ cause }) => cause === 'open_items') ?? []
  const isQuoted = (run: RunSummary) => openItems.some(({ quotedRun, detail }) => quotedRun === run.number && detail?.includes(run.reason))
  // The card of the open items already gives this reason, so the row keeps only its result.
  const withoutRepeatedReason = (run: RunSummary): RunSummary =>
    run.status === 'failed' && run.result && isQuoted(run) ? { ...run, titledReason: '' } : run
  const end = (
    <div className="flex items-center gap-3">
      {nextDueMs !== null && (
        <span className="text-ink-3">
          {texts.next} <DueIn deployment={deployment} />
        </span>
      )}
      {upkeep && <SampleRequestButton chain={upkeep.chain} kind="upkeep" />}
    </div>
  )
  return (
    <Card flush title={texts.title} end={end}>
      <QueryView
        query={query}
        className="m-4"
        failed={texts.failed}
        loading={<SkeletonRows rows={4} />}
        isEmpty={() => runs.length === 0}
        empty={<p className="border-line border-t px-4 py-6 text-ink-3 text-xs">{texts.none}</p>}
      >
        {() => (
          <>
            <RunTable runs={runs.map(withoutRepeatedReason)} owner={deployment.owner} />
            {problem && <ProblemState className="m-4" title={texts.failed} problem={problem} onRetry={more} />}
            {showOlder && (
              <div className="flex justify-center border-line border-t p-2">
                <Button size="sm" busy={loading} onClick={showOlder}>
                  {texts.older}
                </Button>
              </div>
            )}
          </>
        )}
      </QueryView>
    </Card>
  )
}

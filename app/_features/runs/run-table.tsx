'use client'
import { ChevronDown, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { DemoDataBadge } from '@/app/_graph/marks/demo-data-badge'
import type { RunSummary } from '@/app/_schemas'
import { HoverPrefetchLink } from '@/app/_ui/controls/hover-prefetch-link'
import { Badge } from '@/app/_ui/display/badge'
import { type Column, Table } from '@/app/_ui/display/table'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatCount } from '@/app/_ui/format'
import { formatNumber, formatNumbers } from '@/app/_ui/format-number'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { useIsPhone } from '@/app/_ui/use-media-query'
import { CANCELLABLE, type OwnerKey } from '@/engine/core'
import { formatRunSeconds } from './figures'
import { foldIdleRuns } from './fold-idle-runs'
import { capitaliseReason, repeatsResult } from './reason-text'
import { labelOfSummary } from './status-labels'
import { runTexts } from './texts'

const texts = runTexts.list

// Loaded lazily, because only an owner sees it, and only while a run is in progress.
const CancelIconButton = lazyComponent(() => import('./cancel-button').then(({ CancelIconButton }) => CancelIconButton), { rare: true })

interface RunTableProps {
  runs: readonly RunSummary[]
  /** Also shows each run’s deployment. */
  showDeployment?: boolean
  /** The owner of all listed runs, who can cancel those that have not been sent to a chain. */
  owner?: OwnerKey
  /** Whether the list leaves out some runs, so that neighbours in it need not be consecutive. They are then not folded. */
  isFiltered?: boolean
}

type Row = { run: RunSummary }

/** Runs with why each settled or not. On a phone, one column holds all details. */
export function RunTable({ runs, showDeployment = false, owner, isFiltered = false }: RunTableProps) {
  const isPhone = useIsPhone()
  const { rows, toggleOf } = useFoldedRuns(runs, isFiltered)
  const amounts = formatAmounts(runs)
  const cancelButton = ({ id, status }: RunSummary) => owner && CANCELLABLE.includes(status) && <CancelIconButton run={{ id, owner }} />
  const stacked: Column<RunSummary> = {
    id: 'run',
    head: texts.run,
    // Without a maximum width, a long name would widen the table instead of being truncated.
    className: 'max-w-0',
    cell: (run) => (
      <div className="flex flex-col gap-1 py-1.5">
        <div className="flex items-center gap-2">
          <RunLink run={run} isLabelled />
          {showDeployment && <DeploymentLink run={run} />}
          <span className="ml-auto flex items-center gap-1">
            <State run={run} />
            {cancelButton(run)}
          </span>
        </div>
        <Reason run={run} />
        {toggleOf(run)}
        <div className="flex items-center gap-2 text-2xs">
          <TimeAgo atMs={run.dueMs} className="figures mr-auto shrink-0 text-ink-3" />
          {run.usesDemoData && <DemoDataBadge />}
          {amounts.has(run.id) && !leadsWithAmount(run) && (
            <span className="wrap-anywhere text-right">
              <span className="text-ink-3">{texts.value}</span> <span className="figures">{amounts.get(run.id)}</span>
            </span>
          )}
        </div>
      </div>
    ),
  }
  const columns: Column<RunSummary>[] = [
    { id: 'run', head: texts.run, cell: (run) => <RunLink run={run} /> },
    ...(showDeployment ? [{ id: 'deployment', head: texts.deployment, cell: (run: RunSummary) => <DeploymentLink run={run} /> }] : []),
    {
      id: 'state',
      head: texts.state,
      cell: (run) => (
        <span className="flex gap-1.5">
          <State run={run} />
          {run.usesDemoData && <DemoDataBadge />}
        </span>
      ),
    },
    {
      id: 'why',
      head: texts.why,
      className: 'min-w-52',
      cell: (run) => (
        <>
          <Reason run={run} />
          {toggleOf(run)}
        </>
      ),
    },
    { id: 'value', head: texts.value, numeric: true, cell: (run) => amounts.get(run.id) ?? <span className="text-ink-3">–</span> },
    { id: 'due', head: texts.due, numeric: true, cell: ({ dueMs }) => <TimeAgo atMs={dueMs} /> },
    {
      id: 'took',
      head: texts.took,
      numeric: true,
      cell: (run) => (run.endedMs === null ? cancelButton(run) : formatRunSeconds(run.endedMs - run.createdMs)),
    },
  ]
  return <Table caption={texts.caption} columns={isPhone ? [stacked] : columns} rows={rows} rowKey={({ id }) => id} />
}

/** Returns the runs that have a row, and the button with which a row shows or hides the runs that are folded into it. */
function useFoldedRuns(runs: readonly RunSummary[], isFiltered: boolean) {
  // The state holds all runs of an open group, because its first and last run change as the list is refreshed.
  const [openIds, setOpenIds] = useState<ReadonlySet<string>>(new Set())
  const groups = isFiltered ? [] : foldIdleRuns(runs).filter((group) => group.length > 1)
  const isOpen = (group: readonly RunSummary[]) => group.some(({ id }) => openIds.has(id))
  const hidden = new Set(groups.flatMap((group) => (isOpen(group) ? [] : group.slice(1))))
  const toggleOf = (run: RunSummary) => {
    const group = groups.find(([shown]) => shown === run)
    if (!group) return null
    const ids: string[] = group.map(({ id }) => id)
    const Chevron = isOpen(group) ? ChevronDown : ChevronRight
    return (
      <button
        type="button"
        aria-expanded={isOpen(group)}
        onClick={() => setOpenIds(new Set(isOpen(group) ? [...openIds].filter((id) => !ids.includes(id)) : [...openIds, ...ids]))}
        className="flex min-h-6 cursor-pointer items-center gap-1 rounded-1 text-left text-accent hover:underline"
      >
        <Chevron size={14} aria-hidden="true" className="shrink-0" />
        {texts.folded(group.length - 1)}
      </button>
    )
  }
  return { rows: runs.filter((run) => !hidden.has(run)), toggleOf }
}

const RunLink = ({ run, isLabelled = false }: Row & { isLabelled?: boolean }) => (
  <HoverPrefetchLink
    href={`/runs/${run.id}`}
    className="figures rounded-1 font-medium hover:text-accent hover:underline max-sm:shrink-0 max-sm:py-1 max-sm:font-sans max-sm:text-accent"
  >
    {isLabelled ? runTexts.run(formatCount(run.number)) : formatCount(run.number)}
  </HoverPrefetchLink>
)

const DeploymentLink = ({ run }: Row) => (
  <HoverPrefetchLink
    href={`/deployments/${run.deploymentId}`}
    title={run.deploymentName}
    className="block max-w-56 truncate rounded-1 hover:text-accent hover:underline max-sm:py-1 max-sm:font-medium"
  >
    {run.deploymentName}
  </HoverPrefetchLink>
)

const State = ({ run }: Row) => <Badge tone={labelOfSummary(run).tone}>{labelOfSummary(run).text}</Badge>

function Reason({ run }: Row) {
  const { status, result, reason, sighting, retryOf } = run
  const isRepeated = status === 'settled' && (Boolean(retryOf) || repeatsResult(reason, result))
  return (
    <div className="wrap-anywhere">
      {status !== 'skipped' && <span className="block font-medium">{result}</span>}
      {sighting && <span className="block">{sighting.words}</span>}
      {retryOf && <span className="block">{runTexts.retryOf(retryOf.number)}</span>}
      {!isRepeated && (
        <span className="line-clamp-3 text-ink-2 max-sm:line-clamp-4" title={reason}>
          {reasonTextOf(run)}
        </span>
      )}
    </div>
  )
}

function reasonTextOf({ status, result, reason, titledReason = reason, queued }: RunSummary): string {
  if (reason !== '') return capitaliseReason(titledReason)
  if (queued) return runTexts.queued
  // A value counts as written once it is in a block, so the row says why the run is still settling.
  return status === 'settling' && result !== undefined ? runTexts.settlement.waits : ''
}

/** Whether a row’s result starts with the run’s value, as “3,441.31 written” does. */
const leadsWithAmount = ({ status, result = '', amount }: RunSummary): boolean =>
  status !== 'skipped' && amount !== undefined && result.startsWith(`${formatNumber(amount)} written`)

/**
 * Returns each run’s value by the run’s id. The values of a deployment are formatted together, so that they line up. A run that agreed on
 * several values has none, because the list cannot say which one it shows.
 */
function formatAmounts(runs: readonly RunSummary[]): ReadonlyMap<string, string | undefined> {
  const withOneValue = runs.filter(({ amount, agreedValues }) => amount !== undefined && !agreedValues)
  return new Map(
    [...new Set(runs.map(({ deploymentId }) => deploymentId))].flatMap((deployment) => {
      const own = withOneValue.filter(({ deploymentId }) => deploymentId === deployment)
      const formatted = formatNumbers(own.flatMap(({ amount }) => amount ?? []))
      return own.map(({ id }, at) => [id, formatted[at]] as const)
    }),
  )
}

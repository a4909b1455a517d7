import type { ReactNode } from 'react'
import { HealthBadge } from '@/app/_features/health/health-badge'
import { capitaliseReason } from '@/app/_features/runs/reason-text'
import { labelOfSummary } from '@/app/_features/runs/status-labels'
import { runTexts } from '@/app/_features/runs/texts'
import { DemoDataBadge } from '@/app/_graph/marks/demo-data-badge'
import type { DeploymentSummary } from '@/app/_schemas'
import { HoverPrefetchLink } from '@/app/_ui/controls/hover-prefetch-link'
import { Badge } from '@/app/_ui/display/badge'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { type Column, Table } from '@/app/_ui/display/table'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { ToneText } from '@/app/_ui/display/tone-text'
import { shortenId } from '@/app/_ui/format'
import { formatNumber } from '@/app/_ui/format-number'
import { useIsPhone } from '@/app/_ui/use-media-query'
import { DueIn } from '../due-in'
import { chainName, formatGas, type LabelledChains, targetChainsOf } from '../gas-amount'
import { ownerAddress } from '../owner-name'
import { deploymentTexts as texts } from '../texts'
import { WriteAge } from '../write-age'
import { listTexts } from './list-texts'

type Row = { deployment: DeploymentSummary }
type RowWithChains = Row & { chains: LabelledChains }

interface Props {
  deployments: readonly DeploymentSummary[]
  chains: LabelledChains
  /** The column of checkboxes. */
  selection?: Column<DeploymentSummary> | undefined
  empty?: ReactNode
}

const none = <span className="text-ink-3">–</span>

/** Deployments as rows. On a phone, one column holds all details, and each number has its label. */
export function DeploymentTable({ deployments, chains, selection, empty }: Props) {
  // Only one layout is rendered, because hiding the other with CSS would nearly double the size of a long table.
  const isPhone = useIsPhone()
  const headers = listTexts.columns
  const columns: Column<DeploymentSummary>[] = [
    ...(selection ? [selection] : []),
    {
      id: 'name',
      head: headers.name,
      className: 'max-sm:w-full sm:min-w-56',
      cell: (row) => (isPhone ? <PhoneRow deployment={row} chains={chains} /> : <Name deployment={row} chains={chains} />),
    },
    { id: 'health', head: headers.health, wideOnly: true, cell: ({ health }) => <HealthBadge health={health} /> },
    { id: 'last', head: headers.last, wideOnly: true, className: 'w-1/3 min-w-56', cell: (row) => <LastRun deployment={row} /> },
    {
      id: 'write',
      head: listTexts.lastWrite,
      wideOnly: true,
      cell: (row) => (targetChainsOf(row).length > 0 ? <WriteAge health={row.health} /> : none),
    },
    { id: 'value', head: headers.value, numeric: true, wideOnly: true, cell: (row) => lastValue(row) ?? none },
    { id: 'gas', head: headers.gas, numeric: true, wideOnly: true, cell: (row) => <Gas deployment={row} chains={chains} /> },
    { id: 'next', head: texts.runs.next, numeric: true, wideOnly: true, cell: (row) => <DueIn deployment={row} /> },
  ]
  const shown = columns.filter(({ wideOnly }) => !(isPhone && wideOnly))
  return <Table caption={texts.title} columns={shown} rows={deployments} rowKey={({ id }) => id} empty={empty} />
}

/**
 * The feed’s value or, without a feed, what the last run wrote. A value that may not have been written, or is one of several, is not shown.
 */
function lastValue({ feedValue, lastRun }: DeploymentSummary): string | undefined {
  const amount = feedValue?.amount ?? (lastRun?.status === 'settled' && !lastRun.agreedValues ? lastRun.amount : undefined)
  return amount && formatNumber(amount)
}

function Name({ deployment, chains }: RowWithChains) {
  const { id, name, version, owner, outdatedBricks } = deployment
  const address = ownerAddress(owner)
  return (
    <>
      <HoverPrefetchLink href={`/deployments/${id}`} className="wrap-anywhere mr-1 rounded-1 font-medium hover:text-accent hover:underline">
        {name}
      </HoverPrefetchLink>{' '}
      {deployment.usesDemoData && (
        <span className="inline-flex align-middle">
          <DemoDataBadge />
        </span>
      )}
      <span className="block text-2xs text-ink-3">
        {[texts.version(version), ...targetChainsOf(deployment).map((chain) => chainName(chain, chains))].join(' · ')}
        <span title={address} className="whitespace-nowrap max-sm:hidden">
          {` · ${shortenId(address, 6, 4)}`}
        </span>
      </span>
      {outdatedBricks.length > 0 && (
        <Badge tone="warn" className="my-0.5" title={outdatedBricks.map(({ title, message }) => `${title}: ${message}`).join('\n')}>
          {texts.outdated(new Set(outdatedBricks.map(({ node }) => node)).size)}
        </Badge>
      )}
    </>
  )
}

function PhoneRow({ deployment, chains }: RowWithChains) {
  const { health, gasSpent, feesSpent } = deployment
  const value = lastValue(deployment)
  const facts: (Fact | false)[] = [
    value !== undefined && { id: 'value', name: listTexts.columns.value, value, mono: true },
    health.lastWriteMs !== null && {
      id: 'write',
      name: health.heartbeatMs ? listTexts.lastWrite : listTexts.sorts.lastWrite,
      value: <WriteAge health={health} />,
    },
    (gasSpent.length > 0 || feesSpent !== undefined) && {
      id: 'gas',
      name: listTexts.columns.gas,
      value: <Gas deployment={deployment} chains={chains} />,
      mono: true,
    },
  ]
  return (
    <div className="flex flex-col gap-1.5 py-1.5">
      <div className="flex items-start justify-between gap-3">
        <div className="min-w-0">
          <Name deployment={deployment} chains={chains} />
        </div>
        <HealthBadge health={health} />
      </div>
      <LastRun deployment={deployment} />
      <KeyValue dense facts={facts.filter((fact) => fact !== false)} />
    </div>
  )
}

function Gas({ deployment: { gasSpent, feesSpent = [] }, chains }: RowWithChains) {
  const spent = [
    ...gasSpent.map(({ chain, todayWei, last30DaysWei }) => ({ chain, today: todayWei, total: last30DaysWei })),
    ...feesSpent.map(({ chain, todayPlanck, last30DaysPlanck }) => ({ chain, today: todayPlanck, total: last30DaysPlanck })),
  ]
  if (spent.length === 0) return none
  return spent.map(({ chain, today, total }) => (
    <span key={chain} className="block" title={`${chainName(chain, chains)}. ${listTexts.today(formatGas(today, chain, chains))}`}>
      {formatGas(total, chain, chains)}
    </span>
  ))
}

/** The last run’s outcome, below the problem of an unhealthy deployment. */
function LastRun({ deployment: { lastRun, health } }: Row) {
  const message = health.problem?.message ?? health.findings?.find(({ level }) => level === 'degraded')?.message
  const problem = message && <span className={health.state === 'failing' ? 'block text-bad' : 'block text-warn'}>{message}</span>
  if (!lastRun) return problem ?? <span className="text-ink-3">{texts.noRun}</span>
  const { text, tone } = labelOfSummary(lastRun)
  const { status, result = '', titledReason } = lastRun
  const outcome = (status === 'settled' && result) || titledReason || lastRun.reason || result
  // A whole address would fill the two lines before the cause appears.
  const reason = outcome.replace(/\b0x[0-9a-f]{40}\b/gi, (address) => shortenId(address, 6, 4))
  return (
    <>
      {problem}
      <span className="wrap-anywhere line-clamp-2 text-ink-2" title={lastRun.reason}>
        <ToneText tone={tone} className="mr-2 align-top">
          <HoverPrefetchLink
            href={`/runs/${lastRun.id}`}
            className="rounded-1 hover:underline"
            title={runTexts.run(String(lastRun.number))}
          >
            {text}
          </HoverPrefetchLink>
        </ToneText>
        <TimeAgo atMs={lastRun.dueMs} className="mr-2 text-2xs text-ink-3" />
        {capitaliseReason(reason)}
      </span>
    </>
  )
}

import { ownerAddress } from '@/app/_features/deployments/owner-name'
import { HealthBadge } from '@/app/_features/health/health-badge'
import type { UsageRow } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { HoverPrefetchLink } from '@/app/_ui/controls/hover-prefetch-link'
import { cx } from '@/app/_ui/cx'
import { type Column, Table } from '@/app/_ui/display/table'
import { shortenId } from '@/app/_ui/format'
import { useIsPhone } from '@/app/_ui/use-media-query'
import type { AdminAction } from './admin-action-dialog'
import type { Figure } from './figures'
import { adminTexts } from './texts'
import { SortControls, type Sorting, sortableColumn } from './usage-sorting'

const texts = adminTexts.usage

const NAME = { id: 'name', sort: 'name', name: texts.deployment } as const

interface Props {
  rows: readonly UsageRow[]
  figures: readonly Figure[]
  sorting: Sorting
  onSort: (sorting: Sorting) => void
  onOwner: (address: string) => void
  onAction: (order: AdminAction) => void
}

/** Deployments or owners with their usage. On a phone, each row lists its figures below its name, and only the chains that it used. */
export function UsageTable({ rows, figures, sorting, onSort, onOwner, onAction }: Props) {
  const isPhone = useIsPhone()
  const byDeployment = Boolean(rows[0]?.deployment)
  const owner = { id: 'owner', head: texts.owner, cell: (row: UsageRow) => <Owner row={row} onOwner={onOwner} /> }
  const running = { id: 'running', head: texts.running, cell: (row: UsageRow) => texts.of(row.running, row.deployments) }
  const actions = (row: UsageRow) => <RowActions row={row} onAction={onAction} />
  const table = (columns: Column<UsageRow>[]) => (
    <Table caption={texts.title} columns={columns} rows={rows} rowKey={(row) => row.deployment?.id ?? row.owner} />
  )

  if (isPhone) {
    const detailsOf = ({ gas }: UsageRow) => [
      { ...(byDeployment ? owner : running), isWide: false },
      ...figures
        .filter(({ chain }) => chain === undefined || BigInt(gas[chain] ?? 0) !== 0n)
        .map(({ id, name, show, chain }) => ({ id, head: name, cell: show, isWide: chain !== undefined })),
    ]
    const cell = (row: UsageRow) => (
      <div className="flex flex-col gap-2 py-2">
        <div>{byDeployment ? <Name row={row} /> : owner.cell(row)}</div>
        <dl className="grid grid-cols-3 gap-x-3 gap-y-1.5">
          {detailsOf(row).map((detail) => (
            <div key={detail.id} className={cx(detail.isWide && 'col-span-2')}>
              <dt className="text-2xs text-ink-3">{detail.head}</dt>
              <dd className="figures wrap-anywhere flex min-h-6 items-center">{detail.cell(row)}</dd>
            </div>
          ))}
        </dl>
        {actions(row)}
      </div>
    )
    return (
      <>
        <SortControls keys={byDeployment ? [NAME, ...figures] : figures} sorting={sorting} onSort={onSort} />
        {table([{ id: 'usage', head: byDeployment ? texts.deployment : texts.owner, cell }])}
      </>
    )
  }

  const figureColumns = figures.map((figure) => ({ ...sortableColumn(figure, sorting, onSort), numeric: true, cell: figure.show }))
  if (!byDeployment) return table([owner, { ...running, numeric: true }, ...figureColumns])
  return table([
    { ...sortableColumn(NAME, sorting, onSort), className: 'min-w-56', cell: (row) => <Name row={row} /> },
    owner,
    ...figureColumns,
    { id: 'acts', head: <span className="sr-only">{texts.acts}</span>, cell: actions },
  ])
}

function Owner({ row, onOwner }: { row: UsageRow } & Pick<Props, 'onOwner'>) {
  const address = ownerAddress(row.owner)
  return (
    <button
      type="button"
      title={texts.ofOwner(address)}
      className="figures min-h-6 whitespace-nowrap rounded-1 hover:text-accent hover:underline"
      onClick={() => onOwner(address)}
    >
      {shortenId(address, 6, 4)}
    </button>
  )
}

function Name({ row: { deployment, health } }: { row: UsageRow }) {
  if (!deployment || !health) return null
  const { id, name, status, operatorStop: stop } = deployment
  const statusText = status === 'running' ? undefined : stop?.status === status ? texts.stopped[stop.status] : texts.status[status]
  return (
    <span className="flex flex-wrap items-center gap-x-2 gap-y-1">
      <HoverPrefetchLink href={`/deployments/${id}`} className="wrap-anywhere rounded-1 font-medium hover:text-accent hover:underline">
        {name}
      </HoverPrefetchLink>
      <span title={stop?.reason}>
        <HealthBadge health={health}>{status === 'paused' && stop?.ownerPaused ? texts.pausedByBoth : statusText}</HealthBadge>
      </span>
    </span>
  )
}

function RowActions({ row, onAction }: { row: UsageRow } & Pick<Props, 'onAction'>) {
  const { deployment, owner, stakePha } = row
  if (!deployment || deployment.status === 'closed') return null
  const button = (action: AdminAction['action']) => (
    <Button
      size="sm"
      variant={action === 'close' ? 'ghost' : 'secondary'}
      aria-label={`${adminTexts.order[action].verb}: ${deployment.name}`}
      onClick={() => onAction({ action, deployment, owner, stakePha })}
    >
      {adminTexts.order[action].verb}
    </Button>
  )
  return (
    <div className="flex gap-1 sm:justify-end">
      {button(deployment.operatorStop ? 'resume' : 'pause')}
      {button('close')}
    </div>
  )
}

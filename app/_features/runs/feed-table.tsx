'use client'
import { cx } from '@/app/_ui/cx'
import { Badge, type Tone } from '@/app/_ui/display/badge'
import { MonoId } from '@/app/_ui/display/mono'
import { type Column, Table } from '@/app/_ui/display/table'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatNumber } from '@/app/_ui/format-number'
import { Card } from '@/app/_ui/layout/card'
import { useIsPhone } from '@/app/_ui/use-media-query'

const texts = {
  title: 'Feeds',
  feed: 'Feed',
  value: 'Value',
  age: 'Updated',
  address: 'Address',
  state: 'State',
  unnamed: 'No description',
}

/** One feed on one chain. */
export interface FeedRow {
  key: string
  description: string
  chainName: string
  address: string
  /** Null if the feed has no value, or it is unknown. */
  value: { amount: string; updatedAtMs?: number } | null
  state: { label: string; tone: Tone }
  /** Explains the state. */
  note?: string | undefined
}

interface Props {
  rows: readonly FeedRow[]
  /** Makes the rows selectable. */
  selection?: { key: string; onChange(key: string): void }
}

const rankOf = ({ state: { tone }, value, note }: FeedRow) => (tone === 'bad' ? 0 : tone === 'warn' ? 2 : 4) + (value && !note ? 1 : 0)

/** Several feeds in a table of limited height. Feeds with a problem, a note or no value come first, so that none is scrolled out of view. */
export function FeedTable({ rows, selection }: Props) {
  const isPhone = useIsPhone()
  const sorted = rows.toSorted((a, b) => rankOf(a) - rankOf(b))
  const chainNames = [...new Set(rows.map(({ chainName }) => chainName))]
  const name = (row: FeedRow) => <Name row={row} selection={selection} showsChain={chainNames.length > 1} />
  const hasAges = rows.some(({ value }) => value?.updatedAtMs !== undefined)
  const columns: Column<FeedRow>[] = [
    { id: 'feed', head: texts.feed, cell: name },
    { id: 'value', head: texts.value, numeric: true, cell: (row) => <Value row={row} /> },
    ...(hasAges ? [{ id: 'age', head: texts.age, numeric: true, cell: (row: FeedRow) => <Age row={row} /> }] : []),
    {
      id: 'address',
      head: <span className="pl-4">{texts.address}</span>,
      className: 'whitespace-nowrap pl-6',
      cell: (row) => <Address row={row} />,
    },
    { id: 'state', head: texts.state, cell: (row) => <State row={row} /> },
  ]
  const stacked: Column<FeedRow> = {
    id: 'feed',
    head: texts.feed,
    cell: (row) => (
      <div className="grid grid-cols-[minmax(0,1fr)_auto] items-center gap-x-3 gap-y-0.5 py-0.5">
        {name(row)}
        <span className="figures wrap-anywhere max-w-48 justify-self-end">
          <Value row={row} />
        </span>
        <span className="flex items-center gap-2 text-2xs text-ink-3">
          <Address row={row} />
          {row.value?.updatedAtMs !== undefined && (
            <span>
              {texts.age} <Age row={row} />
            </span>
          )}
        </span>
        <span className="justify-self-end">
          <State row={row} />
        </span>
      </div>
    ),
  }
  return (
    <Card flush title={texts.title} hint={`${rows.length} on ${chainNames.join(', ')}`} end={<StateCounts rows={sorted} />}>
      {/* The height cuts through a row, which shows that the table scrolls. */}
      <div className="[&>section]:max-h-[25rem] max-sm:[&>section]:max-h-[25.75rem] [&_th]:sticky [&_th]:top-0 [&_th]:z-1 [&_th]:bg-panel">
        <Table
          caption={texts.title}
          columns={isPhone ? [stacked] : columns}
          rows={sorted}
          rowKey={({ key }) => key}
          rowClassName={({ key }) => (key === selection?.key ? 'bg-accent-soft!' : undefined)}
          {...(selection && { onRowClick: ({ key }: FeedRow) => selection.onChange(key) })}
        />
      </div>
    </Card>
  )
}

function StateCounts({ rows }: { rows: readonly FeedRow[] }) {
  const states = [...new Map(rows.map(({ state }) => [state.label, state])).values()]
  return (
    <p className="flex flex-wrap gap-1.5">
      {states.map(({ label, tone }) => (
        <Badge key={label} tone={tone}>
          {label}: {rows.filter(({ state }) => state.label === label).length}
        </Badge>
      ))}
    </p>
  )
}

function Name({ row, selection, showsChain }: { row: FeedRow; selection: Props['selection']; showsChain: boolean }) {
  const { key, description, chainName, note } = row
  const name = (
    <>
      {description || texts.unnamed}
      {showsChain && <span className="font-normal text-ink-3"> {chainName}</span>}
    </>
  )
  const isSelected = key === selection?.key
  return (
    <div className="wrap-anywhere min-w-20">
      {selection ? (
        <button
          type="button"
          aria-pressed={isSelected}
          onClick={() => selection.onChange(key)}
          className={cx('min-h-6 cursor-pointer rounded-1 text-left font-medium hover:underline', isSelected && 'text-accent')}
        >
          {name}
        </button>
      ) : (
        <span className="font-medium">{name}</span>
      )}
      {note && <p className="text-2xs text-ink-2">{note}</p>}
    </div>
  )
}

const Value = ({ row: { value } }: { row: FeedRow }) =>
  value ? <span title={value.amount}>{formatNumber(value.amount)}</span> : <span className="text-ink-3">–</span>

const Age = ({ row: { value } }: { row: FeedRow }) => value?.updatedAtMs !== undefined && <TimeAgo atMs={value.updatedAtMs} />

const Address = ({ row }: { row: FeedRow }) => <MonoId id={row.address} head={6} tail={4} />

const State = ({ row: { state } }: { row: FeedRow }) => <Badge tone={state.tone}>{state.label}</Badge>

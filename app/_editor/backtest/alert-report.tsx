import { type Column, Table } from '@/app/_ui/display/table'
import { formatNumber } from '@/app/_ui/format-number'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { type BacktestEvent, type BacktestResult, formatMoment } from '@/engine/core'
import { backtestTexts as texts } from './texts'
import { TimeChart } from './time-chart'

const MAX_ROWS = 200

const COLUMNS: Column<BacktestEvent>[] = [
  { id: 'time', head: texts.events.time, className: 'figures whitespace-nowrap', cell: ({ timeMs }) => formatMoment(timeMs) },
  { id: 'brick', head: texts.events.brick, className: '[overflow-wrap:anywhere]', cell: ({ node }) => node },
  { id: 'value', head: texts.events.value, numeric: true, cell: ({ value }) => formatNumber(value) },
]

/** Charts the market price, with a marker for each alert. */
export function AlertChart({ result: { history, market, events } }: { result: BacktestResult }) {
  return (
    <SheetSection title={texts.alertsOverMarket}>
      <TimeChart history={history} period={history} market={market} alerts={events} />
    </SheetSection>
  )
}

/** How often and when the workflow would have sent a message. */
export function AlertList({ result: { points, events } }: { result: BacktestResult }) {
  const count = Object.values(points[0]?.counts ?? {}).reduce((sum, one) => sum + one, 0)
  const rows = events.slice(0, MAX_ROWS)
  return (
    <SheetSection title={texts.alerts}>
      <p role="status" className="mb-2 font-medium text-sm">
        {texts.fired(count)}
      </p>
      {count > 0 && (
        <div className="-mx-4">
          <Table caption={texts.alerts} columns={COLUMNS} rows={rows} rowKey={({ timeMs, node }) => `${timeMs} ${node}`} />
        </div>
      )}
      {count > rows.length && <p className="mt-2 text-ink-3 text-xs">{texts.moreEvents(count - rows.length)}</p>}
    </SheetSection>
  )
}

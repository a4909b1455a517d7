'use client'
import { Download } from 'lucide-react'
import { useState } from 'react'
import { routePath, routes, streams } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import type { StatementQuery } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { buttonClass } from '@/app/_ui/controls/button-class'
import { Segmented } from '@/app/_ui/controls/segmented'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { Card } from '@/app/_ui/layout/card'
import type { TabProps } from '../tabs/tab-props'
import { PaymentTable } from './payment-table'
import { PaymentTotals } from './payment-totals'
import { type ChosenPeriod, PeriodPicker } from './period-picker'
import { paymentTexts as texts } from './texts'

const REFRESH_MS = 5000
const PAGE_SIZE = 25
const FILTERS = (['all', 'paid', 'unpaid'] as const).map((value) => ({ value, label: texts.filter[value] }))

/** A deployment’s payments in a period, with their totals and a CSV file of all pages. */
export function PaymentsCard({ deployment: { id }, chains }: TabProps) {
  const [period, setPeriod] = useState<ChosenPeriod>({})
  const [filter, setFilter] = useState<(typeof FILTERS)[number]['value']>('all')
  const selection: StatementQuery = { ...period, ...(filter !== 'all' && { state: filter }) }
  const csvUrl = routePath(streams.downloadStatement.path, { id }, selection)
  return (
    <Card flush>
      <div className="flex flex-wrap items-center gap-2 px-4 py-3">
        <PeriodPicker period={period} onChange={setPeriod} />
        <Segmented label={texts.filter.label} value={filter} onValueChange={setFilter} options={FILTERS} />
        <a href={csvUrl} download className={buttonClass({ className: 'sm:ml-auto' })}>
          <Download size={14} aria-hidden="true" />
          {texts.download}
        </a>
      </div>
      {/* Another selection starts at its first page. */}
      <PaymentPages key={csvUrl} id={id} selection={selection} chains={chains} />
    </Card>
  )
}

/** Shows one page at a time, so that every row shown is kept up to date. */
function PaymentPages({ id, selection, chains }: { id: string; selection: StatementQuery; chains: TabProps['chains'] }) {
  const [cursors, setCursors] = useState<readonly string[]>([])
  const before = cursors.at(-1)
  const input = { params: { id }, query: { ...selection, limit: PAGE_SIZE, before } }
  const query = useQuery(routes.listPayments, input, { refreshMs: REFRESH_MS })
  const next = query.state === 'ready' ? query.data.cursor : null
  return (
    <>
      <QueryView query={query} className="m-4" failed={texts.failed} loading={<SkeletonRows rows={4} />}>
        {(list) => (
          <>
            <PaymentTotals list={list} chains={chains} />
            {list.payments.length > 0 ? (
              <PaymentTable list={list} chains={chains} />
            ) : (
              <p className="border-line border-t px-4 py-6 text-ink-3 text-xs">{texts.none}</p>
            )}
          </>
        )}
      </QueryView>
      {(before !== undefined || next !== null) && (
        <div className="flex justify-center gap-2 border-line border-t p-2">
          <Button size="sm" disabled={before === undefined} onClick={() => setCursors(cursors.slice(0, -1))}>
            {texts.newer}
          </Button>
          <Button size="sm" disabled={next === null} onClick={() => next && setCursors([...cursors, next])}>
            {texts.older}
          </Button>
        </div>
      )}
    </>
  )
}

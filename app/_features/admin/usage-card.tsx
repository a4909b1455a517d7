'use client'
import { useState } from 'react'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import type { Usage, UsageQuery, UsageScope } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Segmented } from '@/app/_ui/controls/segmented'
import { KeyFigures } from '@/app/_ui/display/key-figures'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import type { AdminAction } from './admin-action-dialog'
import { type Figure, figuresOf } from './figures'
import { adminTexts } from './texts'
import type { Sorting } from './usage-sorting'
import { UsageTable } from './usage-table'

const AdminActionDialog = lazyComponent(() => import('./admin-action-dialog').then(({ AdminActionDialog }) => AdminActionDialog), {
  buffersKeys: true,
})

const texts = adminTexts.usage
const PAGE_SIZE = 15
const REFRESH_MS = 15_000

/** A paginated table of resource usage. */
export function UsageCard({ scope, onSearch }: { scope: UsageScope; onSearch: (searchText: string) => void }) {
  const [by, setBy] = useState<UsageQuery['by']>('deployment')
  const [sorting, setSorting] = useState<Sorting>({ sort: 'runs', order: 'desc' })
  const [order, setOrder] = useState<AdminAction>()
  const { query, isLoadingPage, offset, goToOffset } = useUsage({ ...scope, ...sorting, by })
  const chains = useQuery(routes.listChains, {})
  function showOwner(address: string) {
    setBy('deployment')
    onSearch(address)
  }
  return (
    <Card
      flush
      title={texts.title}
      hint={texts.hint}
      end={<Segmented size="sm" label={texts.by} value={by} onValueChange={setBy} options={texts.groups} />}
    >
      <QueryView
        query={query}
        className="m-4"
        failed={texts.failed}
        loading={<SkeletonRows rows={5} />}
        isEmpty={({ total }) => total === 0}
        empty={
          <p className="border-line border-t px-4 py-6 text-ink-3 text-xs">{scope.search || scope.status ? texts.noMatch : texts.none}</p>
        }
      >
        {(usage) => {
          const figures = figuresOf(usage.sums, chains.state === 'ready' ? chains.data.chains : [])
          return (
            <div aria-busy={isLoadingPage} className="aria-busy:cursor-progress">
              <UsageTotals usage={usage} figures={figures} />
              <UsageTable
                rows={usage.rows}
                figures={figures}
                sorting={sorting}
                onSort={setSorting}
                onOwner={showOwner}
                onAction={setOrder}
              />
              {usage.total > PAGE_SIZE && <Pager offset={offset} total={usage.total} onOffsetChange={goToOffset} />}
            </div>
          )
        }}
      </QueryView>
      {order && <AdminActionDialog order={order} onClose={() => setOrder(undefined)} />}
    </Card>
  )
}

/**
 * Loads one page of usage, and returns to the first page when the query changes. The previous page stays on screen while the next loads, so
 * that the focus is not lost.
 */
function useUsage(usageQuery: Omit<UsageQuery, 'limit' | 'offset'>) {
  const queryKey = JSON.stringify(usageQuery)
  const [pagination, setPagination] = useState({ queryKey, offset: 0 })
  if (pagination.queryKey !== queryKey) setPagination({ queryKey, offset: 0 })
  const { offset } = pagination
  const query = useQuery(routes.getUsage, { query: { ...usageQuery, limit: PAGE_SIZE, offset } }, { refreshMs: REFRESH_MS })
  const [last, setLast] = useState<Extract<typeof query, { state: 'ready' }>>()
  if (query.state === 'ready' && query.data !== last?.data) {
    setLast(query)
    // The list has become shorter.
    if (query.data.rows.length === 0 && offset > 0) setPagination({ queryKey, offset: 0 })
  }
  const isLoadingPage = query.state === 'loading'
  return {
    query: isLoadingPage && last ? last : query,
    isLoadingPage,
    offset,
    goToOffset: (next: number) => setPagination({ queryKey, offset: next }),
  }
}

function UsageTotals({ usage: { sums, isCounted }, figures }: { usage: Usage; figures: readonly Figure[] }) {
  const running = { id: 'running', name: texts.running, value: texts.of(sums.running, sums.deployments) }
  return (
    <div className="border-line border-y px-4 py-3">
      <KeyFigures facts={[running, ...figures.map(({ id, name, show }) => ({ id, name, value: show(sums) }))]} />
      {!isCounted && (
        <p role="status" className="mt-2 text-warn text-xs">
          {texts.counting}
        </p>
      )}
    </div>
  )
}

function Pager({ offset, total, onOffsetChange }: { offset: number; total: number; onOffsetChange: (offset: number) => void }) {
  return (
    <div className="flex items-center gap-2 border-line border-t px-4 py-2 text-ink-3 text-xs">
      <span aria-live="polite" className="flex-1">
        {texts.page(offset + 1, Math.min(offset + PAGE_SIZE, total), total)}
      </span>
      <Button size="sm" disabled={offset === 0} onClick={() => onOffsetChange(offset - PAGE_SIZE)}>
        {texts.previous}
      </Button>
      <Button size="sm" disabled={offset + PAGE_SIZE >= total} onClick={() => onOffsetChange(offset + PAGE_SIZE)}>
        {texts.next}
      </Button>
    </div>
  )
}

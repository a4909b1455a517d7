import { ArrowDown, ArrowUp } from 'lucide-react'
import type { UsageQuery, UsageRow } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Select } from '@/app/_ui/controls/select'
import type { Column } from '@/app/_ui/display/table'
import type { Figure } from './figures'
import { adminTexts } from './texts'

const texts = adminTexts.usage

/** How a list is sorted. */
export type Sorting = Pick<UsageQuery, 'sort' | 'chain' | 'order'>

type SortKey = Omit<Figure, 'show'>
type OnSort = (sorting: Sorting) => void

const ORDERS = {
  asc: { ariaSort: 'ascending', opposite: 'desc', Arrow: ArrowUp },
  desc: { ariaSort: 'descending', opposite: 'asc', Arrow: ArrowDown },
} as const

const isSortedBy = (sorting: Sorting, { sort, chain }: SortKey) => sorting.sort === sort && sorting.chain === chain

const initialSorting = ({ sort, chain }: SortKey): Sorting => ({ sort, chain, order: sort === 'name' ? 'asc' : 'desc' })

const reversed = (sorting: Sorting): Sorting => ({ ...sorting, order: ORDERS[sorting.order].opposite })

/** Returns a column header that sorts by `key`, or reverses the order if the list is already sorted by it. */
export function sortableColumn(key: SortKey, sorting: Sorting, onSort: OnSort): Omit<Column<UsageRow>, 'cell'> {
  const activeOrder = isSortedBy(sorting, key) ? ORDERS[sorting.order] : undefined
  return {
    id: key.id,
    sort: activeOrder?.ariaSort ?? 'none',
    head: (
      <button
        type="button"
        className="inline-flex min-h-6 items-center gap-1 rounded-1 hover:text-ink"
        onClick={() => onSort(activeOrder ? reversed(sorting) : initialSorting(key))}
      >
        {key.name}
        {activeOrder && <activeOrder.Arrow size={12} aria-hidden="true" className="text-ink" />}
      </button>
    ),
  }
}

/** Sorts the list on a phone, where the figures have no column headers. */
export function SortControls({ keys, sorting, onSort }: { keys: readonly SortKey[]; sorting: Sorting; onSort: OnSort }) {
  const { Arrow } = ORDERS[sorting.order]
  function choose(id: string) {
    const key = keys.find((candidate) => candidate.id === id)
    if (key) onSort(initialSorting(key))
  }
  return (
    <div className="flex items-center gap-2 px-4 pt-3">
      <span className="shrink-0 text-ink-3 text-xs">{texts.sortBy}</span>
      <Select
        label={texts.sortBy}
        value={keys.find((key) => isSortedBy(sorting, key))?.id}
        onValueChange={choose}
        options={keys.map(({ id, name }) => ({ value: id, label: name }))}
      />
      <Button square className="shrink-0" aria-label={texts.reverse[sorting.order]} onClick={() => onSort(reversed(sorting))}>
        <Arrow size={14} aria-hidden="true" />
      </Button>
    </div>
  )
}

import type { ReactNode } from 'react'
import { cx } from '../cx'

/** One column: its header, whether it is numeric (right-aligned, monospace), and how it renders a row’s cell. */
export interface Column<Row> {
  id: string
  head: ReactNode
  numeric?: boolean
  /** Left out below the small breakpoint. */
  wideOnly?: boolean
  className?: string
  /** The current sort order of a sortable column. */
  sort?: 'ascending' | 'descending' | 'none'
  cell: (row: Row) => ReactNode
}

/** A data table. `caption` is its accessible name, and a wide table scrolls inside its own frame. */
export function Table<Row>({
  caption,
  columns,
  rows,
  rowKey,
  rowClassName,
  onRowClick,
  empty,
}: {
  caption: string
  columns: readonly Column<Row>[]
  rows: readonly Row[]
  rowKey: (row: Row) => string
  rowClassName?: (row: Row) => string | undefined
  /** Called on a click anywhere in a row. The row also needs a button with the same action, for keyboard users. */
  onRowClick?: (row: Row) => void
  /** Shown in place of the rows when there are none. */
  empty?: ReactNode
}) {
  return (
    <section aria-label={caption} className="relative overflow-x-auto">
      <table className="w-full border-collapse text-xs">
        <caption className="sr-only">{caption}</caption>
        {/* A single column’s header would only repeat the title above the table. */}
        <thead className={cx(columns.length === 1 && 'sr-only')}>
          <tr>
            {columns.map((column) => (
              <th
                key={column.id}
                scope="col"
                aria-sort={column.sort}
                className={cx(
                  'h-row whitespace-nowrap px-2 font-medium text-2xs text-ink-3 first:pl-4 last:pr-4',
                  column.numeric ? 'text-right' : 'text-left',
                  column.wideOnly && 'max-sm:hidden',
                )}
              >
                {column.head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr
              key={rowKey(row)}
              onClick={onRowClick && (({ target }) => isRowClick(target) && onRowClick(row))}
              className={cx(
                'border-line border-t transition-colors duration-hover hover:bg-hover',
                onRowClick && 'cursor-pointer',
                rowClassName?.(row),
              )}
            >
              {columns.map((column) => (
                <td
                  key={column.id}
                  className={cx(
                    'h-row px-2 py-1 first:pl-4 last:pr-4',
                    column.numeric && 'figures whitespace-nowrap text-right',
                    column.wideOnly && 'max-sm:hidden',
                    column.className,
                  )}
                >
                  {column.cell(row)}
                </td>
              ))}
            </tr>
          ))}
          {rows.length === 0 && empty !== undefined && (
            <tr className="border-line border-t">
              <td colSpan={columns.length} className="p-6 text-center text-ink-3">
                {empty}
              </td>
            </tr>
          )}
        </tbody>
      </table>
    </section>
  )
}

/** Whether a click was meant for the row, and not for a control in it or to select text. */
const isRowClick = (target: EventTarget): boolean =>
  target instanceof Element && !target.closest('button, a, input, select') && String(getSelection()) === ''

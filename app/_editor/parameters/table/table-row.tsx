'use client'
import { X } from 'lucide-react'
import { type KeyboardEvent, memo, useState } from 'react'
import { cx } from '@/app/_ui/cx'
import type { Json } from '@/engine/core'
import { isList } from './add-rows'
import { cellOf, formatCell } from './cells'
import type { TableColumn, TableColumns } from './table-columns'
import { tableTexts as texts } from './texts'

/** What a row asks of its table. The object keeps its identity, so that an edit renders only the rows that it changes. */
export interface RowActions {
  setCell(at: number, column: TableColumn, text: string): void
  remove(at: number): void
  add(text: string): void
  refuse(message: string): void
  /** Focuses a cell. Below the last row is the field that adds rows. */
  focus(at: number, column: string): void
  activate(at: number): void
}

interface TableRowProps {
  row: Json
  at: number
  columns: TableColumns
  /** Only the active row is in the tab order, so that Tab leaves a long table. The arrow keys reach the others. */
  isActive: boolean
  /** The names of the columns that have an error, separated by spaces. */
  invalid: string
  actions: RowActions
}

/** One row of a custom brick’s table. */
export const TableRow = memo(function TableRow(props: TableRowProps) {
  const { row, at, columns, isActive, actions } = props
  return (
    <tr className="group border-line border-t" onFocus={() => actions.activate(at)}>
      <th scope="row" className="figures text-right font-normal text-2xs text-ink-3">
        {at + 1}
      </th>
      {columns.map((column) => (
        <td key={column.name} className="p-0">
          <Cell {...props} column={column} />
        </td>
      ))}
      <td className="p-0">
        <button
          type="button"
          tabIndex={isActive ? 0 : -1}
          aria-label={texts.remove(formatCell(columns[0], cellOf(row, columns[0])), at + 1)}
          onClick={() => actions.remove(at)}
          className="flex size-6 items-center justify-center rounded-2 text-ink-3 opacity-0 hover:bg-hover hover:text-ink disabled:hidden group-focus-within:opacity-100 group-hover:opacity-100 pointer-coarse:h-11 pointer-coarse:w-full pointer-coarse:opacity-100"
        >
          <X size={12} aria-hidden="true" />
        </button>
      </td>
    </tr>
  )
})

/** A cell stores its text when it is left, so that a half-typed key or duration is not compiled. */
function Cell({ row, at, columns, column, isActive, invalid, actions }: TableRowProps & { column: TableColumn }) {
  const [draft, setDraft] = useState<string>()
  const isKey = column === columns[0]
  function commit() {
    if (draft !== undefined) actions.setCell(at, column, draft)
    setDraft(undefined)
  }
  function handleKeyDown(event: KeyboardEvent) {
    if (event.nativeEvent.isComposing) return
    const { key } = event
    // The editor’s shortcuts that run, save or undo must find the text in the graph.
    if (event.ctrlKey || event.metaKey) return ['Enter', 's', 'z'].includes(key) ? commit() : undefined
    if (key === 'Escape' && draft !== undefined) setDraft(undefined)
    else if (key === 'Enter' || key === 'ArrowDown') actions.focus(at + 1, column.name)
    else if (key === 'ArrowUp' && at > 0) actions.focus(at - 1, column.name)
    else return
    event.preventDefault()
  }
  return (
    <input
      type="text"
      spellCheck={false}
      autoComplete="off"
      tabIndex={isActive ? 0 : -1}
      data-cell={`${at} ${column.name}`}
      aria-label={texts.cell(column.label, at + 1)}
      aria-invalid={invalid.split(' ').includes(column.name) || undefined}
      value={draft ?? formatCell(column, cellOf(row, column))}
      placeholder={formatCell(column, column.shared)}
      onChange={(event) => setDraft(event.target.value)}
      onBlur={commit}
      onKeyDown={handleKeyDown}
      onPaste={(event) => {
        const text = event.clipboardData.getData('text')
        // An input joins pasted lines with spaces, so that a column of durations would be read as their sum.
        if (isKey ? !isList(text) : !/[\n\r\t]/.test(text.trim())) return
        event.preventDefault()
        if (isKey) actions.add(text)
        else actions.refuse(texts.severalCells)
      }}
      className={cx(
        'figures block h-6.5 w-full scroll-mt-7 rounded-2 border border-transparent bg-transparent px-1 text-xs outline-none hover:border-line-strong focus:border-accent aria-invalid:border-bad aria-invalid:bg-bad-soft pointer-coarse:h-11 pointer-coarse:text-touch',
        !isKey && 'text-right font-medium placeholder:font-normal',
      )}
    />
  )
}

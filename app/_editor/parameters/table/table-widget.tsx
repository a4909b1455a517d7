'use client'
import { useLayoutEffect, useMemo, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { Button } from '@/app/_ui/controls/button'
import { TextInput } from '@/app/_ui/controls/text-input'
import { cx } from '@/app/_ui/cx'
import type { Diagnostic, Json } from '@/engine/core'
import { defaultOf } from '../../inspector/schema-fields'
import { WidgetFrame } from '../../inspector/widgets/frame'
import { nameOf, type WidgetProps } from '../../inspector/widgets/widget'
import { messagesOf } from '../fields/parameter-problems'
import { addRows, isList } from './add-rows'
import { cellOf, formatCell, withCell } from './cells'
import { splitProblems } from './row-problems'
import type { TableColumns } from './table-columns'
import { type RowActions, TableRow } from './table-row'
import { tableTexts as texts } from './texts'

/** How many problems of rows are listed. The cells of the others are only marked. */
const MAX_LISTED_PROBLEMS = 3

/** Edits the table of a custom brick: a row for each key, with the values that it overrides. */
export function TableWidget({
  columns: given,
  problems,
  ...props
}: WidgetProps & { columns: TableColumns; problems?: readonly Diagnostic[] | undefined }) {
  const stored = props.value ?? defaultOf(props.field)
  const rows = Array.isArray(stored) ? stored : []
  const [columns, setColumns] = useState(given)
  // The columns are resolved on every render, and a new object would render every row again.
  if (JSON.stringify(columns) !== JSON.stringify(given)) setColumns(given)
  const [key] = columns
  const [active, setActive] = useState(0)
  const [typed, setTyped] = useState('')
  const [notice, setNotice] = useState<{ ok: boolean; message: string }>()
  const frame = useRef<HTMLDivElement>(null)
  const adder = useRef<HTMLInputElement>(null)
  const latest = useRef({ rows, onChange: props.onChange })
  useLayoutEffect(() => {
    latest.current = { rows, onChange: props.onChange }
  })

  const actions = useMemo((): RowActions => {
    const change = (next: Json[]) => flushSync(() => latest.current.onChange(next))
    const focus = (at: number, column: string) => {
      const cell = frame.current?.querySelector<HTMLInputElement>(`[data-cell="${at} ${column}"]`) ?? adder.current
      cell?.focus()
      cell?.select()
    }
    return {
      focus,
      activate: setActive,
      refuse: (message) => setNotice({ ok: false, message }),
      setCell(at, column, text) {
        setNotice(undefined)
        latest.current.onChange(latest.current.rows.map((row, index) => (index === at ? withCell(row, column, text) : row)))
      },
      remove(at) {
        const { rows: before } = latest.current
        setNotice({ ok: true, message: texts.removed(formatCell(columns[0], cellOf(before[at] ?? {}, columns[0]))) })
        change(before.filter((_, index) => index !== at))
        // The next row takes this one’s place and keeps the focus, unless there is none.
        if (at === before.length - 1) focus(at - 1, columns[0].name)
      },
      add(text) {
        const added = addRows(latest.current.rows, columns, text)
        setNotice(added)
        if (!added.ok) return
        setTyped('')
        if (added.rows.length > latest.current.rows.length) change(added.rows)
        frame.current?.scrollTo({ top: frame.current.scrollHeight })
      },
    }
  }, [columns])

  const { ofRows, ofTable } = splitProblems(problems ?? [], rows, columns)
  const errors = ofRows.filter(({ severity }) => severity === 'error')
  const addTyped = () => typed.trim() !== '' && actions.add(typed)
  const title = nameOf(props.field)
  return (
    <WidgetFrame
      group
      props={problems ? { ...props, ...messagesOf(ofTable) } : props}
      hint={texts.rows(rows.length)}
      help={props.field.schema.description ?? texts.help}
    >
      {rows.length > 0 && (
        <div ref={frame} className="relative mb-1.5 max-h-76 overflow-auto rounded-2 border border-line-strong bg-field">
          <table aria-label={title} className={cx('w-full table-fixed border-collapse', columns.length > 4 && 'min-w-88')}>
            <thead className="sticky top-0 bg-panel text-2xs text-ink-2">
              <tr>
                <td className="w-5.5" />
                {columns.map((column) => (
                  <th
                    key={column.name}
                    scope="col"
                    title={column.label}
                    className={cx('h-6 truncate font-normal tracking-tight', column === key ? 'w-[26%] pl-1 text-left' : 'pr-1 text-right')}
                  >
                    {column.label}
                  </th>
                ))}
                <th scope="col" className="w-6 pointer-coarse:w-9">
                  <span className="sr-only">{texts.actions}</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {rows.map((row, at) => (
                <TableRow
                  // biome-ignore lint/suspicious/noArrayIndexKey: a row is its place, because its key may be edited, empty or repeated
                  key={at}
                  row={row}
                  at={at}
                  columns={columns}
                  isActive={at === Math.min(active, rows.length - 1)}
                  invalid={errors.flatMap((one) => (one.at === at ? (one.column ?? key.name) : [])).join(' ')}
                  actions={actions}
                />
              ))}
            </tbody>
          </table>
        </div>
      )}
      <div className="flex gap-1.5">
        <TextInput
          ref={adder}
          aria-label={texts.add(title)}
          placeholder={key.kind === 'pair' ? texts.pairPlaceholder : texts.addPlaceholder}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
          onBlur={addTyped}
          onKeyDown={(event) => {
            if (event.key === 'ArrowUp') actions.focus(rows.length - 1, key.name)
            if (event.key === 'Enter' && !event.nativeEvent.isComposing) addTyped()
            if (event.key === 'ArrowUp' || (event.key === 'Enter' && !event.ctrlKey && !event.metaKey)) event.preventDefault()
          }}
          onPaste={(event) => {
            const text = event.clipboardData.getData('text')
            // A one-line field would drop the line breaks and tabs.
            if (!isList(text)) return
            event.preventDefault()
            actions.add(`${typed}\n${text}`.replace(/^\n/, ''))
          }}
        />
        {/* The field keeps the focus, so that it adds its text once, and the next row can be typed at once. */}
        <Button onMouseDown={(event) => event.preventDefault()} onClick={() => addTyped() === false && adder.current?.focus()}>
          {texts.addButton}
        </Button>
      </div>
      <div role="status" className="wrap-anywhere flex flex-col text-2xs leading-normal *:mt-1">
        {notice && <p className={notice.ok ? 'text-ink-2' : 'text-bad'}>{notice.message}</p>}
        {ofRows.slice(0, MAX_LISTED_PROBLEMS).map(({ at, column, severity, message }) => (
          <button
            key={message}
            type="button"
            onClick={() => actions.focus(at, column ?? key.name)}
            className={cx('min-h-6 rounded-2 text-left hover:underline', severity === 'error' ? 'text-bad' : 'text-warn')}
          >
            {message}
          </button>
        ))}
        {ofRows.length > MAX_LISTED_PROBLEMS && <p className="text-ink-2">{texts.moreProblems(ofRows.length - MAX_LISTED_PROBLEMS)}</p>}
      </div>
    </WidgetFrame>
  )
}

'use client'
import { useMemo, useState } from 'react'
import { cx } from '@/app/_ui/cx'
import type { Json } from '@/bricks/kit'
import type { Location } from '@/bricks/kit/confirmed/source'
import { sourceTexts } from '../texts'
import { Cell, ChangeBadge, MoreButton, RoleSelect } from './cell'
import { childOf, pathIn } from './marks'
import { type Column, isBranch, keysIn, matches, windowOf } from './outline'
import { MORE_SIZE, PAGE_SIZE, type View } from './view'

const texts = sourceTexts.response

/** A list of records as a table, of which only a window is rendered. */
export function RecordTable({
  view,
  location,
  list,
  columns: all,
}: {
  view: View
  location: Location
  list: Json
  columns: readonly Column[]
}) {
  const { source, marks, query, changes, onPickColumn } = view
  const [limit, setLimit] = useState(PAGE_SIZE)
  const [columnLimit, setColumnLimit] = useState(PAGE_SIZE)
  const path = pathIn(source, location)
  const cellAt = (row: string | number, { steps }: Column) => steps.reduce(childOf, childOf(list, row))
  const entries = useMemo(() => {
    const keys = keysIn(list)
    const found = query === '' ? keys : keys.filter((key) => matches(childOf(list, key), query))
    return windowOf(found, limit, (key) => marks.leading.has(`${path}[${key}]`))
  }, [list, query, limit, marks, path])
  const rows = entries.flatMap((entry) => ('key' in entry ? [entry.key] : []))
  const isLeading = ({ steps }: Column) => rows.some((row) => marks.leading.has(pathIn(source, [...location, row, ...steps])))
  const columns = all.filter((column, at) => at < columnLimit || isLeading(column))
  const hasRoles = marks.rowsPath === path && marks.roles.size > 0
  return (
    <table className="w-max border-separate border-spacing-0 whitespace-nowrap">
      <thead className={cx(location.length === 0 && 'sticky top-0 z-canvas')}>
        <tr className="text-left text-ink-2 *:border-line-strong *:border-b *:bg-field *:px-1 *:py-1 *:font-medium">
          <th scope="col" className="sticky left-0 z-canvas">
            <span className="px-1.5">{texts.row}</span>
          </th>
          {columns.map((column) => (
            <th key={column.steps.join('\0')} scope="col">
              {onPickColumn ? (
                <button
                  type="button"
                  data-cell=""
                  tabIndex={-1}
                  aria-label={texts.column(column.name)}
                  className="min-h-6 max-w-64 truncate rounded-1 border border-transparent px-1.5 align-middle hover:border-accent pointer-coarse:min-h-9"
                  onClick={() => onPickColumn(location, Number(rows.find((row) => cellAt(row, column) !== undefined) ?? 0), column.steps)}
                >
                  {column.name}
                </button>
              ) : (
                <span className="inline-block max-w-64 truncate px-1.5 align-middle leading-6">{column.name}</span>
              )}
              <ChangeBadge change={changes?.get(`${path}[*]${pathIn({ tree: null }, column.steps).slice(1)}`)} />
            </th>
          ))}
          {columns.length < all.length && (
            <td>
              <MoreButton label={texts.moreColumns(all.length - columns.length)} onClick={() => setColumnLimit(columnLimit + MORE_SIZE)} />
            </td>
          )}
        </tr>
      </thead>
      <tbody>
        {entries.map((entry, at) => {
          if ('hidden' in entry)
            return (
              // biome-ignore lint/suspicious/noArrayIndexKey: a gap has no identity but its position.
              <tr key={`gap ${at}`}>
                <td colSpan={columns.length + 1} className="border-line border-b px-1">
                  <MoreButton label={texts.showMore(entry.hidden)} onClick={() => setLimit(limit + MORE_SIZE)} />
                </td>
              </tr>
            )
          const row = hasRoles ? marks.roles.get(entry.key) : undefined
          const number = Number(entry.key) + 1
          return (
            <tr
              key={entry.key}
              className={cx('*:border-line *:border-b *:px-1 *:py-0.5', hasRoles && row?.role !== 'include' && 'text-ink-3')}
            >
              <td className="sticky left-0 bg-field">
                <span className="flex items-center">
                  {row ? <RoleSelect view={view} row={row} /> : <span className="figures px-1.5 text-ink-3">{number}</span>}
                  <ChangeBadge change={changes?.get(`${path}[${entry.key}]`)} />
                </span>
              </td>
              {columns.map((column) => {
                const value = cellAt(entry.key, column)
                return (
                  <td key={column.steps.join('\0')}>
                    {value !== undefined && !isBranch(value) && (
                      <Cell
                        view={view}
                        location={[...location, entry.key, ...column.steps]}
                        value={value}
                        name={texts.cell(column.name, number)}
                      />
                    )}
                  </td>
                )
              })}
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}

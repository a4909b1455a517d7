'use client'
import { useMemo } from 'react'
import { TypeGlyph } from '@/app/_graph/marks/type-glyph'
import { formatPortValue } from '../../show/values'
import { dataTexts } from '../../texts/data'
import { useFormEnvironment } from '../form-environment'
import type { ValueLocation } from '../value-location'
import { FieldRows, type Picking } from './field-row'
import { memberType } from './guess-type'
import { previewJson } from './preview-json'
import { tableOf } from './table-of'

/** How values are laid out. */
export type DataLayout = 'schema' | 'table' | 'json'

const JSON_CHARACTERS = 20_000
const TABLE_ROWS = 100

/** One port’s value in the chosen layout. */
export function ValueBlock({
  label,
  valueLocation,
  value,
  type,
  layout,
  picking,
}: {
  /** The port’s label. */
  label: string
  valueLocation: ValueLocation
  value: unknown
  type: string
  layout: DataLayout
  picking: Picking
}) {
  if (layout === 'schema')
    return (
      <ul>
        <FieldRows
          valueLocation={valueLocation}
          value={value}
          type={type}
          picking={picking}
          title={<span className="font-medium">{label}</span>}
        />
      </ul>
    )
  return (
    <div>
      <div className="flex h-6 items-center gap-2 text-xs">
        <TypeGlyph type={type} size={11} />
        <span className="flex-1 truncate font-medium">{label}</span>
        <span className="figures min-w-0 truncate text-2xs text-ink-3">{type}</span>
      </div>
      {layout === 'json' ? (
        <JsonText value={value} />
      ) : (
        <DataTable valueLocation={valueLocation} value={value} type={type} picking={picking} />
      )}
    </div>
  )
}

function JsonText({ value }: { value: unknown }) {
  const { text, cut } = useMemo(() => previewJson(value, JSON_CHARACTERS), [value])
  return (
    <>
      <pre className="figures max-h-80 overflow-auto rounded-2 border border-line bg-field px-2 py-1.5 text-2xs leading-normal">
        <code>{text}</code>
      </pre>
      {cut && <p className="mt-1 text-2xs text-ink-3">{dataTexts.cut(`${(JSON_CHARACTERS / 1000).toFixed(0)}\u00a0kB`)}</p>}
    </>
  )
}

function DataTable({
  valueLocation,
  value,
  type,
  picking,
}: {
  valueLocation: ValueLocation
  value: unknown
  type: string
  picking: Picking
}) {
  const prefix = useFormEnvironment().ss58Prefix
  const { columns, rows, total, records } = useMemo(() => tableOf(value, TABLE_ROWS), [value])
  return (
    <div className="max-h-80 overflow-auto rounded-2 border border-line">
      <table className="w-full border-collapse text-2xs">
        <thead>
          <tr className="sticky top-0 bg-field text-left text-ink-3">
            <th scope="col" className="h-6 px-2 font-normal">
              {Array.isArray(value) ? '#' : 'field'}
            </th>
            {columns.map((column) => (
              <th key={column} scope="col" className="h-6 px-2 font-normal last:text-right">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, cells }) => (
            <tr key={key} className="border-line border-t">
              <th scope="row" className="h-6 max-w-28 truncate px-2 text-left font-normal text-ink-3">
                {key === '' ? valueLocation.port : key}
              </th>
              {cells.map((cell, at) => {
                const column = columns[at] ?? ''
                const path = [...valueLocation.path, ...(key === '' ? [] : [key]), ...(records ? [column] : [])]
                const cellType =
                  key === '' ? type : records ? memberType(memberType(type, key, {}), column, cell) : memberType(type, key, cell)
                const valueActions = typeof cell === 'object' ? undefined : picking.valueActionsAt?.({ ...valueLocation, path })
                return (
                  <td key={column} className="h-6 p-0 last:text-right">
                    <button
                      type="button"
                      title={valueActions ? dataTexts.valueHint : dataTexts.dragHint}
                      onClick={valueActions?.make ?? (() => picking.pick({ ...valueLocation, path }, cell))}
                      className="figures h-6 max-w-36 truncate rounded-2 px-2 hover:bg-hover pointer-coarse:h-11"
                    >
                      {cell === undefined
                        ? '—'
                        : formatPortValue(typeof cell === 'string' ? cell.slice(0, 200) : cell, cellType, {
                            prefix,
                            name: String(path.at(-1) ?? valueLocation.port),
                          })}
                    </button>
                  </td>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
      {total > rows.length && <p className="px-2 py-1 text-2xs text-ink-3">{dataTexts.rows(rows.length, total)}</p>}
    </div>
  )
}

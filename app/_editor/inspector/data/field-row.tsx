'use client'
import { ChevronRight } from 'lucide-react'
import { type DragEvent, type ReactNode, useState } from 'react'
import { TypeGlyph } from '@/app/_graph/marks/type-glyph'
import { pathText } from '@/bricks/kit'
import { cx } from '../../../_ui/cx'
import { ss58Of } from '../../show/accounts'
import { formatPortValue } from '../../show/values'
import { dataTexts } from '../../texts/data'
import { useFormEnvironment } from '../form-environment'
import { VALUE_LOCATION_MIME, type ValueLocation } from '../value-location'
import { memberType } from './guess-type'

/** The click handler of the rows, and the row that was clicked last. */
export interface Picking {
  picked: ValueLocation | undefined
  pick: (valueLocation: ValueLocation, value: unknown) => void
  /** Returns what makes a field a value on the canvas, if that is possible. It replaces `pick` for a row without children. */
  valueActionsAt?: (valueLocation: ValueLocation) => { make: () => void; startDrag: () => void; endDrag: () => void } | undefined
  /** Whether a port’s row starts collapsed. */
  isCollapsed?: boolean
}

const PAGE_SIZE = 50
const MAX_OPEN_DEPTH = 4
const MAX_OPEN_SIZE = 20

/** Shows a value as rows of names and values. Objects and lists expand. A row can be clicked or dragged to insert it into a field. */
export function FieldRows({
  valueLocation,
  value,
  type,
  picking,
  title,
}: {
  valueLocation: ValueLocation
  value: unknown
  type: string
  picking: Picking
  title: ReactNode
}) {
  return <Row valueLocation={valueLocation} value={value} type={type} depth={0} picking={picking} label={title} />
}

/** Shows the fields of a document, without a row for the document itself. */
export function FieldList({ valueLocation, value, picking }: { valueLocation: ValueLocation; value: unknown; picking: Picking }) {
  if (typeof value === 'object' && value !== null)
    return (
      <Children valueLocation={valueLocation} value={value} type="json" size={Object.keys(value).length} depth={-1} picking={picking} />
    )
  return (
    <ul>
      <Row
        valueLocation={valueLocation}
        value={value}
        type={memberType('json', '', value)}
        depth={0}
        picking={picking}
        label={dataTexts.valueWord}
      />
    </ul>
  )
}

function Row({
  valueLocation,
  value,
  type,
  depth,
  picking,
  label,
}: {
  valueLocation: ValueLocation
  value: unknown
  type: string
  depth: number
  picking: Picking
  label: ReactNode
}) {
  const size = typeof value === 'object' && value !== null ? Object.keys(value).length : 0
  const isPort = valueLocation.path.length === 0
  const [open, setOpen] = useState(isPort ? !picking.isCollapsed : startsOpen(valueLocation, size))
  const isLeaf = typeof value !== 'object' || value === null
  const valueActions = isLeaf ? picking.valueActionsAt?.(valueLocation) : undefined
  const prefix = useFormEnvironment().ss58Prefix
  const { picked } = picking
  const isPicked =
    picked?.port === valueLocation.port && picked.side === valueLocation.side && pathText(picked.path) === pathText(valueLocation.path)
  return (
    <li>
      <div
        className={cx('flex h-6 items-center rounded-2 text-xs pointer-coarse:h-11', isPicked ? 'bg-accent-soft' : 'hover:bg-hover')}
        style={{ paddingLeft: `${depth * 0.75}rem` }}
      >
        {size > 0 ? (
          <button
            type="button"
            aria-expanded={open}
            aria-label={(open ? dataTexts.fold : dataTexts.unfold)(nameOf(valueLocation))}
            onClick={() => setOpen(!open)}
            className="flex size-control-sm shrink-0 items-center justify-center rounded-2 text-ink-3"
          >
            <ChevronRight size={12} aria-hidden="true" className={cx('transition-transform duration-hover', open && 'rotate-90')} />
          </button>
        ) : (
          <span className="w-6 shrink-0" />
        )}
        <button
          type="button"
          draggable
          aria-pressed={isPicked}
          title={valueActions ? dataTexts.valueHint : dataTexts.dragHint}
          onDragStart={(event) => {
            setDragData(event, valueLocation)
            valueActions?.startDrag()
          }}
          onDragEnd={valueActions?.endDrag}
          onClick={() => {
            if (valueActions) return valueActions.make()
            // A click expands a collapsed row. It collapses an expanded row only if that row is already selected.
            if (size > 0) setOpen(!open || !isPicked)
            picking.pick(valueLocation, value)
          }}
          className="flex h-full min-w-0 flex-1 items-center gap-2 rounded-2 pr-1 text-left"
        >
          <TypeGlyph type={type} size={11} />
          <span className="max-w-3/5 shrink-0 truncate">{label}</span>
          <span
            title={ss58Of(value, type, prefix) ?? (typeof value === 'string' ? value.slice(0, 400) : undefined)}
            className={cx('figures ml-auto min-w-0 truncate pl-3', size > 0 ? 'text-2xs text-ink-3' : 'max-w-40 text-ink-2')}
          >
            {isPort && size > 0
              ? type
              : formatPortValue(shorten(value), type, { prefix, name: String(valueLocation.path.at(-1) ?? valueLocation.port) })}
          </span>
        </button>
      </div>
      {open && size > 0 && typeof value === 'object' && value !== null && (
        <Children valueLocation={valueLocation} value={value} type={type} size={size} depth={depth} picking={picking} />
      )}
    </li>
  )
}

function Children({
  valueLocation,
  value,
  type,
  size,
  depth,
  picking,
}: {
  valueLocation: ValueLocation
  value: object
  type: string
  size: number
  depth: number
  picking: Picking
}) {
  const [limit, setLimit] = useState(PAGE_SIZE)
  const keys: readonly (string | number)[] = Array.isArray(value)
    ? Array.from({ length: Math.min(limit, size) }, (_, at) => at)
    : Object.keys(value).slice(0, limit)
  return (
    <ul>
      {keys.map((key) => {
        const item: unknown = Reflect.get(value, key)
        return (
          <Row
            key={key}
            valueLocation={{ ...valueLocation, path: [...valueLocation.path, key] }}
            value={item}
            type={memberType(type, key, item)}
            depth={depth + 1}
            picking={picking}
            label={String(key)}
          />
        )
      })}
      {size > limit && (
        <li>
          <button
            type="button"
            className="h-6 rounded-2 px-2 text-2xs text-accent hover:bg-hover pointer-coarse:h-11"
            style={{ marginLeft: `${(depth + 1) * 0.75}rem` }}
            onClick={() => setLimit(limit + 4 * PAGE_SIZE)}
          >
            {dataTexts.showMore(Math.min(4 * PAGE_SIZE, size - limit))}
          </button>
        </li>
      )}
    </ul>
  )
}

/** Small branches near the top are open, but of a list’s items only the first. */
function startsOpen({ path }: ValueLocation, size: number): boolean {
  const isLaterItem = path.some((key) => typeof key === 'number' && key > 0)
  return path.length <= MAX_OPEN_DEPTH && size <= MAX_OPEN_SIZE && !isLaterItem
}

/** Returns a value’s display name: its port and path, joined by dots. */
export const nameOf = ({ port, path }: ValueLocation): string => [port, ...path].join('.')

const shorten = (value: unknown): unknown => (typeof value === 'string' && value.length > 200 ? `${value.slice(0, 200)}…` : value)

function setDragData(event: DragEvent, valueLocation: ValueLocation) {
  event.dataTransfer.setData(VALUE_LOCATION_MIME, JSON.stringify(valueLocation))
  event.dataTransfer.setData('text/plain', pathText(valueLocation.path))
  event.dataTransfer.effectAllowed = 'copy'
}

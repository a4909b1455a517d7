'use client'
import { ChevronRight } from 'lucide-react'
import { useMemo, useState } from 'react'
import { cx } from '@/app/_ui/cx'
import type { Json } from '@/bricks/kit'
import { formatPath } from '@/bricks/kit/confirmed/path'
import type { Location } from '@/bricks/kit/confirmed/source'
import { sourceTexts } from '../texts'
import { Cell, ChangeBadge, MoreButton, RoleSelect } from './cell'
import { childOf, pathIn } from './marks'
import { columnsIn, countUpTo, isBranch, keysIn, matches, windowOf } from './outline'
import { RecordTable } from './record-table'
import { MORE_SIZE, PAGE_SIZE, type View } from './view'

const texts = sourceTexts.response
/** A branch with at most this many values is open at first. */
const SMALL_BRANCH = 40

interface NodeProps {
  view: View
  location: Location
  value: Json
}

/** The content of a value: a table for a list of records, and otherwise its fields. */
export function Tree({ view, location, value }: NodeProps) {
  const columns = useMemo(() => columnsIn(value, view.source.describe ? 1 : 2), [value, view.source])
  if (columns) return <RecordTable view={view} location={location} list={value} columns={columns} />
  return isBranch(value) ? (
    <Fields view={view} location={location} value={value} />
  ) : (
    <Cell view={view} location={location} value={value} name={texts.root} />
  )
}

function Fields({ view, location, value }: NodeProps) {
  const { source, marks, query } = view
  const [limit, setLimit] = useState(PAGE_SIZE)
  const path = pathIn(source, location)
  const entries = useMemo(() => {
    const keys = keysIn(value)
    const found = query === '' ? keys : keys.filter((key) => matches(childOf(value, key), query, key))
    return windowOf(found, limit, (key) => marks.leading.has(path + formatPath([key]).slice(1)))
  }, [value, query, limit, marks, path])
  if (entries.length === 0 && query !== '') return <p className="px-1.5 py-1 text-ink-3">{texts.noMatch}</p>
  return (
    <ul>
      {entries.map((entry, at) =>
        'hidden' in entry ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: a gap has no identity but its position.
          <li key={`gap ${at}`} className="pl-3.5">
            <MoreButton label={texts.showMore(entry.hidden)} onClick={() => setLimit(limit + MORE_SIZE)} />
          </li>
        ) : (
          <FieldNode
            key={`key ${entry.key}`}
            view={view}
            location={[...location, entry.key]}
            value={childOf(value, entry.key) ?? null}
            isRow={marks.rowsPath === path}
            isOnly={entries.length <= 3}
          />
        ),
      )}
    </ul>
  )
}

function FieldNode({ view, location, value, isRow, isOnly }: NodeProps & { isRow: boolean; isOnly: boolean }) {
  const [chosen, setOpen] = useState<boolean>()
  const key = location.at(-1) ?? ''
  const name = String(key).slice(0, 120)
  const row = isRow ? view.marks.roles.get(key) : undefined
  const role = row && <RoleSelect view={view} row={row} />
  if (!isBranch(value))
    return (
      <li className="flex items-center gap-1 py-px pl-5">
        {role}
        <span className="mr-1 max-w-64 shrink-0 truncate text-ink-2">{name}</span>
        <Cell view={view} location={location} value={value} name={name} />
      </li>
    )
  const path = pathIn(view.source, location)
  const isSmall = countUpTo(value, SMALL_BRANCH) <= SMALL_BRANCH
  const isOpen = chosen ?? (isSmall || view.marks.leading.has(path) || (isOnly && (view.query !== '' || location.length <= 3)))
  const nameMatches = view.query !== '' && name.toLowerCase().includes(view.query)
  return (
    <li>
      <div className="flex items-center gap-1 py-px">
        <button
          type="button"
          data-cell=""
          tabIndex={-1}
          aria-expanded={isOpen}
          className="flex min-h-6 items-center gap-1 whitespace-nowrap rounded-1 pr-1.5 pl-1 hover:bg-hover pointer-coarse:min-h-9"
          onClick={() => setOpen(!isOpen)}
        >
          <ChevronRight size={12} aria-hidden="true" className={cx('text-ink-3', isOpen && 'rotate-90')} />
          <span className="text-ink-2">{name}</span>{' '}
          <span className="text-2xs text-ink-3">
            {Array.isArray(value) ? texts.items(value.length) : texts.fields(keysIn(value).length)}
          </span>
        </button>
        {role}
        <ChangeBadge change={view.changes?.get(path)} />
      </div>
      {isOpen && (
        <div className="ml-2.5 border-line border-l pl-1.5">
          <Tree view={nameMatches || isSmall ? { ...view, query: '' } : view} location={location} value={value} />
        </div>
      )}
    </li>
  )
}

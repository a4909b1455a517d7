'use client'
import { Select } from '@/app/_ui/controls/select'
import { cx } from '@/app/_ui/cx'
import { Badge } from '@/app/_ui/display/badge'
import type { Json } from '@/bricks/kit'
import { type Location, textOf } from '@/bricks/kit/confirmed/source'
import { sourceTexts } from '../texts'
import { type Mark, pathIn, type RowRole } from './marks'
import type { Change, View } from './view'

const texts = sourceTexts.response
const MAX_CHARS = 120

const MARK_CLASSES: Record<Mark, string> = {
  value: 'border-accent bg-accent-soft font-strong',
  second: 'border-accent bg-accent-soft font-strong',
  time: 'border-type-time bg-raised',
  when: 'border-warn bg-warn-soft',
  total: 'border-ok bg-ok-soft',
  where: 'border-line-field border-dashed',
  check: 'border-line-field border-dashed',
}

/** A single value of a response, with what it is used for. Its text is never interpreted. */
export function Cell({ view, location, value, name }: { view: View; location: Location; value: Json; name: string }) {
  const path = pathIn(view.source, location)
  const mark = view.marks.fields.get(path)
  const whole = value === null ? 'null' : (textOf(value) ?? '')
  const text = whole.length > MAX_CHARS ? `${whole.slice(0, MAX_CHARS)}…` : whole || texts.empty
  const className = cx(
    'inline-flex min-h-6 max-w-full scroll-m-12 items-center gap-2 rounded-1 border px-1.5 text-left pointer-coarse:min-h-9',
    mark ? MARK_CLASSES[mark] : 'border-transparent',
  )
  const content = (
    <>
      <span className={cx('figures min-w-0 max-w-80 truncate', (value === null || whole === '') && 'text-ink-2 italic')}>{text}</span>
      {mark && <span className="shrink-0 font-medium text-2xs text-ink-2">{texts.marks[mark]}</span>}
    </>
  )
  const { onPick } = view
  return (
    <>
      {onPick ? (
        <button
          type="button"
          data-cell={mark ?? ''}
          tabIndex={-1}
          aria-label={`${name}: ${text}`}
          aria-description={mark && texts.marks[mark]}
          aria-pressed={mark === 'value' || mark === 'second'}
          title={path}
          className={cx(className, 'hover:border-accent')}
          onClick={() => onPick(location.at(-1) === '#text' ? location.slice(0, -1) : location)}
        >
          {content}
        </button>
      ) : (
        <span data-mark={mark} className={className}>
          {content}
        </span>
      )}
      <ChangeBadge change={view.changes?.get(path)} />
    </>
  )
}

/** Marks a place that differs from the other response. */
export function ChangeBadge({ change }: { change: Change | undefined }) {
  if (!change) return null
  return (
    <span data-change={change} className="ml-1.5 inline-flex shrink-0 scroll-m-12 align-middle">
      <Badge tone={change === 'new' ? 'warn' : 'bad'} icon={null}>
        {texts.changes[change]}
      </Badge>
    </span>
  )
}

const ROLES = ['include', 'leave-out', 'total'] as const

/** Chooses whether a row counts, is left out, or is the total of the others. */
export function RoleSelect({ view: { onRole }, row }: { view: View; row: RowRole }) {
  if (!onRole || row.label === '') return <span className="px-1.5 text-ink-2">{texts.roles[row.role]}</span>
  return (
    <Select
      size="sm"
      className="!w-24 shrink-0"
      label={texts.roleOf(row.label)}
      placeholder={texts.roles.blank}
      value={row.role === 'blank' ? undefined : row.role}
      options={ROLES.map((value) => ({ value, label: texts.roles[value] }))}
      onValueChange={(role) => onRole(row, role)}
    />
  )
}

/** Renders more rows, fields or columns. */
export function MoreButton({ label, onClick }: { label: string; onClick: () => void }) {
  return (
    <button
      type="button"
      data-cell=""
      tabIndex={-1}
      className="min-h-6 whitespace-nowrap rounded-1 px-1.5 font-medium text-accent hover:underline pointer-coarse:min-h-9"
      onClick={onClick}
    >
      {label}
    </button>
  )
}

import { ChevronDown } from 'lucide-react'
import { cx } from '@/app/_ui/cx'
import type { Chip } from '@/engine/core'
import { draftTexts as texts } from './texts'

/** The draft’s decided settings, as chips. One that the user did not state has a dashed border, and names its origin. */
export function DraftSettings({
  label: listLabel = texts.chips,
  chips,
  open,
  onOpen,
}: {
  label?: string
  chips: readonly Chip[]
  open: string | undefined
  onOpen: (id: string | undefined) => void
}) {
  if (chips.length === 0) return null
  return (
    <ul aria-label={listLabel} className="flex flex-wrap gap-1.5">
      {chips.map(({ id, label, by, text, choices, typed, problem }) => {
        const fixed = choices.length === 0 && !typed
        return (
          <li key={id} className="max-w-full">
            <button
              type="button"
              title={text}
              disabled={fixed}
              aria-expanded={id === open}
              onClick={() => onOpen(id === open ? undefined : id)}
              className={cx(
                'flex h-6.5 max-w-full items-center gap-1.5 rounded-2 border px-2 text-xs transition-colors duration-hover enabled:hover:bg-press aria-expanded:border-accent pointer-coarse:h-9',
                problem !== undefined ? 'border-bad' : texts.by[by] ? 'border-line-field border-dashed' : 'border-line bg-hover',
              )}
            >
              <span className="truncate font-medium">{label}</span>{' '}
              {texts.by[by] && <span className={cx('shrink-0 text-2xs', by === 'model' ? 'text-warn' : 'text-ink-2')}>{texts.by[by]}</span>}
              {!fixed && <ChevronDown size={12} aria-hidden="true" className="shrink-0 text-ink-3" />}
            </button>
          </li>
        )
      })}
    </ul>
  )
}

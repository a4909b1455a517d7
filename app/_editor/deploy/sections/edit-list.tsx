import { Minus, PencilLine, Plus } from 'lucide-react'
import { type NamedChains, withChainNames } from '@/app/_format/chain-names'
import { cx } from '@/app/_ui/cx'
import { SettingValues } from '../../versions/compare/setting-values'
import type { Change } from '../../versions/diff/diff-words'

const ICONS = { added: Plus, removed: Minus, changed: PencilLine, moved: PencilLine } as const

interface EditListProps {
  label: string
  edits: readonly Change[]
  /** Without it, values are shown exactly as they are signed. */
  chains?: NamedChains
  className?: string
}

/** Changes in words, each with its values before and after. */
export function EditList({ label, edits, chains, className }: EditListProps) {
  const show = (value: Change['settings'][number]['before']) =>
    chains && typeof value === 'string' ? withChainNames(value, chains) : value
  return (
    <ul aria-label={label} className={cx('rounded-3 border border-line-strong text-xs', className)}>
      {edits.map(({ key, sign, text, settings }) => {
        const Icon = ICONS[sign]
        return (
          <li key={key} className="grid grid-cols-[1rem_minmax(0,1fr)] gap-x-2 border-line px-2.5 py-1.5 not-first:border-t">
            <Icon size={13} aria-hidden="true" className="mt-0.5 text-ink-3" />
            <div className="flex flex-col gap-1.5 [overflow-wrap:anywhere]">
              {text}
              {settings.map(({ path, before, after }) => (
                <SettingValues key={JSON.stringify(path)} change={{ path, before: show(before), after: show(after) }} />
              ))}
            </div>
          </li>
        )
      })}
    </ul>
  )
}

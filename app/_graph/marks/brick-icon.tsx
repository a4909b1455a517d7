import { Puzzle } from 'lucide-react'
import { ICONS } from './icons.gen'

/** Shows an icon by its kebab-case name in Lucide. A name that `scripts/generate/icons.mjs` did not bundle shows a puzzle piece. */
export function BrickIcon({ name, size = 15, className }: { name: string | undefined; size?: number; className?: string }) {
  const Icon = (name === undefined ? undefined : ICONS[name]) ?? Puzzle
  return <Icon size={size} strokeWidth={1.6} aria-hidden="true" {...(className === undefined ? {} : { className })} />
}

/** Whether the set has an icon of this name; bricks are tested against it. */
export function hasBrickIcon(name: string): boolean {
  return Object.hasOwn(ICONS, name)
}

/** A brick’s icon on a neutral tile. */
export function BrickTile({ name, dashed = false }: { name: string | undefined; dashed?: boolean }) {
  return (
    <span
      className={
        dashed
          ? 'flex size-6.5 shrink-0 items-center justify-center rounded-2 border border-line-field border-dashed text-ink-3'
          : 'flex size-6.5 shrink-0 items-center justify-center rounded-2 bg-hover text-ink-2'
      }
    >
      <BrickIcon name={name} />
    </span>
  )
}

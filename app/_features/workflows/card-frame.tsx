'use client'
import type { KeyboardEvent, ReactNode, Ref } from 'react'
import { gridNeighbour } from './grid-neighbour'

/** The border and states of a card that one link covers. */
export const CARD_CLASS =
  'relative flex min-w-0 flex-col rounded-3 border border-line bg-raised transition-shadow duration-hover focus-within:border-accent-line hover:border-accent-line hover:shadow-selected'

/** The columns of a gallery. Compact cards come in fours, so they skip the layout with three columns. */
export const gridClass = (compact: boolean): string =>
  compact ? 'grid gap-2 sm:grid-cols-2 lg:grid-cols-4' : 'grid gap-4 sm:grid-cols-2 lg:grid-cols-3 xl:grid-cols-4'

/** A workflow’s card: a graph on a dotted background, then a title, a sentence, its tags and a line of facts. */
export function CardFrame({
  ref,
  preview,
  title,
  corner,
  text,
  tags = [],
  live,
  foot,
}: {
  ref?: Ref<HTMLLIElement>
  preview: ReactNode
  /** Holds the one link that covers the card. */
  title: ReactNode
  corner?: ReactNode
  text: ReactNode
  tags?: readonly string[]
  /** The live status. */
  live?: ReactNode
  foot: ReactNode
}) {
  return (
    <li ref={ref} className={`${CARD_CLASS} overflow-hidden`}>
      <div className="dotted flex h-24 items-center justify-center border-line border-b p-3 sm:h-34">{preview}</div>
      <div className="flex flex-1 flex-col gap-1 p-4 pt-3">
        <div className="flex items-start justify-between gap-2">
          <h2 className="min-w-0 break-words font-strong text-sm">{title}</h2>
          {corner}
        </div>
        <p className="break-words text-ink-2 text-xs sm:min-h-9">{text}</p>
        {tags.length > 0 && <p className="break-words text-ink-3 text-xs">{tags.join(' · ')}</p>}
        {live}
        <div className="mt-auto flex min-h-control-sm flex-wrap items-center gap-x-3 gap-y-1 pt-2 text-ink-3 text-xs">{foot}</div>
      </div>
    </li>
  )
}

/** The grid of a gallery: four columns, or one on a phone. Arrow keys move the focus between the cards of all grids on the page. */
export function CardGrid({ label, compact = false, children }: { label: string; compact?: boolean; children: ReactNode }) {
  return (
    <ul aria-label={label} className={gridClass(compact)} onKeyDown={handleArrowKeys}>
      {children}
    </ul>
  )
}

function handleArrowKeys(event: KeyboardEvent<HTMLUListElement>): void {
  if (event.metaKey || event.ctrlKey || event.altKey) return
  const covers = [...document.querySelectorAll<HTMLElement>('[data-cover]')]
  const at = covers.indexOf(event.target as HTMLElement)
  if (at < 0) return
  const rects = covers.map((cover) => (cover.closest('li') ?? cover).getBoundingClientRect())
  const next = gridNeighbour(rects, at, event.key)
  if (next === at) return
  event.preventDefault()
  covers[next]?.focus()
}

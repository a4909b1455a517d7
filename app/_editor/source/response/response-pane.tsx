'use client'
import { Search } from 'lucide-react'
import { type KeyboardEvent, type ReactNode, useDeferredValue, useEffect, useId, useMemo, useRef, useState } from 'react'
import { TextInput } from '@/app/_ui/controls/text-input'
import { sourceTexts } from '../texts'
import { countUpTo } from './outline'
import { Tree } from './tree'
import type { View } from './view'

const texts = sourceTexts.response
const SEARCHABLE_FROM = 100
const MAX_RAW_CHARS = 4000

/** A response in a scrolling pane. It is one tab stop, in which the arrow keys move. Without a `view`, it shows the start of `text`. */
export function ResponsePane({ title, text, view }: { title: string; text: string; view: Omit<View, 'query'> | undefined }) {
  const [search, setSearch] = useState('')
  const query = useDeferredValue(search.trim().toLowerCase())
  const pane = useRef<HTMLElement>(null)
  const hintId = useId()
  const tree = view?.source.tree
  const isLarge = useMemo(() => countUpTo(tree, SEARCHABLE_FROM) > SEARCHABLE_FROM, [tree])
  const hasMarks = (view?.marks.fields.size ?? 0) > 0
  // biome-ignore lint/correctness/useExhaustiveDependencies: the pane scrolls when a response’s marks are known, and after a search.
  useEffect(() => revealMark(pane.current), [tree, hasMarks, query])
  return (
    <PaneFrame
      title={title}
      tools={
        isLarge && (
          <TextInput
            type="search"
            aria-label={texts.search}
            placeholder={texts.search}
            icon={<Search size={13} aria-hidden="true" />}
            className="!w-48"
            value={search}
            onChange={(event) => setSearch(event.target.value)}
          />
        )
      }
    >
      <section
        ref={pane}
        aria-label={title}
        aria-describedby={view?.onPick && hintId}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the pane scrolls, and is the keyboard’s way to its values.
        tabIndex={0}
        onKeyDown={moveFocus}
        className="relative min-h-0 flex-1 overflow-auto rounded-b-3 px-1.5 text-xs max-lg:max-h-[45dvh] max-lg:flex-none"
      >
        <div className="w-max min-w-full py-1.5">
          {view ? (
            <Tree view={{ ...view, query: isLarge ? query : '' }} location={[]} value={view.source.tree} />
          ) : (
            <pre className="figures p-1.5">{text.slice(0, MAX_RAW_CHARS)}</pre>
          )}
        </div>
      </section>
      <p id={hintId} hidden>
        {texts.keys}
      </p>
    </PaneFrame>
  )
}

/** The frame and heading of a pane. */
export function PaneFrame({ title, tools, children }: { title: string; tools?: ReactNode; children: ReactNode }) {
  return (
    <div className="flex min-h-0 min-w-0 flex-1 basis-0 flex-col rounded-3 border border-line bg-field max-lg:flex-none">
      <div className="flex min-h-10 shrink-0 items-center justify-between gap-2 border-line border-b py-1 pr-1 pl-3">
        <h3 className="font-medium text-ink-2 text-xs">{title}</h3>
        {tools}
      </div>
      {children}
    </div>
  )
}

/** Scrolls the pane, but not the dialog around it, to the first difference or else to the value. */
function revealMark(pane: HTMLElement | null): void {
  const target = pane?.querySelector('[data-change]') ?? pane?.querySelector('[data-cell=value], [data-mark=value]')
  if (!pane || !target) return
  const [inner, outer] = [target.getBoundingClientRect(), pane.getBoundingClientRect()]
  if (inner.bottom > outer.bottom) pane.scrollTop += inner.top - outer.top - outer.height / 2
  if (inner.right > outer.right) pane.scrollLeft += inner.right - outer.right + 12
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key]
  const cells = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-cell]')]
  const at = event.target instanceof HTMLElement ? cells.indexOf(event.target) : -1
  if (!step || cells.length === 0 || (at < 0 && event.target !== event.currentTarget)) return
  event.preventDefault()
  const current = cells[at]
  if (!current) {
    const start = cells.find((cell) => cell.dataset.cell === 'value') ?? cells[0]
    start?.focus()
    return
  }
  const onward = step > 0 ? cells.slice(at + 1) : cells.slice(0, at).reverse()
  const own = event.key === 'ArrowDown' || event.key === 'ArrowUp' ? current.closest<HTMLTableCellElement>('td, th') : null
  const isInColumn = (cell: HTMLElement) => {
    const other = cell.closest<HTMLTableCellElement>('td, th')
    return (
      !own || other?.closest('table') !== own.closest('table') || other.colSpan > 1 || own.colSpan > 1 || other.cellIndex === own.cellIndex
    )
  }
  onward.find(isInColumn)?.focus()
}

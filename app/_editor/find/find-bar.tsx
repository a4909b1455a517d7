'use client'
import { ChevronDown, ChevronUp, Search, SquareDashedMousePointer, X } from 'lucide-react'
import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { cx } from '../../_ui/cx'
import { useEditor, useEditorStore } from '../state/context'
import type { Find } from '../state/store'
import { completionsOf } from './complete'
import { describeBrickInGraph } from './describe-brick'
import { findBricks, type SearchContext } from './find-bricks'
import { findBarTexts as texts } from './texts'

/** The debounce before the number of matches is announced, ms. */
const ANNOUNCE_DELAY_MS = 500

/** The search bar over the canvas. It renders nothing while the search is closed. */
export function FindBar() {
  const find = useEditor((state) => state.find)
  return find ? <OpenBar find={find} /> : null
}

function OpenBar({ find: { query, ids, current } }: { find: Find }) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const compiled = useEditor((state) => state.compiled)
  const catalogue = useEditor((state) => state.catalogue)
  const run = useEditor((state) => state.dry.run)
  const searchContext = useMemo<SearchContext>(
    () => ({ graph, compiled, catalogue, ran: run.state === 'done' ? run.graph : undefined }),
    [graph, compiled, catalogue, run],
  )
  const list = useId()
  const field = useRef<HTMLInputElement>(null)
  // The bar is lazy-loaded and may mount after the user has started typing, so it focuses itself.
  useEffect(() => field.current?.focus(), [])
  const [active, setActive] = useState<number | undefined>(undefined)
  const [showsCompletions, setShowsCompletions] = useState(true)
  const completions = useMemo(() => (showsCompletions ? completionsOf(searchContext, query) : []), [showsCompletions, searchContext, query])
  const chosen = active === undefined ? undefined : completions[active]
  const matches = [...ids]
  const blank = query.trim() === ''

  useEffect(() => {
    const found = query.trim() === '' ? [] : findBricks(searchContext, query)
    const now = store.getState().find
    const currentMatch = now?.current !== undefined && found.includes(now.current) ? now.current : undefined
    store.getState().set({ find: { query, ids: new Set(found), current: currentMatch } })
    if (query.trim() === '') return
    const timer = setTimeout(() => store.getState().announce(texts.count(found.length)), ANNOUNCE_DELAY_MS)
    return () => clearTimeout(timer)
  }, [searchContext, query, store])

  function type(text: string) {
    setActive(undefined)
    setShowsCompletions(true)
    store.getState().set({ find: { query: text, ids, current } })
  }
  function goToMatch(by: 1 | -1) {
    if (matches.length === 0) return
    const at =
      current === undefined ? (by === 1 ? 0 : matches.length - 1) : (matches.indexOf(current) + by + matches.length) % matches.length
    const id = matches[at]
    if (id === undefined) return
    const state = store.getState()
    state.set({ find: { query, ids, current: id }, aside: 'brick' })
    state.canvas?.reveal(id)
    state.announce(`${texts.place(at + 1, matches.length)}. ${describeBrickInGraph(graph, catalogue, compiled, id)}`)
    setShowsCompletions(false)
  }
  function selectAll() {
    const state = store.getState()
    state.select(matches)
    state.canvas?.fit(matches)
    state.announce(texts.selected(matches.length))
  }
  function close() {
    const state = store.getState()
    state.set({ find: undefined })
    if (current !== undefined) state.canvas?.focus(current)
    else state.canvas?.focusCanvas()
  }
  function handleKeyDown(event: KeyboardEvent<HTMLInputElement>) {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    if (step !== 0 && completions.length > 0) {
      const last = completions.length - 1
      setActive(active === undefined ? (step === 1 ? 0 : last) : active + step < 0 || active + step > last ? undefined : active + step)
    } else if (event.key === 'Enter' && chosen !== undefined) type(chosen)
    else if (event.key === 'Enter') goToMatch(event.shiftKey ? -1 : 1)
    else if (event.key === 'Escape') close()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <search aria-label={texts.label} data-covers-canvas className="absolute inset-x-3 top-2 z-panel mx-auto w-auto max-w-120">
      <div className="flex items-center gap-1 rounded-3 border border-line bg-raised py-1 pr-1 pl-3 shadow-2">
        <Search size={14} aria-hidden="true" className="shrink-0 text-ink-3" />
        <input
          data-find=""
          ref={field}
          type="text"
          role="combobox"
          aria-label={texts.label}
          aria-expanded={completions.length > 0}
          aria-controls={list}
          aria-autocomplete="list"
          aria-activedescendant={chosen === undefined ? undefined : `${list}-${active}`}
          spellCheck={false}
          autoComplete="off"
          placeholder={texts.placeholder}
          value={query}
          onChange={(event) => type(event.target.value)}
          onKeyDown={handleKeyDown}
          className="h-6 min-w-0 flex-1 rounded-2 bg-transparent px-1 text-sm outline-none focus-visible:shadow-none pointer-coarse:h-11 pointer-coarse:text-touch"
        />
        {!blank && (
          <span className={cx('shrink-0 whitespace-nowrap px-1 text-xs', ids.size === 0 ? 'text-bad' : 'text-ink-3')}>
            {current !== undefined
              ? texts.place(matches.indexOf(current) + 1, ids.size)
              : ids.size === 0
                ? texts.none
                : texts.count(ids.size)}
          </span>
        )}
        <IconButton
          size="sm"
          label={texts.previous}
          icon={<ChevronUp size={14} aria-hidden="true" />}
          disabledReason={ids.size === 0 ? texts.none : undefined}
          onClick={() => goToMatch(-1)}
        />
        <IconButton
          size="sm"
          label={texts.next}
          icon={<ChevronDown size={14} aria-hidden="true" />}
          disabledReason={ids.size === 0 ? texts.none : undefined}
          onClick={() => goToMatch(1)}
        />
        <IconButton
          size="sm"
          label={texts.selectAll}
          icon={<SquareDashedMousePointer size={14} aria-hidden="true" />}
          disabledReason={ids.size === 0 ? texts.none : undefined}
          onClick={selectAll}
        />
        <IconButton size="sm" label={texts.close} icon={<X size={14} aria-hidden="true" />} onClick={close} />
      </div>
      <div
        id={list}
        role="listbox"
        aria-label={texts.completions}
        className={cx('mt-1 w-72 rounded-3 border border-line bg-raised p-1 shadow-2', completions.length === 0 && 'hidden')}
      >
        {completions.map((text, index) => (
          <div
            key={text}
            id={`${list}-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === active}
            onPointerDown={(event) => {
              // The focus stays in the field.
              event.preventDefault()
              type(text)
            }}
            className={cx(
              'flex min-h-7 cursor-default items-center gap-3 rounded-2 px-2 text-xs hover:bg-hover pointer-coarse:min-h-11',
              index === active && 'bg-hover',
            )}
          >
            <span className="figures w-12 shrink-0">{text.slice(text.search(/\S*$/))}</span>
            <span className="truncate text-ink-3">{texts.hints[text.slice(text.search(/\S*$/)).replace(/^-/, '')]}</span>
          </div>
        ))}
      </div>
    </search>
  )
}

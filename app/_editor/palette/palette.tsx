'use client'
import { LayoutGrid, Package, PanelLeft, Plus, Search } from 'lucide-react'
import { type KeyboardEvent, type RefObject, startTransition, useEffect, useMemo, useRef, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { Kbd } from '@/app/_ui/controls/kbd'
import { TextInput } from '@/app/_ui/controls/text-input'
import { useHasInteracted } from '@/app/_ui/use-has-interacted'
import type { Brick } from '@/bricks/kit'
import { lazyComponent } from '../../_ui/lazy-component'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { BrickSection } from './brick-row'
import { bestMatch, commonSections, sectionsOf, sortByBestMatch } from './sections'
import { useAddBrick } from './use-add-brick'

const MyBricks = lazyComponent(() => import('../custom/library/my-bricks').then(({ MyBricks }) => MyBricks))
const FullList = lazyComponent(async () => (await import('./full-list')).FullList)

/** The list of bricks at the left. The user searches, then adds a brick by drag, click or Enter. Collapsed, it is one button. */
export function Palette({ searchRef }: { searchRef: RefObject<HTMLInputElement | null> }) {
  const open = useEditor((state) => state.palette === 'open')
  const set = useEditor((state) => state.set)
  return open ? (
    <nav aria-label={editorTexts.palette.label} className="flex w-palette shrink-0 flex-col border-line border-r bg-panel max-md:hidden">
      <BrickList searchRef={searchRef} />
    </nav>
  ) : (
    <nav aria-label={editorTexts.palette.label} className="w-rail shrink-0 border-line border-r bg-panel py-2.5 text-center max-md:hidden">
      <IconButton
        variant="secondary"
        side="right"
        label={editorTexts.palette.open}
        icon={<Plus size={15} aria-hidden="true" />}
        onClick={() => set({ palette: 'open' })}
      />
    </nav>
  )
}

/** The palette’s search field and sections. It is also the content of the bottom sheet on a phone, which `onAdded` closes. */
export function BrickList({ searchRef, onAdded }: { searchRef: RefObject<HTMLInputElement | null>; onAdded?: () => void }) {
  const bricks = useEditor((state) => state.bricks)
  const store = useEditorStore()
  const search = useEditor((state) => state.search)
  const list = useRef<HTMLDivElement>(null)
  const setSearch = (text: string) => {
    store.getState().set({ search: text })
    // Each search begins at its best match, wherever the list was.
    list.current?.scrollTo({ top: 0 })
  }
  const add = useAddBrick()
  // The many rows are rendered after the canvas, which the user looks at first.
  const [rowsRendered, setRowsRendered] = useState(false)
  useEffect(() => {
    const frame = requestAnimationFrame(() => startTransition(() => setRowsRendered(true)))
    return () => cancelAnimationFrame(frame)
  }, [])
  const found = useMemo(() => sortByBestMatch(sectionsOf(bricks, search), search), [bricks, search])
  const [showsAll, setShowsAll] = useState(false)
  const isFull = showsAll || search.trim() !== ''
  const sections = isFull ? [] : commonSections(found)

  const best = bestMatch(found, search)
  const [isWanted, setWanted] = useState(false)
  // The custom brick library is requested only after the first interaction, not with the page. A phone’s sheet opens only after a touch.
  const showsCustom = useHasInteracted() || isWanted || onAdded !== undefined || search !== ''

  function added() {
    setSearch('')
    onAdded?.()
  }
  function choose(brick: Brick) {
    add(brick, search)
    added()
  }
  const myBricks = (place: 'first' | 'last') =>
    showsCustom && (
      <MyBricks place={place} search={search} bestBuiltIn={best} onAdded={added} isWanted={isWanted} onShown={() => setWanted(false)} />
    )
  function handleKeyDown(event: KeyboardEvent<HTMLElement>) {
    // The menus and dialogs of custom bricks are portals, whose keys also bubble to here.
    if (event.defaultPrevented || !event.currentTarget.contains(document.activeElement)) return
    const items = [...(list.current?.querySelectorAll<HTMLElement>('button:not([aria-haspopup])') ?? [])]
    const at = items.indexOf(document.activeElement as HTMLElement)
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    if (step === 0) return
    event.preventDefault()
    event.stopPropagation()
    if (at + step < 0) searchRef.current?.focus()
    else items[Math.min(items.length - 1, at + step)]?.focus()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: arrows move among the buttons inside, which are focusable themselves
    <div className="flex min-h-0 flex-1 flex-col" onKeyDown={handleKeyDown}>
      <div className="p-2.5">
        <TextInput
          ref={searchRef}
          value={search}
          onChange={(event) => setSearch(event.target.value)}
          onKeyDown={(event) => {
            const custom = list.current?.querySelector<HTMLElement>('[data-best]')
            if (event.key === 'Enter' && custom) custom.click()
            else if (event.key === 'Enter' && best) choose(best)
            if (event.key === 'Escape') {
              setSearch('')
              event.currentTarget.blur()
            }
          }}
          placeholder={editorTexts.palette.search}
          aria-label={editorTexts.palette.search}
          icon={<Search size={14} aria-hidden="true" />}
          unit={<Kbd keys="/" />}
        />
      </div>
      <div ref={list} className="min-h-0 flex-1 overflow-y-auto px-1.5 pb-2">
        {myBricks('first')}
        {rowsRendered && sections.map((section) => <BrickSection key={section.id} section={section} onChoose={choose} />)}
        {isFull && <FullList found={found} search={search} onChoose={choose} />}
        {myBricks('last')}
        {found.length === 0 && <p className="not-only:hidden px-2.5 py-4 text-ink-3 text-xs">{editorTexts.palette.nothing(search)}</p>}
      </div>
      <div className="flex min-h-strip shrink-0 items-center gap-2.5 border-line border-t px-1.5 text-ink-3 text-xs">
        <Button
          size="sm"
          variant="ghost"
          className="mr-auto aria-pressed:bg-press"
          icon={<LayoutGrid size={13} aria-hidden="true" />}
          aria-pressed={showsAll}
          onClick={() => {
            setSearch('')
            setShowsAll(!showsAll)
          }}
        >
          {editorTexts.palette.all(bricks.length)}
        </Button>
        <span className="flex gap-2.5 max-md:hidden">
          <IconButton
            size="sm"
            side="top"
            label={editorTexts.custom.showLibrary}
            icon={<Package size={14} aria-hidden="true" />}
            onClick={() => {
              setSearch('')
              setWanted(true)
            }}
          />
          <IconButton
            size="sm"
            side="right"
            label={editorTexts.palette.fold}
            icon={<PanelLeft size={14} aria-hidden="true" />}
            onClick={() => store.getState().set({ palette: 'rail' })}
          />
        </span>
      </div>
    </div>
  )
}

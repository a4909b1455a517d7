'use client'
import { Search } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Kbd } from '@/app/_ui/controls/kbd'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { docsTexts } from '../texts'

const SearchDialog = lazyComponent(() => import('./search-dialog').then(({ SearchDialog }) => SearchDialog), {
  buffersKeys: true,
  rare: true,
})

/** The button that opens the docs search, as does the `/` key. The dialog and its index load on first use. */
export function DocsSearch() {
  const [open, setOpen] = useState(false)
  useEffect(() => {
    function handleKeyDown(event: KeyboardEvent) {
      const { target, key, ctrlKey, metaKey, altKey } = event
      const isTyping = target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))
      if (key !== '/' || ctrlKey || metaKey || altKey || isTyping) return
      event.preventDefault()
      setOpen(true)
    }
    addEventListener('keydown', handleKeyDown)
    return () => removeEventListener('keydown', handleKeyDown)
  }, [])
  return (
    <>
      <button
        type="button"
        aria-keyshortcuts="/"
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
        className="flex h-control w-full shrink-0 items-center gap-2 rounded-2 border border-line-strong bg-field px-2 text-ink-3 text-sm transition-colors duration-hover hover:border-line-field pointer-coarse:h-11"
      >
        <Search size={14} aria-hidden="true" className="shrink-0" />
        <span className="flex-1 truncate text-left">{docsTexts.search.title}</span>
        <Kbd keys="/" className="pointer-coarse:hidden" />
      </button>
      {open && <SearchDialog onClose={() => setOpen(false)} />}
    </>
  )
}

'use client'
import { Command } from 'cmdk'
import { Search } from 'lucide-react'
import { useRouter } from 'next/navigation'
import * as Dialog from 'radix-ui/dialog'
import { useEffect, useMemo, useState } from 'react'
import { atBase } from '../../_ui/base-path'
import { Kbd } from '../../_ui/kbd'
import { uiTexts } from '../../_ui/texts'
import { useReturnFocus } from '../../_ui/use-return-focus'
import { docsTexts } from '../texts'
import { type Entry, type Found, searchDocs } from './search-docs'

const texts = docsTexts.search
let index: Promise<Entry[]> | undefined

/** Loaded once; after a failure the next opening asks again. */
function loadIndex(): Promise<Entry[]> {
  index ??= fetchIndex().catch((error) => {
    index = undefined
    throw error
  })
  return index
}

async function fetchIndex(): Promise<Entry[]> {
  const { ok, status, body } = await fetch(atBase('/docs/search.gz'))
  if (!ok || !body) throw new Error(`The index of the search answered ${status}.`)
  return new Response(body.pipeThrough(new DecompressionStream('gzip'))).json()
}

/** Finds sections of the manual, bricks and codes: type, arrow, Enter. */
export function SearchDialog({ onClose }: { onClose: () => void }) {
  const giveBack = useReturnFocus()
  return (
    <Dialog.Root open onOpenChange={(open) => open || onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="fixed inset-0 z-toast animate-fade-in bg-scrim" />
        <Dialog.Content
          aria-describedby={undefined}
          onCloseAutoFocus={giveBack}
          className="fixed top-[12vh] left-1/2 z-toast flex max-h-[76vh] w-160 max-w-[calc(100vw-2rem)] -translate-x-1/2 animate-pop-in flex-col overflow-hidden rounded-4 border border-line bg-raised shadow-3"
        >
          <Dialog.Title className="sr-only">{texts.title}</Dialog.Title>
          <Results onClose={onClose} />
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

function Results({ onClose }: { onClose: () => void }) {
  const router = useRouter()
  const [query, setQuery] = useState('')
  const [entries, setEntries] = useState<readonly Entry[]>()
  const [failed, setFailed] = useState(false)
  useEffect(() => {
    loadIndex().then(setEntries, () => setFailed(true))
  }, [])
  const found = useMemo(() => searchDocs(entries ?? [], query), [entries, query])
  const kinds = [...new Set(found.map(({ kind }) => kind))]
  return (
    <Command label={texts.title} shouldFilter={false} loop className="flex min-h-0 flex-col">
      <div className="flex h-11 shrink-0 items-center gap-2.5 px-4">
        <Search size={16} aria-hidden="true" className="shrink-0 text-ink-3" />
        <Command.Input
          value={query}
          onValueChange={setQuery}
          placeholder={texts.placeholder}
          className="h-full min-w-0 flex-1 bg-transparent text-md outline-none focus-visible:shadow-none pointer-coarse:text-touch"
        />
        <Kbd keys="Escape" className="pointer-coarse:hidden" />
      </div>
      {failed && (
        <p role="alert" className="border-line border-t px-4 py-6 text-center text-ink-2 text-sm">
          {texts.failed}
        </p>
      )}
      {!entries && !failed && query.trim() !== '' && (
        <p role="status" className="border-line border-t px-4 py-6 text-center text-ink-3 text-sm">
          {uiTexts.loading}
        </p>
      )}
      {entries && query.trim() !== '' && (
        <Command.List className="max-h-[60vh] overflow-y-auto border-line border-t p-1.5">
          <Command.Empty className="px-3 py-6 text-center text-ink-3 text-sm">{texts.nothing}</Command.Empty>
          {kinds.map((kind) => (
            <Command.Group
              key={kind}
              heading={texts.kinds[kind]}
              className="[&_[cmdk-group-heading]]:px-2.5 [&_[cmdk-group-heading]]:pt-2 [&_[cmdk-group-heading]]:pb-1 [&_[cmdk-group-heading]]:text-2xs [&_[cmdk-group-heading]]:text-ink-3"
            >
              {found
                .filter((entry) => entry.kind === kind)
                .map((entry) => (
                  <Line
                    key={entry.href}
                    entry={entry}
                    onChoose={() => {
                      onClose()
                      router.push(entry.href)
                    }}
                  />
                ))}
            </Command.Group>
          ))}
        </Command.List>
      )}
    </Command>
  )
}

const Line = ({ entry: { title, note, href, extract }, onChoose }: { entry: Found; onChoose: () => void }) => (
  <Command.Item value={href} onSelect={onChoose} className="select-none rounded-2 px-2.5 py-1.5 data-[selected=true]:bg-hover">
    <span className="flex items-baseline gap-2">
      <span className="truncate font-medium text-sm">{title}</span>
      <span className="shrink-0 text-2xs text-ink-3">{note}</span>
    </span>
    <span className="block truncate text-ink-3 text-xs">{extract}</span>
  </Command.Item>
)

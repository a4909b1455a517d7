'use client'
import { useEffect, useRef } from 'react'
import { AnswerScope, useKeptState } from '@/app/_client/reload/use-kept-state'
import { Button } from '@/app/_ui/controls/button'
import { ToneText } from '@/app/_ui/display/tone-text'
import { lazyComponent } from '@/app/_ui/lazy-component'
import type { Draft, DraftedSource } from '@/engine/core'
import { DraftSettings } from './draft-settings'
import { draftTexts } from './texts'
import type { Confirmations } from './use-draft'

const DraftSourceDialog = lazyComponent(() => import('./draft-source-dialog').then((module) => module.DraftSourceDialog), { rare: true })

const texts = draftTexts.sources

/** The URLs that a sentence reads, each with its chips. Confirming one opens the next that is unconfirmed. */
export function DraftSources({
  draft: { sources = [], chips, questions },
  confirmations,
  openChip,
  onOpenChip,
  onConfirm,
  onSkip,
}: {
  draft: Draft
  confirmations: Confirmations
  openChip: string | undefined
  onOpenChip: (id: string | undefined) => void
  onConfirm: (source: DraftedSource, confirmation: Confirmations[string]) => void
  /** Called when the user closes the dialog without confirming. */
  onSkip: () => void
}) {
  const [openAt, setOpenAt] = useKeptState<number | undefined>('draft-source', undefined)
  const open = sources[openAt ?? -1]
  const firstUnconfirmed = sources.findIndex(({ url }) => !confirmations[url])
  const firstButton = useRef<HTMLButtonElement>(null)
  useEffect(() => firstButton.current?.focus(), [])
  return (
    <section aria-label={texts.title}>
      <ul className="divide-y divide-line rounded-3 border border-line">
        {sources.map(({ url, topics }, at) => {
          const confirmed = confirmations[url]?.source
          const own = chips.filter(({ id }) => topics.includes(id))
          const problem = confirmed && questions.find(({ id, about }) => about === 'path' && topics.includes(id))?.problem
          return (
            <li key={String(at)} className="flex items-start gap-3 p-3 text-xs">
              <div className="flex min-w-0 flex-1 flex-col items-start gap-1.5">
                <p className="figures wrap-anywhere">{String(confirmed?.request.url ?? url)}</p>
                <ToneText tone={problem ? 'bad' : confirmed ? 'ok' : 'warn'}>
                  {problem ?? (confirmed ? texts.confirmed : texts.unconfirmed)}
                </ToneText>
                <DraftSettings
                  label={texts.settings(at + 1)}
                  chips={own.filter(({ about }) => about !== 'source')}
                  open={openChip}
                  onOpen={(id) =>
                    confirmed && own.some((chip) => chip.id === id && chip.about === 'path') ? setOpenAt(at) : onOpenChip(id)
                  }
                />
              </div>
              <Button
                ref={at === firstUnconfirmed ? firstButton : null}
                data-source-button
                size="sm"
                variant={at === firstUnconfirmed ? 'primary' : 'secondary'}
                onClick={() => setOpenAt(at)}
              >
                {(confirmed ? texts.change : texts.confirm)(sources.length > 1 ? at + 1 : undefined)}
              </Button>
            </li>
          )
        })}
      </ul>
      {open && openAt !== undefined && (
        <AnswerScope key={openAt} name={`draft-source-${openAt}`}>
          <DraftSourceDialog
            source={open}
            earlier={confirmations[open.url]?.source}
            others={sources.flatMap(({ url }) => (url === open.url ? [] : (confirmations[url] ?? [])))}
            title={sources.length > 1 ? texts.dialog(openAt + 1, sources.length) : undefined}
            onConfirm={(source, sample) => {
              onConfirm(open, { source, sample })
              setOpenAt(sources.findIndex(({ url }, at) => at > openAt && !confirmations[url]))
            }}
            onClose={() => {
              setOpenAt(undefined)
              onSkip()
            }}
          />
        </AnswerScope>
      )}
    </section>
  )
}

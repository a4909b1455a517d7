'use client'
import { LayoutTemplate, ListOrdered } from 'lucide-react'
import { type DragEvent, useEffect, useState } from 'react'
import { AnswerScope, useKeptState } from '@/app/_client/reload/use-kept-state'
import { Button } from '@/app/_ui/controls/button'
import { buttonClass } from '@/app/_ui/controls/button-class'
import { HoverPrefetchLink } from '@/app/_ui/controls/hover-prefetch-link'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { pasteText } from '../commands/edit'
import { tour } from '../commands/help'
import { useCommandContext, useRun } from '../commands/use-run'
import { importGraph } from '../commands/workflow'
import type { InputKind } from '../draft/input-kind'
import { StartField } from '../draft/start-field'
import { BRICK_MIME } from '../palette/brick-mime'
import { dropCustomBrick } from '../palette/drop-custom-brick'
import { useAddBrick } from '../palette/use-add-brick'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { FirstBricks } from './first-bricks'
import { takeGuideRequest } from './handover'
import { PayListGuide } from './pay-list/lazy'

const TriggerMenu = lazyComponent(() => import('./trigger-menu').then(({ TriggerMenu }) => TriggerMenu))
const SourceStep = lazyComponent(() => import('./source-step').then(({ SourceStep }) => SourceStep), { rare: true })

/** The empty state of the canvas. A workflow begins with a sentence, the guide, a template or any brick. */
export function EmptyCanvas() {
  const texts = editorTexts.empty
  const run = useRun()
  const context = useCommandContext()
  const bricks = useEditor((state) => state.bricks)
  const set = useEditor((state) => state.set)
  const add = useAddBrick()
  const store = useEditorStore()
  const [isGuided, setGuided] = useKeptState('trigger-menu', false)
  const [listUrl, setListUrl] = useKeptState<string | undefined>('requested-pay-list', undefined)
  const [source, setSource] = useState<string>()
  useEffect(() => {
    const url = takeGuideRequest('pay-list')
    const entered = takeGuideRequest('source')
    if (url !== undefined) setListUrl(url)
    if (entered !== undefined) setSource(entered)
    if (takeGuideRequest('steps') !== undefined) setGuided(true)
  }, [setListUrl, setGuided])
  function start(kind: InputKind, text: string) {
    if (kind === 'url' || kind === 'address') setSource(text)
    else if (kind === 'link' || kind === 'workflow') pasteText(context(), text)
    else set({ overlay: { kind: 'draft', source: { text } } })
  }
  function drop(event: DragEvent) {
    if (dropCustomBrick(store, event)) return
    const brick = bricks.find(({ id }) => id === event.dataTransfer.getData(BRICK_MIME))
    if (!brick) return
    event.preventDefault()
    add(brick, store.getState().search)
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a brick is dropped here; the list of bricks adds it by keyboard
    <div
      className="dotted absolute inset-0 overflow-y-auto"
      onDragOver={(event) => event.dataTransfer.types.includes(BRICK_MIME) && event.preventDefault()}
      onDrop={drop}
    >
      <div className="mx-auto flex min-h-full w-full max-w-180 flex-col gap-4 px-4 pt-[20dvh] pb-4 max-md:pt-[12dvh]">
        <h2 className="text-center font-strong text-xl tracking-tight">{texts.title}</h2>
        <div data-tour="draw" className="flex flex-col gap-3">
          <AnswerScope name="empty-canvas">
            <StartField isProminent isPrimary onStart={start} />
          </AnswerScope>
          <div className="flex flex-wrap justify-center gap-x-1">
            <Button
              variant="ghost"
              icon={<ListOrdered size={15} aria-hidden="true" />}
              aria-expanded={isGuided}
              className="aria-expanded:bg-press"
              onClick={() => setGuided(!isGuided)}
            >
              {texts.stepByStep}
            </Button>
            <HoverPrefetchLink href="/templates" className={buttonClass({ variant: 'ghost' })}>
              <LayoutTemplate size={15} aria-hidden="true" />
              {texts.template}
            </HoverPrefetchLink>
          </div>
        </div>
        {isGuided ? <TriggerMenu /> : <FirstBricks />}
        {listUrl !== undefined && <PayListGuide url={listUrl} onClose={() => setListUrl(undefined)} />}
        {source !== undefined && <SourceStep purpose="value" entered={source} onClose={() => setSource(undefined)} />}
        <div className="mt-auto flex flex-wrap items-center justify-center gap-x-1 text-ink-3 text-xs">
          <span className="px-2 pointer-coarse:hidden">{texts.pasteOrDrop}</span>
          {[importGraph, tour].map((command) => (
            <Button key={command.id} size="sm" variant="ghost" onClick={() => run(command)}>
              {command.title}
            </Button>
          ))}
        </div>
      </div>
    </div>
  )
}

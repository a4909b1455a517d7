'use client'
import { List, Plus, Settings2, Table2, Workflow } from 'lucide-react'
import * as Radix from 'radix-ui/dialog'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { useReturnFocus } from '@/app/_ui/overlays/use-return-focus'
import { lazyComponent } from '../../_ui/lazy-component'
import { useRun } from '../commands/use-run'
import { deploy } from '../commands/workflow'
import { failingBrick } from '../dry-run/failing-brick'
import { BrickPanel } from '../inspector/inspector'
import { BrickList } from '../palette/palette'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { DryRunButton } from '../top/dry-run-button'
import { isReady } from './is-ready'

const FaultPanel = lazyComponent(() => import('../dry-run/fault-panel').then(({ FaultPanel }) => FaultPanel))
const ZoneList = lazyComponent(() => import('./zone-list').then(({ ZoneList }) => ZoneList))

/** The phone layout: the workflow as a list over the canvas, with the action buttons below. `showsFailure` opens the selected brick. */
export function MobileDock({ showsFailure }: { showsFailure: boolean }) {
  const texts = editorTexts.mobile
  const run = useRun()
  const search = useRef<HTMLInputElement>(null)
  const selected = useEditor((state) => state.selection.size === 1)
  const dry = useEditor((state) => state.dry.run.state)
  const faults = useEditor((state) => state.dry.run.state !== 'none')
  // After a successful dry run, its button shrinks to an icon to make room for Deploy.
  const passed = useEditor(isReady)
  const store = useEditorStore()
  // This component loads lazily, so the replay of a failed run may have ended before it is mounted.
  const [sheet, setSheet] = useState<'add' | 'brick' | undefined>(() =>
    showsFailure && selected && dry === 'done' && !store.getState().overlay ? 'brick' : undefined,
  )
  const isPanelCollapsed = useEditor((state) => state.panel === undefined)
  const empty = useEditor((state) => state.history.present.nodes.length === 0)
  // An existing graph is too small to read on a phone, so it opens as a list. A new one starts on the canvas.
  const [asList, setAsList] = useState(!empty)
  const showsList = asList && !empty
  // A failed dry run opens its brick, unless sources failed: the sheet would cover their notice, which offers sample data.
  useEffect(
    () =>
      store.subscribe(({ dry: { run, recording }, catalogue, selection, overlay }, before) => {
        const { run: previous } = before.dry
        if (run.state !== 'done' || previous.state !== 'running' || run === previous.before || overlay) return
        if (run.result.sourceErrors && !recording) return
        const failed = failingBrick(run, catalogue)
        if (failed !== undefined && selection.has(failed)) setSheet('brick')
      }),
    [store],
  )
  const close = () => setSheet(undefined)
  return (
    <>
      {showsList && (
        <section aria-label={texts.list} className="absolute inset-0 z-panel overflow-y-auto bg-canvas pb-44">
          <ZoneList onChoose={() => setSheet('brick')} />
        </section>
      )}
      <div className="relative z-panel flex shrink-0 gap-1.5 border-line border-t bg-panel px-4 py-2">
        <Button
          size="lg"
          icon={<Plus size={16} aria-hidden="true" />}
          aria-label={editorTexts.palette.search}
          square
          onClick={() => setSheet('add')}
        />
        <Button
          size="lg"
          square
          aria-label={showsList ? texts.canvas : texts.list}
          icon={showsList ? <Workflow size={16} aria-hidden="true" /> : <List size={16} aria-hidden="true" />}
          disabledReason={empty ? texts.nothing : undefined}
          onClick={() => setAsList(!showsList)}
        />
        <DryRunButton size="lg" isIconOnly={passed} />
        {passed && (
          <Button size="lg" variant="primary" className="min-w-0 flex-1" onClick={() => run(deploy)}>
            {editorTexts.top.deploy}
          </Button>
        )}
        {dry === 'done' && (isPanelCollapsed || showsList) && (
          <Button
            size="lg"
            square
            icon={<Table2 size={16} aria-hidden="true" />}
            aria-label={texts.results}
            onClick={() => {
              setAsList(false)
              const { compiled, set } = store.getState()
              set({ panel: compiled.ready?.compiled?.settlements.some(({ account }) => account) ? 'calls' : 'workers' })
            }}
          />
        )}
        <Button
          size="lg"
          square
          icon={<Settings2 size={16} aria-hidden="true" />}
          aria-label={editorTexts.inspector.label}
          disabledReason={selected || faults ? undefined : editorTexts.inspector.nothing}
          onClick={() => setSheet('brick')}
        />
      </div>
      {sheet === 'add' && (
        <Drawer title={editorTexts.palette.label} focusesField onClose={close}>
          <BrickList searchRef={search} onAdded={close} />
        </Drawer>
      )}
      {sheet === 'brick' && (
        <Drawer title={editorTexts.inspector.label} onClose={close}>
          {faults && !selected ? <FaultPanel /> : <BrickPanel />}
        </Drawer>
      )}
    </>
  )
}

/** A sheet at the bottom of a phone’s screen. */
function Drawer({
  title,
  focusesField = false,
  onClose,
  children,
}: {
  title: string
  focusesField?: boolean
  onClose: () => void
  children: ReactNode
}) {
  const restoreFocus = useReturnFocus()
  return (
    <Radix.Root open onOpenChange={(open) => !open && onClose()}>
      <Radix.Portal>
        <Radix.Overlay className="fixed inset-0 z-sheet animate-fade-in bg-scrim" />
        <Radix.Content
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            if (focusesField || !(event.target instanceof HTMLElement)) return
            // Focusing the first button would open its tooltip over the content.
            event.preventDefault()
            event.target.focus()
          }}
          onCloseAutoFocus={restoreFocus}
          className="fixed inset-x-0 bottom-0 z-sheet flex max-h-[80dvh] animate-fade-in flex-col overflow-y-auto rounded-t-4 border-line border-t bg-panel pb-2 shadow-3 outline-none"
        >
          <Radix.Title className="sr-only">{title}</Radix.Title>
          <span aria-hidden="true" className="mx-auto my-2 h-1 w-9 shrink-0 rounded-full bg-line-strong" />
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  )
}

'use client'
import type { RefObject } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { ErrorBoundary } from '@/app/_ui/layout/error-boundary'
import { lazyComponent } from '../../_ui/lazy-component'
import { groupKey, groupsOf, noteKey, notesOf } from '../edit/parts'
import { useEditor, useEditorStore } from '../state/context'
import { wireKey } from '../state/wire-key'
import { editorTexts } from '../texts'

const FaultPanel = lazyComponent(() => import('../dry-run/fault-panel').then(({ FaultPanel }) => FaultPanel))
const WorkflowPanel = lazyComponent(() => import('./workflow-panel').then(({ WorkflowPanel }) => WorkflowPanel))
const OneBrick = lazyComponent(() => import('./one-brick').then(({ OneBrick }) => OneBrick))
const NotePanel = lazyComponent(() => import('./part-panel').then(({ NotePanel }) => NotePanel))
const GroupPanel = lazyComponent(() => import('./part-panel').then(({ GroupPanel }) => GroupPanel))
const SeveralPanel = lazyComponent(() => import('./several-panel').then(({ SeveralPanel }) => SeveralPanel))
const WirePanel = lazyComponent(() => import('./wire-panel').then(({ WirePanel }) => WirePanel))

/** The right column: the selected brick’s settings and data, or the faults of the dry run on the canvas. */
export function Inspector({ frameRef }: { frameRef: RefObject<HTMLElement | null> }) {
  const faults = useEditor((state) => state.aside === 'faults' && state.dry.run.state !== 'none')
  const chosen = useEditor((state) => [...state.selection].join())
  return (
    <aside
      ref={frameRef}
      data-inspector
      aria-label={editorTexts.inspector.label}
      className="relative flex w-inspector shrink-0 flex-col overflow-y-auto border-line border-l bg-panel max-md:hidden"
    >
      <ErrorBoundary key={chosen}>{faults ? <FaultPanel /> : <BrickPanel />}</ErrorBoundary>
    </aside>
  )
}

/** Settings and data of the selected brick; also the content of the sheet on a phone. */
export function BrickPanel() {
  const graph = useEditor((state) => state.history.present)
  const selection = useEditor((state) => state.selection)
  const store = useEditorStore()
  const hasRun = useEditor((state) => state.dry.run.state !== 'none')
  const [only, ...more] = selection
  const wires = useEditor((state) => state.wires)
  const [onlyWire, ...moreWires] = selection.size === 0 ? wires : []
  const wire = moreWires.length === 0 ? graph.wires.find((one) => wireKey(one) === onlyWire) : undefined
  const node = more.length === 0 ? graph.nodes.find(({ id }) => id === only) : undefined
  const note = more.length === 0 ? notesOf(graph).find((one) => noteKey(one) === only) : undefined
  const group = more.length === 0 ? groupsOf(graph).find((one) => groupKey(one) === only) : undefined
  function showFaults() {
    // A phone’s sheet shows the faults only while nothing is selected.
    store.getState().select([])
    store.getState().set({ aside: 'faults' })
  }
  return (
    <>
      {node ? (
        <OneBrick key={node.id} node={node} />
      ) : note ? (
        <NotePanel key={only} note={note} />
      ) : group ? (
        <GroupPanel key={only} group={group} />
      ) : selection.size > 1 ? (
        <SeveralPanel />
      ) : wire ? (
        <WirePanel key={onlyWire} wire={wire} />
      ) : (
        <WorkflowPanel />
      )}
      {hasRun && (
        <div className="mt-auto border-line border-t p-3 md:hidden">
          <Button size="sm" variant="ghost" onClick={showFaults}>
            {editorTexts.dry.back}
          </Button>
        </div>
      )}
    </>
  )
}

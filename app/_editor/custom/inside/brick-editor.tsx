'use client'
import { Plus } from 'lucide-react'
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { useAskBeforeUnload } from '@/app/_client/reload/use-ask-before-unload'
import { Button } from '@/app/_ui/controls/button'
import { Tabs } from '@/app/_ui/controls/tabs'
import { ErrorBoundary } from '@/app/_ui/layout/error-boundary'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { Dialog } from '@/app/_ui/overlays/dialog'
import { Fault } from '@/bricks/kit'
import { type BrickDefinition, type BrickHeader, brickFile, type CustomPorts, definitionOfGraph, type Graph } from '@/engine/core'
import { localProblem, ProblemError } from '../../../_client/api'
import { useMutation } from '../../../_client/use-mutation'
import { BrickPanel } from '../../inspector/inspector'
import { Palette } from '../../palette/palette'
import { ParameterList } from '../../parameters/parameter-list'
import { customInsideTexts } from '../../texts/custom-inside'
import { useShell } from '../../use-shell'
import { same } from '../../versions/same'
import { Caution } from '../library/caution'
import { KeyWarning } from '../library/key-warning'
import { addToLibrary, useLibrary } from '../library/use-library'
import { BrickDetails } from '../save/brick-details'
import { newBrickId } from '../save/new-brick-id'
import { UpdateOffer } from '../update/update-offer'
import { CustomBrickCanvas, InnerEditorProvider } from './custom-brick-canvas'
import { CustomBrickDialog } from './custom-brick-dialog'
import { validExposedPorts } from './edit-ports'
import { EditorOverlays } from './editor-overlays'
import { PortChecklist } from './port-checklist'
import { customBrickSaveError } from './save-error'
import { useBrickStore } from './use-brick-store'

const texts = customInsideTexts.editor

type Details = BrickHeader & CustomPorts

interface Props {
  definition: BrickDefinition
  /** The definitions of the custom bricks nested in it. */
  available: readonly BrickDefinition[]
  /** The overlay that shows the inside of a nested custom brick. */
  nested: ReactNode
  onSaved: (file: Graph, saved: BrickDefinition) => void
  onClose: () => void
}

/** Edits a custom brick with the editor’s own components, and saves the result to the library. The workflow is not changed. */
export function BrickEditor({ definition, available, nested, onSaved, onClose }: Props) {
  const { parameters: _parameters, nodes: _nodes, wires: _wires, targets: _targets, ...original } = definition
  const [details, setDetails] = useState<Details>(original)
  const store = useBrickStore(definition, available, details)
  const graph = useStore(store, (state) => state.history.present)
  const { views } = useStore(store, (state) => state.compiled)
  const selected = useStore(store, ({ selection, wires }) => [...selection, ...wires].join())
  const [initialGraph] = useState(graph)
  const [tab, setTab] = useState<keyof typeof texts.tabs>('settings')
  const [isLeaving, setLeaving] = useState(false)
  const frame = useRef<HTMLDivElement>(null)
  const search = useRef<HTMLInputElement>(null)
  const aside = useRef<HTMLElement>(null)
  const pageShell = useShell(store, undefined, search, aside)
  const shell = useMemo(() => ({ ...pageShell, dryRun: () => pageShell.refuse(texts.notHere) }), [pageShell])
  const library = useLibrary()
  const entry = library.state === 'ready' ? library.data.bricks.find(({ id }) => id === definition.id) : undefined
  const currentDetails = { ...details, ...validExposedPorts(details, graph, views) }
  const isChanged = !same(graph, initialGraph) || !same(details, original)

  useEffect(() => void (selected !== '' && setTab('settings')), [selected])
  useAskBeforeUnload(isChanged)

  const save = useMutation(async (version: number | 'copy') => {
    const name = currentDetails.name.trim()
    const copy = { id: newBrickId(name), version: 1, name: name === definition.name ? texts.copyName(name) : name }
    const saved = toDefinition(graph, { ...currentDetails, ...(version === 'copy' ? copy : { name, version }) })
    const file = brickFile(saved, graph.meta.definitions)
    await addToLibrary(file)
    onSaved(file, saved)
  })
  const { problem } = save
  const isShipped = entry?.isShipped || problem?.code === 'custom_brick_shipped'
  const nextVersion = problem?.code === 'custom_brick_conflict' && typeof problem.nextVersion === 'number' ? problem.nextVersion : undefined
  const saveDisabledReason = isChanged ? customBrickSaveError(graph, currentDetails) : texts.unchanged

  /** Escape leaves a field, then clears the selection, and only then closes the dialog. */
  function handleEscape(event: KeyboardEvent) {
    const { canvas, select } = store.getState()
    const isInPanel = event.target instanceof Element && event.target.closest('aside, nav') !== null
    if (!isInPanel && selected === '') return
    event.preventDefault()
    if (isInPanel) canvas?.focusCanvas()
    else select([])
  }
  function addBrick() {
    const { canvas, set } = store.getState()
    if (canvas) set({ overlay: { kind: 'picker', at: canvas.middle(), screen: { x: 16, y: 96 } } })
  }
  /** Changes to the listed ports are merged into the full list, which also has those that an undo would bring back. */
  const relabel = (next: Details) => {
    const labelled = <Port extends { name: string; label: string }>(all: Port[], edited: Port[]) =>
      all.map((port) => ({ ...port, label: edited.find(({ name }) => name === port.name)?.label ?? port.label }))
    setDetails({ ...next, inputs: labelled(details.inputs, next.inputs), outputs: labelled(details.outputs, next.outputs) })
  }

  return (
    <InnerEditorProvider store={store} shell={shell}>
      <CustomBrickDialog
        ref={frame}
        title={texts.title(definition.name)}
        onClose={() => (isChanged ? setLeaving(true) : onClose())}
        onEscape={handleEscape}
        actions={
          <>
            <Button size="sm" className="md:hidden" icon={<Plus size={13} aria-hidden="true" />} onClick={addBrick}>
              {texts.addBrick}
            </Button>
            <Button
              size="sm"
              variant="primary"
              busy={save.busy}
              disabledReason={saveDisabledReason}
              onClick={() => save.run(isShipped ? 'copy' : definition.version + 1)}
            >
              {isShipped ? texts.saveCopy : texts.save}
            </Button>
          </>
        }
      >
        <div className="flex max-h-2/5 shrink-0 flex-col gap-2 overflow-y-auto border-line border-b px-4 py-2 empty:hidden">
          {isShipped && <p className="text-ink-2 text-xs">{texts.shipped}</p>}
          {entry && !isShipped && !save.busy && entry.version > definition.version && (
            <Caution>{texts.behind(definition.version, entry.version)}</Caution>
          )}
          {(graph.meta.notes?.length ?? 0) + (graph.meta.groups?.length ?? 0) > 0 && <Caution>{texts.notKept}</Caution>}
          <KeyWarning graph={graph} catalogue={store.getState().catalogue} />
          {problem && nextVersion === undefined && (
            <ErrorState title={texts.notSaved} what={problem.detail} remedy={problem.remedy} code={problem.code} />
          )}
          {problem && nextVersion !== undefined && (
            <ErrorState
              title={texts.conflict}
              what={problem.detail}
              remedy={texts.conflictRemedy}
              action={
                <>
                  <Button size="sm" disabledReason={saveDisabledReason} onClick={() => save.run(nextVersion)}>
                    {texts.saveAs(nextVersion)}
                  </Button>
                  <Button size="sm" disabledReason={saveDisabledReason} onClick={() => save.run('copy')}>
                    {texts.saveCopy}
                  </Button>
                </>
              }
            />
          )}
        </div>
        <CustomBrickCanvas start={<Palette searchRef={search} />} asideRef={aside}>
          <Tabs
            label={texts.panel}
            value={tab}
            onValueChange={setTab}
            className="flex-1"
            contentClassName="overflow-y-auto"
            tabs={[
              {
                value: 'settings',
                label: texts.tabs.settings,
                content: (
                  <ErrorBoundary key={selected}>
                    {selected === '' ? (
                      <div className="flex flex-col gap-4 px-4 py-3">
                        <UpdateOffer />
                        {graph.meta.parameters && <ParameterList />}
                        <p className="text-ink-3 text-xs">{texts.select}</p>
                      </div>
                    ) : (
                      <BrickPanel />
                    )}
                  </ErrorBoundary>
                ),
              },
              {
                value: 'ports',
                label: texts.tabs.ports,
                count: currentDetails.inputs.length + currentDetails.outputs.length,
                content: (
                  <PortChecklist
                    ports={details}
                    original={original}
                    onChange={({ inputs, outputs }) => setDetails({ ...details, inputs, outputs })}
                  />
                ),
              },
              {
                value: 'details',
                label: texts.tabs.details,
                content: (
                  <div className="px-4 py-3">
                    <BrickDetails value={currentDetails} onChange={relabel} />
                  </div>
                ),
              },
            ]}
          />
        </CustomBrickCanvas>
        <EditorOverlays frame={frame} nested={nested} />
        <Dialog open={isLeaving} onOpenChange={setLeaving} danger {...texts.discard} onConfirm={onClose} />
      </CustomBrickDialog>
    </InnerEditorProvider>
  )
}

/** @throws {ProblemError} */
function toDefinition(graph: Graph, details: Details): BrickDefinition {
  const labelled = <Port extends { name: string; label: string }>(port: Port): Port => ({ ...port, label: port.label.trim() || port.name })
  try {
    return definitionOfGraph(graph, { ...details, inputs: details.inputs.map(labelled), outputs: details.outputs.map(labelled) })
  } catch (error) {
    throw error instanceof Fault ? new ProblemError(localProblem(error.code, 422, error.message, error.remedy)) : error
  }
}

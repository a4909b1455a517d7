'use client'
import { History, Pencil, Pin, PinOff, RotateCcw } from 'lucide-react'
import { useMemo, useState } from 'react'
import { labelOfPort } from '@/app/_graph/brick-layout'
import { Button } from '@/app/_ui/controls/button'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { Segmented } from '@/app/_ui/controls/segmented'
import { Select } from '@/app/_ui/controls/select'
import { Badge } from '@/app/_ui/display/badge'
import type { Brick, Json, PortValues } from '@/bricks/kit'
import { pathText } from '@/bricks/kit'
import { type GraphNode, isCustom, workflowFactsOf } from '@/engine/core'
import { formatClock } from '../../../_ui/format'
import { useBrickLayouts } from '../../canvas/nodes/brick-layouts-context'
import { outcomeOf } from '../../canvas/nodes/brick-outcome'
import { togglePin } from '../../commands/data'
import { dryRun, rerunFromHere } from '../../commands/dry-run'
import { useRun } from '../../commands/use-run'
import { staleReason } from '../../dry-run/stale-reason'
import { judgementLabel } from '../../dry-run/view'
import { mockOutputs } from '../../edit/mock-outputs'
import { pinValues } from '../../edit/pins'
import { documentTextOf } from '../../response/document-text'
import { useFieldPicking } from '../../response/use-field-picking'
import { useEditor, useEditorStore } from '../../state/context'
import { dataTexts as texts } from '../../texts/data'
import { pinTexts } from '../../texts/pin'
import { useFormEnvironment } from '../form-environment'
import type { ValueLocation } from '../value-location'
import { EditValue } from './edit-value'
import { Failure } from './failure'
import type { Picking } from './field-row'
import { InnerMocks } from './inner-mocks'
import { ItemBar, LoopItems } from './loop-items'
import { PickedBar, useTarget } from './picked-bar'
import { dataPorts, receivedTypes } from './port-types'
import { usePreview } from './use-preview'
import { type DataLayout, ValueBlock } from './value-block'

const ALL_WORKERS = 'set'

/**
 * Shows a brick’s inputs and outputs: those of each worker in the last dry run, pinned or edited values, and a preview for the current
 * settings.
 */
export function BrickData({
  node,
  brick,
  inputs,
  types,
}: {
  node: GraphNode
  brick: Brick | undefined
  /** The values that its inputs would receive now. */
  inputs: Readonly<Record<string, unknown>>
  types: { inputs: Readonly<Record<string, string>>; outputs: Readonly<Record<string, string>> }
}) {
  const store = useEditorStore()
  const runCommand = useRun()
  const run = useEditor((state) => state.dry.run)
  const seenBy = useEditor((state) => state.dry.seenBy)
  const brickLayout = useBrickLayouts().get(node.id)
  const edited = useEditor((state) => state.dry.inputs[node.id])
  const graph = useEditor((state) => state.history.present)
  const readOnly = useEditor((state) => state.readOnly)
  const catalogue = useEditor((state) => state.catalogue)
  const { targets } = useFormEnvironment()
  const target = useTarget()
  const [layout, setLayout] = useState<DataLayout>('schema')
  const [editing, setEditing] = useState<string>()
  const [item, setItem] = useState<number>()
  const [picked, setPicked] = useState<{ valueLocation: ValueLocation; value: unknown }>()
  const plan = useEditor((state) => state.compiled.ready?.compiled?.plan)
  const workflow = useMemo(() => plan && workflowFactsOf(node.id, plan.steps, catalogue), [plan, node.id, catalogue])
  const preview = usePreview(node, brick, inputs, types.inputs, workflow)

  const result = run.state === 'done' ? run.result : undefined
  // Pins and edited inputs belong to steps, and an instance of a custom brick is not a step.
  const canMock = !readOnly && !isCustom(node)
  const trace = run.state === 'done' ? outcomeOf(run, catalogue, node.id, seenBy).trace : undefined
  // A brick that failed has no output, and its input is what explains the failure.
  const [side, setSide] = useState<'in' | 'out'>(trace?.fault && !trace.items && Object.keys(inputs).length > 0 ? 'in' : 'out')
  const pins = graph.meta.pins?.[node.id]
  const stale = run.state === 'done' ? staleReason(run.graph, graph, node.id) : undefined
  const fresh = trace?.state === 'ok' && stale === undefined && edited === undefined
  const previewed = side === 'out' && !pins && !fresh && preview.state !== 'none'
  // In a loop all items are shown first, and then one of them.
  const items = pins || edited || previewed ? undefined : trace?.items
  const itemTrace = item === undefined ? undefined : items?.[item]
  const shownTrace = itemTrace ?? (items ? undefined : trace)
  // The brick’s own failure is shown at the top of the inspector, so it is not repeated here.
  const fault = itemTrace?.fault
  const isPreviewNew = !trace?.fault || stale !== undefined || edited !== undefined
  const shown: Readonly<Record<string, unknown>> =
    side === 'in'
      ? (itemTrace?.inputs ?? inputs)
      : (pins ?? (previewed ? (preview.state === 'ok' ? preview.outputs : {}) : (shownTrace?.outputs ?? {})))
  const ports = items && !itemTrace ? [] : Object.keys(side === 'in' ? { ...dataPorts(types.inputs), ...shown } : shown)
  const typeOf = (port: string) => (side === 'in' ? receivedTypes(brick, types.inputs) : types.outputs)[port] ?? 'json'
  const hasAny = result !== undefined || pins !== undefined || Object.keys(inputs).length > 0

  const hints = brick?.editor?.document
  const isSource = brick?.kind === 'observe' || brick?.kind === 'trigger'
  // Only a real response to the current settings shows what a run will get.
  const isRealOutput = side === 'out' && fresh && !pins && run.state === 'done' && !run.sample
  const fieldPicking = useFieldPicking(
    ({ port, path }) => {
      const documentPorts = hints?.json === port ? hints : { json: port }
      return { node: node.id, ports: documentPorts, location: path, text: documentTextOf(shown, documentPorts) ?? '' }
    },
    ({ port }) => isSource && isRealOutput && typeOf(port) === 'json',
  )
  const picking: Picking = {
    ...fieldPicking,
    // The response is shown below the URL.
    isCollapsed: side === 'out' && hints?.origin === 'request' && !pins,
    picked: picked?.valueLocation,
    pick: (valueLocation, value) => {
      setPicked({ valueLocation, value })
      if (!target || readOnly) return
      target.take(valueLocation)
      store.getState().announce(texts.used(pathText(valueLocation.path), target.title))
    },
  }
  function setInputs(next: PortValues | undefined) {
    const { set, dry } = store.getState()
    const { [node.id]: _, ...others } = dry.inputs
    set({ dry: { ...dry, inputs: next && Object.keys(next).length > 0 ? { ...others, [node.id]: next } : others } })
  }
  function save(port: string, value: Json) {
    if (side === 'in') setInputs({ ...edited, [port]: value })
    else {
      const state = store.getState()
      state.endUndoStep()
      state.commit(pinValues(state.history.present, node.id, { ...(pins ?? trace?.outputs), [port]: value }))
      state.announce(pinTexts.pinSaid)
    }
    setEditing(undefined)
  }
  // An observe brick can fail for external reasons, so the user may enter a mock output for it.
  const canEnterMockOutput = brick?.kind === 'observe' && !pins && canMock && trace?.state !== 'ok'
  function makeUp() {
    const state = store.getState()
    state.endUndoStep()
    state.commit((now) => pinValues(now, node.id, mockOutputs(now, node.id, types.outputs, Date.now())))
    state.announce(pinTexts.pinSaid)
    setSide('out')
    const [first] = Object.keys(dataPorts(types.outputs))
    setEditing(first)
  }
  const mockOutputOffer = canEnterMockOutput && (
    <p className="flex items-center gap-2 px-4 pb-3 text-ink-3 text-xs">
      <span className="min-w-0 flex-1">{texts.makeUpText}</span>
      <Button size="sm" icon={<Pencil size={12} aria-hidden="true" />} onClick={makeUp}>
        {texts.makeUp}
      </Button>
    </p>
  )
  return (
    <section aria-label={texts.title} className="border-line border-t">
      <header className="flex items-center gap-2 px-4 pt-3">
        <h3 className="font-strong text-sm">{texts.title}</h3>
        {pins ? (
          <Badge tone="run" icon={<Pin size={11} aria-hidden="true" />} title={texts.pinnedText}>
            {texts.pinned}
          </Badge>
        ) : (
          run.state === 'done' && <span className="text-ink-3 text-xs">{texts.dryRunAt(formatClock(run.atMs).slice(0, 5))}</span>
        )}
        <Segmented
          label={texts.title}
          size="sm"
          className="ml-auto"
          value={side}
          onValueChange={(next) => {
            setSide(next)
            setPicked(undefined)
            setEditing(undefined)
          }}
          options={[
            { value: 'in', label: texts.in },
            { value: 'out', label: texts.out },
          ]}
        />
      </header>
      {!hasAny && !previewed ? (
        <p className="px-4 pt-2 pb-4 text-ink-3 text-xs">{texts.noData}</p>
      ) : (
        <div className="px-4 pt-2.5 pb-4">
          <div className="mb-2 flex items-center gap-1.5">
            {result && (
              <Select
                size="sm"
                label={texts.worker}
                className="!w-auto min-w-0 flex-1"
                value={seenBy ?? ALL_WORKERS}
                onValueChange={(worker) => {
                  const { set, dry } = store.getState()
                  set({ dry: { ...dry, seenBy: worker === ALL_WORKERS ? undefined : worker } })
                }}
                options={[
                  { value: ALL_WORKERS, label: texts.theSet },
                  ...result.observations.map((one) => ({
                    value: one.worker,
                    label: one.city,
                    note: judgementLabel(result, one),
                  })),
                ]}
              />
            )}
            <Segmented
              label={texts.view}
              size="sm"
              className={result ? '' : 'ml-auto'}
              value={layout}
              onValueChange={setLayout}
              options={(['schema', 'table', 'json'] as const).map((value) => ({ value, label: texts.views[value] }))}
            />
            {side === 'out' && canMock && (
              <IconButton
                size="sm"
                label={pins ? texts.unpin : texts.pinTitle}
                disabledReason={
                  pins || (trace && !trace.items && Object.keys(trace.outputs).length > 0)
                    ? undefined
                    : trace?.items
                      ? texts.inLoop
                      : texts.noData
                }
                icon={pins ? <PinOff size={13} aria-hidden="true" /> : <Pin size={13} aria-hidden="true" />}
                onClick={() => runCommand(togglePin)}
              />
            )}
          </div>
          {previewed && isPreviewNew && (
            <p className="mb-2 flex items-center gap-2 text-2xs text-ink-3">
              <Badge tone="run" icon={null}>
                {texts.preview}
              </Badge>
              {preview.state === 'large' ? texts.previewTooLarge : texts.previewText}
            </p>
          )}
          {pins && side === 'out' && <p className="mb-2 text-2xs text-ink-3">{texts.pinnedText}</p>}
          {previewed && isPreviewNew && preview.state === 'failed' && (
            <Failure message={preview.message} remedy={preview.remedy} fixes={preview.fixes} />
          )}
          {previewed && preview.state === 'ok' && preview.reason && <p className="mb-2 text-ink-2 text-xs">{preview.reason}</p>}
          {itemTrace && items && item !== undefined && <ItemBar item={item} count={items.length} onOpen={setItem} />}
          {fault && <Failure message={fault.message} remedy={fault.remedy} fixes={fault.fixes} />}
          {!previewed && !pins && shownTrace?.reason && <p className="mb-2 text-ink-2 text-xs">{shownTrace.reason}</p>}
          {items && !itemTrace && <LoopItems items={items} types={types} onOpen={setItem} />}
          {ports.map((port) => (
            <div key={port} className="group/port relative mb-1.5">
              {editing === port ? (
                <EditValue
                  port={port}
                  type={typeOf(port)}
                  value={shown[port]}
                  onSave={(value) => save(port, value)}
                  onCancel={() => setEditing(undefined)}
                />
              ) : (
                <div className="flex items-start gap-1">
                  <div className="min-w-0 flex-1">
                    <ValueBlock
                      label={labelOfPort(brickLayout, port, side === 'in' ? 'input' : 'output')}
                      valueLocation={{ side, port, path: [] }}
                      value={shown[port]}
                      type={typeOf(port)}
                      layout={layout}
                      picking={picking}
                    />
                  </div>
                  {canMock && !previewed && !items && typeOf(port) !== 'signal' && (
                    <span className="flex">
                      {side === 'in' && edited && Object.hasOwn(edited, port) && (
                        <IconButton
                          size="sm"
                          label={texts.restore}
                          icon={<RotateCcw size={12} aria-hidden="true" />}
                          onClick={() => setInputs(Object.fromEntries(Object.entries(edited).filter(([name]) => name !== port)))}
                        />
                      )}
                      <IconButton
                        size="sm"
                        label={texts.editOf(port)}
                        icon={<Pencil size={12} aria-hidden="true" />}
                        onClick={() => setEditing(port)}
                      />
                    </span>
                  )}
                </div>
              )}
              {side === 'in' && edited && Object.hasOwn(edited, port) && editing !== port && (
                <p className="text-2xs text-accent">{texts.editedText}</p>
              )}
            </div>
          ))}
          {ports.length === 0 && !items && !trace?.fault && preview.state !== 'failed' && (
            <p className="text-ink-3 text-xs">{side === 'in' ? texts.nothingIn : texts.nothingOut}</p>
          )}
          {picked && targets && <PickedBar valueLocation={picked.valueLocation} value={picked.value} />}
          {(stale !== undefined || edited !== undefined || (pins && result)) && !readOnly && (
            <div className="mt-3 flex items-center gap-2 border-line border-t pt-2.5 text-ink-3 text-xs">
              <History size={13} aria-hidden="true" />
              <span className="min-w-0 flex-1 truncate">{stale ?? (edited ? texts.edited : texts.pinned)}</span>
              <Button
                variant="ghost"
                size="sm"
                className="text-accent"
                onClick={() => runCommand(run.state === 'done' ? rerunFromHere : dryRun)}
              >
                {texts.runFromHere}
              </Button>
            </div>
          )}
        </div>
      )}
      {mockOutputOffer}
      <InnerMocks node={node.id} />
    </section>
  )
}

'use client'
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { formatParameter } from '@/app/_graph/custom-bricks'
import { ErrorBoundary } from '@/app/_ui/layout/error-boundary'
import type { Instance, PortRef } from '@/engine/core'
import { staleReason } from '../../dry-run/stale-reason'
import { BrickPanel } from '../../inspector/inspector'
import { useStepName } from '../../show/step-names'
import { useEditor, useEditorStore } from '../../state/context'
import { startHistory } from '../../state/history'
import { createEditorStore } from '../../state/store'
import { customInsideTexts as texts } from '../../texts/custom-inside'
import { useShell } from '../../use-shell'
import { CustomBrickCanvas, InnerEditorProvider } from './custom-brick-canvas'
import { instanceCompileResult, instanceDryRun, instanceGraph } from './inside-view'

/** The bricks inside an instance on a read-only canvas, with the workflow’s diagnostics and last dry run. Key it by the instance’s id. */
export function InstanceViewer({ instance, inner }: { instance: Instance; inner: string | undefined }) {
  const outerStore = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const compiled = useEditor((state) => state.compiled)
  const bricks = useEditor((state) => state.bricks)
  const run = useEditor((state) => state.dry.run)
  const { id } = instance.node
  const inside = useMemo(() => instanceGraph(graph, id), [graph, id])
  const [store] = useState(() => createEditorStore(bricks, inside, { readOnly: true }))
  const emptyRef = useRef(null)
  const shell = useShell(store, undefined, emptyRef, emptyRef)
  const selected = useStore(store, ({ selection, wires }) => [...selection, ...wires].join())

  useLayoutEffect(() => {
    const { catalogue, dry } = outerStore.getState()
    store.setState({
      bricks,
      catalogue,
      history: startHistory(inside),
      compiled: instanceCompileResult(graph, id, compiled),
      dry: { ...dry, run: instanceDryRun(graph, id, inside, run) },
    })
  }, [outerStore, store, bricks, graph, id, inside, compiled, run])
  useLayoutEffect(() => store.getState().select(inner === undefined ? [] : [inner]), [store, inner])
  // A nested instance opens in this dialog, not in another one on top.
  useEffect(
    () =>
      store.subscribe(({ overlay, set }) => {
        if (!overlay) return
        set({ overlay: undefined })
        if (overlay.kind === 'custom-inside') outerStore.getState().set({ overlay })
      }),
    [store, outerStore],
  )

  const isStale = run.state === 'done' && staleReason(run.graph, graph, id) !== undefined
  return (
    <InnerEditorProvider store={store} shell={shell}>
      {isStale && <p className="border-line border-b bg-warn-soft px-4 py-1.5 text-xs">{texts.outdated}</p>}
      <CustomBrickCanvas>
        <ErrorBoundary key={selected}>{selected === '' ? <Overview instance={instance} /> : <BrickPanel />}</ErrorBoundary>
      </CustomBrickCanvas>
    </InnerEditorProvider>
  )
}

/** The instance’s values, and where its ports lead. */
function Overview({ instance: { definition, parameters, inputs, outputs, rows } }: { instance: Instance }) {
  const nameOf = useStepName()
  const shown = parameters.filter(({ name }) => !rows || name !== definition.repeat?.key)
  const endOf = (ref: PortRef | undefined) => (ref ? `${nameOf(ref.node)}: ${ref.port}` : '')
  return (
    <div className="flex flex-col gap-4 px-4 py-3 text-xs [overflow-wrap:anywhere]">
      {definition.help !== '' && <p className="whitespace-pre-wrap text-ink-2">{definition.help}</p>}
      <Facts title={texts.values} rows={shown.map((one) => ({ ...one, text: formatParameter(one, one.default) || texts.notSet }))} />
      <Facts
        title={texts.inputs}
        rows={definition.inputs.map((one) => ({ ...one, text: [...new Set((inputs.get(one.name) ?? []).map(endOf))].join(', ') }))}
      />
      <Facts title={texts.outputs} rows={definition.outputs.map((one) => ({ ...one, text: endOf(outputs.get(one.name)) }))} />
      <p className="text-ink-3">{texts.select}</p>
    </div>
  )
}

function Facts({ title, rows }: { title: string; rows: readonly { name: string; label: string; text: string }[] }) {
  if (rows.length === 0) return null
  return (
    <section>
      <h3 className="mb-1 font-medium text-ink-2">{title}</h3>
      <dl className="rounded-2 border border-line bg-field">
        {rows.map(({ name, label, text }) => (
          <div key={name} className="border-line border-t px-2 py-1 first:border-t-0">
            <dt className="text-2xs text-ink-3">{label || name}</dt>
            <dd className="figures line-clamp-4">{text}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

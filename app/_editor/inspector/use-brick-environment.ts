'use client'
import { useMemo, useState } from 'react'
import type { GraphNode } from '@/engine/core'
import { useBrickLayouts } from '../canvas/nodes/brick-layouts-context'
import { traceOf } from '../dry-run/view'
import { useSs58Prefix } from '../show/use-chains'
import { currentNotes } from '../source/refusals'
import { useEditor } from '../state/context'
import { resolveCurrentInputs } from './data/current-inputs'
import { type FormEnvironment, InsertTargets } from './form-environment'

/** Returns the environment of a brick’s form: its port types, its current inputs, its last outputs and its diagnostics. */
export function useBrickEnvironment(node: GraphNode): FormEnvironment & { outputs: Readonly<Record<string, string>> } {
  const graph = useEditor((state) => state.history.present)
  const run = useEditor((state) => state.dry.run)
  const seenBy = useEditor((state) => state.dry.seenBy)
  const edited = useEditor((state) => state.dry.inputs[node.id])
  const all = useEditor((state) => state.compiled.problems)
  const view = useEditor((state) => state.compiled.views[node.id])
  const brickLayout = useBrickLayouts().get(node.id)
  const ss58Prefix = useSs58Prefix()
  const [targets] = useState(() => new InsertTargets())
  const result = run.state === 'done' ? run.result : undefined
  const { wires } = graph
  const { pins } = graph.meta
  // The graph changes on every keystroke, but a brick’s inputs depend only on its wires and pins.
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above
  const inputs = useMemo(
    () => resolveCurrentInputs(graph, node.id, { result, seenBy, edited }),
    [wires, pins, node.id, result, seenBy, edited],
  )
  const types = useMemo(
    () =>
      Object.fromEntries(
        Object.entries(view?.inputs ?? {}).flatMap(([port, { wired, accepts }]) => {
          const type = wired ?? accepts.find((one) => one !== 'any') ?? 'json'
          return type === 'signal' ? [] : [[port, type]]
        }),
      ),
    [view],
  )
  const outputs = useMemo(
    () =>
      Object.fromEntries(
        (brickLayout?.ports ?? []).flatMap(({ id, side, type }) => (side === 'right' || side === 'bottom' ? [[id, type]] : [])),
      ),
    [brickLayout],
  )
  // A field’s frame shows what is unfinished, so that the widgets inside it mark only what is wrong.
  const diagnostics = useMemo(() => all.filter((one) => one.node === node.id && one.kind !== 'unfinished'), [all, node.id])
  const trace = useMemo(() => (result ? traceOf(result, node.id, seenBy) : undefined), [result, node.id, seenBy])
  const notes = useMemo(() => (run.state === 'done' ? currentNotes(run, node, seenBy) : {}), [run, node, seenBy])
  return useMemo(
    () => ({
      inputs: types,
      outputs,
      seen: { inputs, outputs: trace?.outputs ?? {}, notes },
      diagnostics,
      targets,
      ss58Prefix,
    }),
    [types, outputs, inputs, trace, notes, diagnostics, targets, ss58Prefix],
  )
}

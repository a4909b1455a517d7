'use client'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { lazyComponent } from '@/app/_ui/lazy-component'
import type { Brick, BrickKind } from '@/bricks/kit'
import {
  type Diagnostic,
  describeAccepted,
  type Graph,
  type GraphNode,
  INPUT_VALUES,
  inputValues,
  type NodeView,
  portsOf,
  typeableTypes,
} from '@/engine/core'
import { setInputValue } from '../edit/config'
import { commitSetting } from '../parameters/commit-setting'
import { Promotable } from '../parameters/promotable'
import { proposeInputParameter } from '../parameters/propose-parameter'
import { useEditor, useEditorStore } from '../state/context'
import type { Problem } from '../state/problems'
import { editorTexts } from '../texts'
import { formatShape, placeholderOfShape } from './describe-shape'
import { fieldMessages } from './field-messages'
import { ProblemFixes } from './fix-buttons'
import { formFields, isFieldRelevant } from './schema-fields'

const ValueMenu = lazyComponent(() => import('./value-menu').then((module) => module.ValueMenu))

/** An input into which a value may be typed. */
export interface OpenInput {
  port: string
  title: string
  type: string
  value: string | undefined
}

/**
 * Returns the unwired inputs of a brick that accept a typed value. An empty input is left out if a setting covers it, as settings do
 * for all optional inputs of observe bricks.
 */
export function openInputs(node: GraphNode, kind: BrickKind, view: NodeView | undefined, { wires }: Pick<Graph, 'wires'>): OpenInput[] {
  const values = inputValues(node)
  return Object.entries(view?.inputs ?? {}).flatMap(([port, { title, accepts, optional, setting }]) => {
    const types = typeableTypes({ accepts })
    const isWired = wires.some(({ to }) => to.node === node.id && to.port === port)
    const value = Object.hasOwn(values, port) ? values[port] : undefined
    const hasSetting = setting !== undefined || (optional && kind === 'observe')
    if (isWired || types.length === 0 || (value === undefined && hasSetting)) return []
    return [{ port, title, type: describeAccepted(types), value }]
  })
}

/** Returns the input whose typed value a diagnostic is about, if any. That input’s field shows the diagnostic. */
export function typedInputOf({ path, port }: Diagnostic, node: GraphNode, { wires }: Pick<Graph, 'wires'>): string | undefined {
  if (path !== undefined) return path.startsWith(`${INPUT_VALUES}.`) ? path.slice(INPUT_VALUES.length + 1) : undefined
  const isWired = wires.some(({ to }) => to.node === node.id && to.port === port)
  return port !== undefined && !isWired && Object.hasOwn(inputValues(node), port) ? port : undefined
}

/** A field for each input without a wire. */
export function TypedInputs({ node, brick, diagnostics }: { node: GraphNode; brick: Brick; diagnostics: readonly Problem[] }) {
  const texts = editorTexts.inspector
  const store = useEditorStore()
  const view = useEditor((state) => state.compiled.views[node.id])
  const graph = useEditor((state) => state.history.present)
  const readOnly = useEditor((state) => state.readOnly)
  // The arguments of a Substrate brick have their fields among the settings.
  const hasOwnFields = formFields(brick).some(
    ({ name, widget }) => widget === 'substrate-arguments' && isFieldRelevant(brick, node.config, name),
  )
  const open = openInputs(node, brick.kind, view, graph).filter(({ value }) => !hasOwnFields || value !== undefined)
  if (open.length === 0) return null
  const { [INPUT_VALUES]: _, ...settings } = node.config
  const ports = portsOf(brick, settings)
  return (
    <fieldset className="mt-2 flex min-w-0 flex-col gap-1" disabled={readOnly} onBlur={() => store.getState().endUndoStep()}>
      <legend className="mb-1.5 font-strong text-sm">{texts.inputs}</legend>
      {open.map(({ port, title, type, value }) => {
        const shape = ports[port]?.shape
        const problems = diagnostics.filter((one) => typedInputOf(one, node, graph) === port)
        return (
          <Promotable
            key={port}
            setting={{ node: node.id, path: [INPUT_VALUES, port] }}
            title={title}
            propose={(now) => proposeInputParameter(now, node, port, title, type)}
          >
            {(action) => (
              <div data-field={`${INPUT_VALUES}.${port}`} className="[overflow-wrap:anywhere]">
                <Field
                  label={<span className="[overflow-wrap:normal]">{title}</span>}
                  hint={
                    <span className="flex items-baseline gap-1.5">
                      <span className="figures text-right">{shape ? formatShape(shape) : type}</span>
                      {action}
                    </span>
                  }
                  {...fieldMessages(problems)}
                >
                  <div className="flex gap-1.5">
                    <TextInput
                      mono
                      value={value ?? ''}
                      placeholder={shape ? texts.typeLike(placeholderOfShape(shape)) : texts.typeValue}
                      onChange={({ target }) => {
                        const text = target.value === '' ? undefined : target.value
                        const edit = () => setInputValue(store.getState().history.present, node.id, port, text)
                        commitSetting(store, { node: node.id, path: [INPUT_VALUES, port], value: text, edit }, `input:${node.id}:${port}`)
                      }}
                    />
                    {value === undefined && !readOnly && <ValueMenu node={node.id} port={port} title={title} />}
                  </div>
                </Field>
                <ProblemFixes diagnostics={problems} className="mt-1 mb-2" />
              </div>
            )}
          </Promotable>
        )
      })}
    </fieldset>
  )
}

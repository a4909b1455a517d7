'use client'
import type { Brick } from '@/bricks/kit'
import { type BrickDefinition, type Diagnostic, expandGraph, type GraphNode, type Parameter, ROWS, repeatOf, valueAt } from '@/engine/core'
import { commitSetting } from '../../parameters/commit-setting'
import { ParameterField } from '../../parameters/fields/parameter-field'
import { messagesOf } from '../../parameters/fields/parameter-problems'
import { resolveField } from '../../parameters/fields/resolve-field'
import { Promotable } from '../../parameters/promotable'
import { proposeParameter } from '../../parameters/propose-parameter'
import { useEditor, useEditorStore } from '../../state/context'
import { ProblemFixes } from '../fix-buttons'
import { ShowInside } from '../problems'
import { instanceTexts } from './texts'

/** How many of a field’s problems offer their fixes at a time. A table can have one in every row. */
const MAX_FIXED_PROBLEMS = 5

interface InstanceFormProps {
  node: GraphNode
  brick: Brick
  definition: BrickDefinition
  diagnostics: readonly Diagnostic[]
}

/** The parameters of a custom brick, as the settings of one instance. */
export function InstanceForm({ node, brick, definition, diagnostics }: InstanceFormProps) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  // The catalogue is mutated in place as bricks load, but `bricks` is replaced. Subscribing to it re-renders the form with their widgets.
  useEditor((state) => state.bricks)
  // A widget may read other settings of its brick, so it gets the inner bricks with this instance’s values.
  const { instances } = expandGraph(graph)
  const repeat = repeatOf(node, definition)
  const { nodes, parameters } = instances.get(repeat ? (instances.get(node.id)?.nodes[0]?.id ?? '') : node.id) ?? definition
  if (parameters.length === 0) return <p className="text-ink-3 text-xs">{instanceTexts.noSettings}</p>
  const fields = definition.parameters.flatMap((parameter, at) =>
    parameter.name === repeat?.key
      ? []
      : [{ parameter, resolved: resolveField({ ...graph, nodes }, catalogue, { ...parameter, settings: parameters[at]?.settings ?? [] }) }],
  )
  if (repeat) {
    const parameter: Parameter = { name: ROWS, label: repeat.label, type: 'list', settings: [{ node: node.id, path: [ROWS] }] }
    fields.unshift({ parameter, resolved: resolveField(graph, catalogue, parameter) })
  }
  return (
    <form className="flex flex-col gap-2" onSubmit={(event) => event.preventDefault()} onBlur={() => store.getState().endUndoStep()}>
      {fields.map(({ parameter, resolved }) => {
        const { name } = parameter
        const setting = { node: node.id, path: [name] }
        const problems = diagnostics.filter(({ path }) => path?.split('.')[0] === name)
        const inner = problems.find(({ inside }) => inside)
        return (
          <div key={name} data-field={name} className="min-w-0">
            <Promotable setting={setting} title={parameter.label} propose={(now) => proposeParameter(now, node, brick, name)}>
              {(action) => (
                <ParameterField
                  clearsToDefault
                  resolved={resolved}
                  problems={problems}
                  value={valueAt(node.config, [name])}
                  {...messagesOf(problems)}
                  action={action}
                  below={
                    <>
                      <ProblemFixes diagnostics={problems.slice(0, MAX_FIXED_PROBLEMS)} className="mt-1" />
                      {inner && <ShowInside diagnostic={inner} />}
                    </>
                  }
                  onChange={(value) =>
                    commitSetting(store, { ...setting, value, standard: parameter.default }, `config:${node.id}:${name}`)
                  }
                />
              )}
            </Promotable>
          </div>
        )
      })}
    </form>
  )
}

'use client'
import { Button } from '@/app/_ui/controls/button'
import type { Brick } from '@/bricks/kit'
import { type BrickDefinition, type GraphNode, INPUT_VALUES, ROWS, repeatOf } from '@/engine/core'
import { openCustomBrick, unpack } from '../../commands/custom'
import { useRun } from '../../commands/use-run'
import { UpdateOffer } from '../../custom/update/update-offer'
import { useEditor } from '../../state/context'
import type { Problem } from '../../state/problems'
import { Problems } from '../problems'
import { openInputs, TypedInputs } from '../typed-inputs'
import { InnerTargets } from './inner-targets'
import { InstanceForm } from './instance-form'
import { RowResults } from './row-results'
import { instanceTexts as texts } from './texts'

interface InstancePanelProps {
  node: GraphNode
  brick: Brick
  definition: BrickDefinition
  diagnostics: readonly Problem[]
}

/** The inspector’s body for an instance of a custom brick: its help, settings, typed inputs, targets and problems. */
export function InstancePanel({ node, brick, definition, diagnostics }: InstancePanelProps) {
  const perform = useRun()
  const readOnly = useEditor((state) => state.readOnly)
  const view = useEditor((state) => state.compiled.views[node.id])
  const wires = useEditor((state) => state.history.present.wires)
  const repeat = repeatOf(node, definition)
  const paths = new Set([
    ...definition.parameters.flatMap(({ name }) => (name === repeat?.key ? [] : [name])),
    ...openInputs(node, brick.kind, view, { wires }).map(({ port }) => `${INPUT_VALUES}.${port}`),
  ])
  const isAtField = ({ path = '' }: Problem) => paths.has(path) || (repeat !== undefined && path.split('.')[0] === ROWS)
  // The fields of parameters mark only what is wrong, so a step is listed below them.
  const hasField = (problem: Problem) => problem.kind !== 'unfinished' && isAtField(problem)
  return (
    <div className="min-w-0 px-4 pb-4">
      {repeat && <RowResults node={node.id} />}
      <div className="mb-3 flex flex-col gap-2">
        {definition.help !== '' && <p className="whitespace-pre-line text-ink-2 text-xs [overflow-wrap:anywhere]">{definition.help}</p>}
        <div className="flex gap-1.5">
          <Button size="sm" onClick={() => perform(openCustomBrick)}>
            {texts.open}
          </Button>
          {!readOnly && (
            <Button size="sm" onClick={() => perform(unpack)}>
              {texts.unpack}
            </Button>
          )}
        </div>
        <UpdateOffer node={node} />
      </div>
      <fieldset role="none" disabled={readOnly} className="min-w-0">
        <InstanceForm node={node} brick={brick} definition={definition} diagnostics={diagnostics.filter(hasField)} />
        <TypedInputs node={node} brick={brick} diagnostics={diagnostics} />
        <InnerTargets node={node} />
      </fieldset>
      <Problems diagnostics={diagnostics.filter((one) => !hasField(one))} />
    </div>
  )
}

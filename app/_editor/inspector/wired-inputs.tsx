'use client'
import { brickLabel, findBrick, type PortRef, portLabel } from '@/engine/core'
import { valueNameOf } from '../frequency/condition-subject'
import { useEditor } from '../state/context'
import { editorTexts } from '../texts'
import { ValueMenu } from './value-menu'

const texts = editorTexts.inspector

/** Names the value that each wired input of a brick receives, and offers the workflow’s other values in its place. */
export function WiredInputs({ node }: { node: string }) {
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const inputs = useEditor((state) => state.compiled.views[node]?.inputs)
  const readOnly = useEditor((state) => state.readOnly)
  function nameOf(output: PortRef): string {
    const source = graph.nodes.find(({ id }) => id === output.node)
    const label = source ? brickLabel(source, findBrick(catalogue, source.brick, source.version)) : output.node
    return valueNameOf(output, graph, catalogue) ?? label
  }
  return Object.entries(inputs ?? {}).map(([port, input]) => {
    const wire = graph.wires.find(({ to }) => to.node === node && to.port === port)
    if (!wire || port === 'run') return null
    const title = portLabel(port, input)
    return (
      <div key={port} className="mb-2 flex min-h-control items-center gap-2 text-xs">
        <span className="max-w-24 shrink-0 truncate font-medium text-ink-2">{title}</span>
        <span className="text-ink-3">{texts.wiredFrom}</span>
        <span className="figures min-w-0 flex-1 [overflow-wrap:anywhere]">{nameOf(wire.from)}</span>
        {!readOnly && <ValueMenu node={node} port={port} title={title} label={texts.changeValue} />}
      </div>
    )
  })
}

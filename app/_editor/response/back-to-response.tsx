'use client'
import { ArrowLeft } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { findBrick, type GraphNode } from '@/engine/core'
import { useEditor, useEditorStore } from '../state/context'
import { responseTexts as texts } from './texts'

/** Leads from a brick that reads a response, or from the guard after that reader, back to the response. */
export function BackToResponse({ node }: { node: GraphNode }) {
  const store = useEditorStore()
  const source = useEditor(({ history: { present }, catalogue }) => {
    const brickOf = ({ brick, version }: GraphNode) => findBrick(catalogue, brick, version)
    const before = ({ id }: GraphNode) =>
      present.nodes.filter((each) => present.wires.some(({ from, to }) => from.node === each.id && to.node === id && to.port !== 'run'))
    const readers = brickOf(node)?.flow?.checksAge ? before(node) : [node]
    return readers
      .filter(({ config }) => config.confirmed)
      .flatMap(before)
      .find((each) => brickOf(each)?.editor?.document)?.id
  })
  const isAgeUnchecked = useEditor(({ history: { present }, compiled }) => {
    const hasTime = compiled.views[node.id]?.outputs.time !== undefined
    return hasTime && !present.wires.some(({ from }) => from.node === node.id && from.port === 'time')
  })
  if (source === undefined) return null
  return (
    <>
      <Button
        size="sm"
        variant="ghost"
        className="-ml-2 self-start text-accent"
        icon={<ArrowLeft size={13} aria-hidden="true" />}
        onClick={() => {
          store.getState().select([source])
          store.getState().canvas?.reveal(source)
        }}
      >
        {texts.back}
      </Button>
      {isAgeUnchecked && <p className="order-last text-2xs text-ink-3">{texts.noMaxAge}</p>}
    </>
  )
}

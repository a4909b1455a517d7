'use client'
import { useMemo } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { type GraphNode, listMigrations } from '@/engine/core'
import { useEditor } from '../state/context'
import { editorTexts } from '../texts'
import { useFix } from '../use-fix'

const texts = editorTexts.inspector.outdated

/** Stands in for the form of a brick that has kept an earlier version, because today’s form would show its settings with another meaning. */
export function OutdatedBrick({ node }: { node: GraphNode }) {
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const applyFix = useFix()
  const migration = useMemo(() => listMigrations(graph, catalogue).find((one) => one.node === node.id), [graph, catalogue, node.id])
  if (!migration) return null
  const { brick, version, config } = migration
  const title = texts.upgrade(brick.title)
  return (
    <div className="flex flex-col items-start gap-2 text-xs">
      <p className="text-ink-2">
        {texts.lead(node.version)} {migration.verdict !== 'same' && migration.change}
      </p>
      <Button variant="primary" size="sm" onClick={() => applyFix({ kind: 'upgrade-node', title, node: node.id, version, config })}>
        {title}
      </Button>
      <pre className="figures w-full overflow-x-auto rounded-2 border border-line bg-field p-2 text-2xs">
        {JSON.stringify(node.config, null, 2)}
      </pre>
    </div>
  )
}

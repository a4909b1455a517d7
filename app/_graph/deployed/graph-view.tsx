'use client'
import { Download } from 'lucide-react'
import { graphFile } from '@/app/_client/graph-file'
import { saveFile } from '@/app/_client/save-file'
import type { Drawing } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Fold } from '@/app/_ui/layout/fold'
import { NamedGraph } from './named-graph'
import { deployedGraphTexts as texts } from './texts'

/** A read-only view of a deployed graph: its bricks by name, the settings of the selected one, and its notes. */
export function DeployedGraphView({ deployed }: { deployed: Drawing }) {
  const { graph, source, version } = deployed
  const { notes = [] } = graph.meta
  function save() {
    const { name, text } = graphFile(graph)
    saveFile(name, text)
  }
  return (
    <>
      <NamedGraph graph={graph} description={deployed} label={texts.bricks(version)} />
      {notes.length > 0 && (
        <Fold isStatic title={texts.notes} className="border-line border-t px-4 py-1 text-ink-2 text-xs open:pb-3">
          {notes.map(({ id, text }) => (
            <p key={id} className="whitespace-pre-wrap break-words">
              {text}
            </p>
          ))}
        </Fold>
      )}
      <div className="flex items-center justify-between gap-3 border-line border-t px-4 py-2 text-ink-3 text-xs">
        <p>
          {texts.press} {source === 'bundle' && texts.fromBundle}
        </p>
        <Button size="sm" variant="ghost" icon={<Download size={14} aria-hidden="true" />} onClick={save}>
          {texts.save}
        </Button>
      </div>
    </>
  )
}

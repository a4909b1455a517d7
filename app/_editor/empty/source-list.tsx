'use client'
import { Plus } from 'lucide-react'
import { useMemo } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Select } from '@/app/_ui/controls/select'
import type { GraphNode } from '@/engine/core'
import { confirmedSettings, heldRangeOf, MAX_SOURCES } from '@/engine/workflow/source'
import { setNamed } from '../edit/config'
import { useEditor, useEditorStore } from '../state/context'
import { guideSourceTexts as texts } from '../texts/guide-sources'
import { countCompared, describeSources, minSourcesIn, warnAboutSources } from './source-notes'

/** Lists the sources of a Sources brick with their guards, and offers another source and their minimum count. */
export function SourceList({ node, onAdd }: { node: GraphNode; onAdd: () => void }) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const warnings = useMemo(() => warnAboutSources(graph, node), [graph, node])
  const sources = describeSources(confirmedSettings(graph, node))
  const compared = countCompared(node)
  const isHeld = heldRangeOf(graph, node.id) !== undefined
  return (
    <div className="flex flex-col gap-1.5 border-line border-b pb-2.5 text-xs">
      <ul aria-label={texts.label} className="flex flex-col gap-0.5 text-ink-2">
        {sources.map((source, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: an invalid entry has no name
          <li key={at} className="break-words">
            {source && <span className="font-medium text-ink">{source.heading}: </span>}
            {source ? source.guards : texts.invalid}
          </li>
        ))}
      </ul>
      {warnings.map((warning) => (
        <p key={warning} role="alert" className="text-warn">
          {warning}
        </p>
      ))}
      {node.config.isPrice === true && <p className="text-ink-2">{texts.marketPrice}</p>}
      {(isHeld || compared === 2) && <p className="text-ink-2">{isHeld ? texts.oneProvider : texts.twoSources}</p>}
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1.5 empty:hidden">
        {sources.length < MAX_SOURCES && (
          <Button size="sm" icon={<Plus size={14} aria-hidden="true" />} onClick={onAdd}>
            {texts.another}
          </Button>
        )}
        {compared > 1 && (
          <div className="flex items-center gap-2 text-ink-2">
            <span aria-hidden="true">{texts.minSources}</span>
            <div className="w-20">
              <Select
                size="sm"
                label={texts.minSources}
                value={String(minSourcesIn(node))}
                options={Array.from({ length: compared }, (_, at) => ({ value: String(at + 1), label: texts.ofSources(at + 1, compared) }))}
                onValueChange={(min) => store.getState().commit((now) => setNamed(now, node.id, 'minSources', Number(min)))}
              />
            </div>
          </div>
        )}
      </div>
    </div>
  )
}

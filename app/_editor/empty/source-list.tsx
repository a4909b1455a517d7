'use client'
import { Plus } from 'lucide-react'
import { useMemo } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Select } from '@/app/_ui/controls/select'
import { setNamed } from '../edit/config'
import { useEditor, useEditorStore } from '../state/context'
import { guideSourceTexts as texts } from '../texts/guide-sources'
import type { FoundSources } from './find-sources'
import { canAddSource, describeGuards, findSpread, nameSource } from './source-notes'

/** Lists the confirmed sources with their guards, and offers another source and the minimum count of their median. */
export function SourceList({ found, samples, onAdd }: { found: FoundSources; samples: ReadonlyMap<string, string>; onAdd: () => void }) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const spread = useMemo(() => findSpread(graph, found, samples), [graph, found, samples])
  const { sources, values, median } = found
  return (
    <div className="flex flex-col gap-1.5 border-line border-b pb-2.5 text-xs">
      <ul aria-label={texts.label} className="flex flex-col gap-0.5 text-ink-2">
        {sources.map((source) => (
          <li key={source.reader.id} className="break-words">
            <span className="font-medium text-ink">{nameSource(source)}:</span> {describeGuards(source)}
          </li>
        ))}
      </ul>
      {spread && (
        <p role="alert" className="text-warn">
          {spread}
        </p>
      )}
      {values.length === 2 && <p className="text-ink-2">{texts.twoSources}</p>}
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1.5 empty:hidden">
        {canAddSource(found) && (
          <Button size="sm" icon={<Plus size={14} aria-hidden="true" />} onClick={onAdd}>
            {texts.another}
          </Button>
        )}
        {median && (
          <div className="flex items-center gap-2 text-ink-2">
            <span aria-hidden="true">{texts.minSources}</span>
            <div className="w-20">
              <Select
                size="sm"
                label={texts.minSources}
                value={String(median.list.config.minItems ?? 1)}
                options={values.map((_, at) => ({ value: String(at + 1), label: texts.ofSources(at + 1, values.length) }))}
                onValueChange={(min) => store.getState().commit((now) => setNamed(now, median.list.id, 'minItems', Number(min)))}
              />
            </div>
          </div>
        )}
      </div>
    </div>
  )
}

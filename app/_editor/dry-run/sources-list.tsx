'use client'
import { useMemo } from 'react'
import { Select } from '@/app/_ui/controls/select'
import { Badge } from '@/app/_ui/display/badge'
import { SOURCE_FAULTS, type SourceFault, sourcesOf } from '@/engine/core'
import { useEditor, useEditorStore } from '../state/context'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { type SourceRow, sourceRows } from './source-rows'

const ANSWERS = 'answers'

/** Lists the workflow’s sources, each with the fault to inject in the next dry run and its result in the last one. */
export function SourcesList() {
  const texts = dryRunPanelTexts
  const store = useEditorStore()
  const catalogue = useEditor((state) => state.catalogue)
  const compiled = useEditor((state) => state.compiled.ready?.compiled)
  const faults = useEditor((state) => state.dry.sources)
  const result = useEditor(({ dry: { run } }) => (run.state === 'done' ? run.result : undefined))
  const n = useEditor((state) => state.dry.n)
  const rows = useMemo(
    () => (compiled ? sourceRows(sourcesOf(compiled, catalogue), faults, result) : []),
    [compiled, catalogue, faults, result],
  )
  if (rows.length === 0) return null
  function setSourceFault(name: string, fault: SourceFault | undefined, workers: number | undefined) {
    const { dry, set } = store.getState()
    const { [name]: _, ...others } = dry.sources
    const sources = fault === undefined ? others : { ...others, [name]: { fault, ...(workers === undefined ? {} : { workers }) } }
    set({ dry: { ...dry, sources } })
  }
  return (
    <section className="border-line border-b px-4 py-3">
      <header className="mb-1 flex items-baseline justify-between gap-3">
        <h3 className="font-strong text-sm">{texts.sources}</h3>
        <span className="text-ink-3 text-xs">{texts.perSource}</span>
      </header>
      <ul>
        {rows.map((row) => (
          <li key={row.name} className="min-h-7 py-px text-xs">
            <div className="flex items-center gap-2">
              <span className="min-w-0 flex-1 truncate" title={row.name}>
                {row.label}
              </span>
              <Note row={row} />
              <span className="w-26 shrink-0">
                <Select
                  size="sm"
                  label={texts.answersOf(row.label)}
                  className="border-transparent bg-transparent px-1 text-ink-2"
                  value={row.fault ?? ANSWERS}
                  onValueChange={(chosen) => setSourceFault(row.name, chosen === ANSWERS ? undefined : chosen, row.workers)}
                  options={[
                    { value: ANSWERS, label: texts.answers },
                    ...SOURCE_FAULTS.map((fault) => ({
                      value: fault,
                      label: texts.sourceFaults[fault][0],
                      note: texts.sourceFaults[fault][1],
                    })),
                  ]}
                />
              </span>
            </div>
            {row.fault !== undefined && (
              <div className="mb-1 flex items-center justify-end gap-1 text-ink-3">
                {texts.atWorkers}
                <span className="w-30">
                  <Select
                    size="sm"
                    label={texts.workersOf(row.label)}
                    className="border-transparent bg-transparent px-1 text-ink-2"
                    value={String(Math.min(row.workers ?? n, n))}
                    onValueChange={(count) => setSourceFault(row.name, row.fault, Number(count) >= n ? undefined : Number(count))}
                    options={Array.from({ length: n }, (_, index) => ({
                      value: String(n - index),
                      label: index === 0 ? texts.allWorkers(n) : texts.ofWorkers(n - index, n),
                    }))}
                  />
                </span>
              </div>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}

/** What happened to a source in the last dry run: `451 in Ashburn`. */
function Note({ row: { note, asked } }: { row: SourceRow }) {
  const texts = dryRunPanelTexts
  if (!note) return null
  const [city] = note.cities
  const what = note.status ?? texts.leftOut
  return (
    <Badge tone="warn" icon={null} title={note.text} className="min-w-0 max-w-32">
      <span className="truncate">
        {note.cities.length === 1 && city !== undefined ? texts.inCity(what, city) : texts.atSome(what, note.cities.length, asked)}
      </span>
    </Badge>
  )
}

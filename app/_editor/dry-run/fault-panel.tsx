'use client'
import { markTexts } from '@/app/_graph/marks/texts'
import { WorkerSquares } from '@/app/_graph/marks/worker-squares'
import { planWorkers } from '@/app/_graph/marks/workers'
import { Button } from '@/app/_ui/controls/button'
import { Slider } from '@/app/_ui/controls/slider'
import { SimulatedBadge } from '@/app/_ui/display/badge'
import { type FaultKind, quorumOf } from '@/engine/core'
import { useEditor, useEditorStore } from '../state/context'
import type { DryRunState } from '../state/dry-run'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { haveFaultsChanged } from './changed-faults'
import { marksSoFar } from './progress'
import { SeedBox } from './seed-box'
import { SourcesList } from './sources-list'
import { marksOf } from './view'

const KINDS = ['crash', 'lag', 'lie', 'collude', 'equivocate'] as const satisfies readonly FaultKind[]
const TONES = { crash: 'warn', lag: 'warn', lie: 'bad', collude: 'bad', equivocate: 'bad' } as const

/** The settings of the next dry run: injected worker and source faults, the committee size and the seed. */
export function FaultPanel() {
  return (
    <>
      <WorkerFaults />
      <SourcesList />
      <SeedBox />
    </>
  )
}

/** A slider for each kind of faulty worker, under the committee that they affect. */
export function WorkerFaults() {
  const texts = dryRunPanelTexts
  const store = useEditorStore()
  const dry = useEditor((state) => state.dry)
  const { n, faults, sources, run } = dry
  const { q, f } = quorumOf(n)
  const faulty = KINDS.reduce((sum, kind) => sum + (faults[kind] ?? 0), 0)
  const marks =
    run.state === 'running'
      ? marksSoFar(run.answers, n)
      : run.state === 'done' && run.result.committee.n === n && !haveFaultsChanged(run, dry)
        ? marksOf(run.result)
        : planWorkers(n, q)
  const change = (next: Partial<DryRunState>) => store.getState().set({ dry: { ...store.getState().dry, ...next } })
  const untouched = faulty === 0 && Object.keys(sources).length === 0
  return (
    <>
      <header className="flex items-center gap-2.5 px-4 pt-3 pb-2">
        <h2 className="font-strong text-md">{texts.faults}</h2>
        <SimulatedBadge>{texts.simulated}</SimulatedBadge>
        <Button
          variant="ghost"
          size="sm"
          className="ml-auto"
          disabledReason={untouched ? texts.noFaults : undefined}
          onClick={() => change({ faults: {}, sources: {} })}
        >
          {texts.reset}
        </Button>
      </header>
      <div className="border-line border-b px-4 pb-4">
        <div className="mb-2 flex justify-between text-xs">
          <span>{texts.faulty(faulty, n)}</span>
          <span className={faulty <= f ? 'text-ok' : 'text-bad'}>{faulty <= f ? texts.holds(f) : texts.tooMany(f)}</span>
        </div>
        <WorkerSquares
          workers={marks}
          q={q}
          label={texts.faulty(faulty, n)}
          agreeCaption={markTexts.quorum.needed(q)}
          spareCaption={markTexts.quorum.spare(f)}
        />
      </div>
      <div className="flex flex-col gap-2 border-line border-b px-4 py-3">
        {KINDS.map((kind) => {
          const count = faults[kind] ?? 0
          const others = faulty - count
          return (
            <div key={kind} className="grid grid-cols-[6.5rem_1fr_1.5rem] items-center gap-3">
              <span className="min-w-0">
                <span className="block font-medium text-xs leading-tight">{texts.kinds[kind][0]}</span>
                <span className="block truncate text-2xs text-ink-3">{texts.kinds[kind][1]}</span>
              </span>
              <Slider
                label={texts.kinds[kind][0]}
                valueText={`${count} ${texts.workers}`}
                value={count}
                min={0}
                max={n}
                tone={TONES[kind]}
                onValueChange={(next) => change({ faults: { ...faults, [kind]: Math.min(next, n - others) } })}
              />
              <span className="figures text-right text-xs">{count}</span>
            </div>
          )
        })}
      </div>
    </>
  )
}

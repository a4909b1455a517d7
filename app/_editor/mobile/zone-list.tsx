'use client'
import type { BrickLayout } from '@/app/_graph/brick-layout'
import { BrickTile } from '@/app/_graph/marks/brick-icon'
import { TypeGlyph } from '@/app/_graph/marks/type-glyph'
import { WorkerSquares } from '@/app/_graph/marks/worker-squares'
import { ZoneCaption } from '@/app/_graph/marks/zone-mark'
import { quorumOf } from '@/engine/core'
import { cx } from '../../_ui/cx'
import { lazyComponent } from '../../_ui/lazy-component'
import { useBrickLayouts } from '../canvas/nodes/brick-layouts-context'
import { branchTaken, outcomeOf } from '../canvas/nodes/brick-outcome'
import { CustomMark } from '../canvas/nodes/custom-mark'
import { DemoDataLabel } from '../dry-run/demo-data-label'
import { failingBrick } from '../dry-run/failing-brick'
import { staleReason } from '../dry-run/stale-reason'
import { marksOf, outcomeSentence } from '../dry-run/view'
import { summariseGraph } from '../edit/summary'
import { PROBLEM_STYLES, ProblemMark } from '../show/problem-mark'
import { useChainName, useSs58Prefix } from '../show/use-chains'
import { formatPortValue } from '../show/values'
import { useEditor, useEditorStore } from '../state/context'
import { mostUrgent } from '../state/shown-problems'
import { cardTexts } from '../texts/cards'
import { dataTexts } from '../texts/data'

const RunResult = lazyComponent(() => import('../dry-run/result/run-result').then(({ RunResult }) => RunResult), { rare: true })
const WorkerFaults = lazyComponent(() => import('../dry-run/fault-panel').then(({ WorkerFaults }) => WorkerFaults), { rare: true })

const ZONE_STYLES = {
  worker: 'border-zone-head-line bg-zone-head',
  agreed: 'border-zone-agreed-line bg-zone-agreed',
  chain: 'border-zone-chain-line bg-zone-chain',
} as const

/** Shows the workflow on a phone as a list by zone, with the last dry run’s values. */
export function ZoneList({ onChoose }: { onChoose?: () => void }) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const { run, n, seenBy } = useEditor((state) => state.dry)
  const brickLayouts = useBrickLayouts()
  const catalogue = useEditor((state) => state.catalogue)
  const compiled = useEditor((state) => state.compiled)
  const selection = useEditor((state) => state.selection)
  const sentences = summariseGraph(graph, catalogue, compiled, n, useChainName())
  const prefix = useSs58Prefix()
  const { q } = quorumOf(n)
  const result = run.state === 'done' ? run.result : undefined
  const showsFaults = useEditor((state) => state.aside === 'faults') && run.state !== 'none'
  // The previous result stays during the next run, so that a slider does not move under the finger.
  const shown = run.state === 'running' && showsFaults ? run.before : run
  const blamed = run.state === 'done' ? failingBrick(run, catalogue) : undefined
  // A trigger is drawn above the brick that it starts, and often a little to its right.
  const rank = (id: string) => (brickLayouts.get(id)?.kind === 'trigger' ? 0 : 1)
  const rows = [...graph.nodes].sort((a, b) => rank(a.id) - rank(b.id) || a.position.x - b.position.x || a.position.y - b.position.y)
  return (
    <div className="flex flex-col gap-3 p-4">
      {shown?.state === 'done' && (
        <section className="rounded-3 border border-line bg-raised p-3.5">
          <div className="mb-2 flex flex-col items-start gap-1.5 *:last:w-full">
            <DemoDataLabel />
            <RunResult run={shown} />
          </div>
          {!showsFaults && (
            <WorkerSquares workers={marksOf(shown.result)} q={shown.result.committee.q} label={outcomeSentence(shown.result)} />
          )}
        </section>
      )}
      {showsFaults && (
        <section className="rounded-3 border border-line bg-raised *:last:border-b-0">
          <WorkerFaults />
        </section>
      )}
      {!result && !showsFaults && compiled.result.ok && sentences.length > 0 && (
        <section className="rounded-3 border border-line bg-raised p-3.5">
          <h3 className="font-strong text-sm">{cardTexts.inWords}</h3>
          <p className="mt-1 text-ink-2 text-sm">{sentences.join(' ')}</p>
        </section>
      )}
      {(['worker', 'agreed', 'chain'] as const).map((zone) => {
        const zoneRows = rows.filter(({ id }) => brickLayouts.get(id)?.zone === zone)
        if (zoneRows.length === 0) return null
        return (
          <section key={zone} className={cx('rounded-3 border', ZONE_STYLES[zone])}>
            <h3 className="px-3.5 py-2.5">
              <ZoneCaption
                zone={zone}
                kinds={zoneRows.map(({ id }) => brickLayouts.get(id)?.kind)}
                note={zone === 'chain' ? cardTexts.zoneNotes.chain() : cardTexts.zoneNotes[zone](zone === 'agreed' ? q : n)}
              />
            </h3>
            {zoneRows.map(({ id }) => {
              const brickLayout = brickLayouts.get(id)
              if (!brickLayout) return null
              const trace = run.state === 'done' ? outcomeOf(run, catalogue, id, seenBy).trace : undefined
              const port = mainPort(brickLayout)
              const value = port && trace?.outputs[port.id]
              const branch = trace && !trace.items ? branchTaken(brickLayout, trace.outputs) : undefined
              const fault = trace?.fault?.message ?? (id === blamed ? result?.reason?.message : undefined)
              const hasFailed = run.state === 'done' && fault !== undefined && !staleReason(run.graph, graph, id)
              const problem = hasFailed
                ? ({ kind: 'wrong', message: `${dataTexts.failure}: ${fault.split('\n')[0]}` } as const)
                : mostUrgent(compiled.problems.filter(({ node }) => node === id))
              return (
                <button
                  key={id}
                  type="button"
                  aria-current={selection.has(id)}
                  className={cx(
                    'flex w-full items-center gap-3 px-3.5 py-2 text-left last:rounded-b-3 active:bg-press',
                    selection.has(id) && 'ring-1 ring-accent ring-inset',
                    hasFailed && 'bg-bad-soft',
                  )}
                  onClick={() => {
                    store.getState().set({ aside: 'brick' })
                    store.getState().select([id])
                    onChoose?.()
                  }}
                >
                  <BrickTile name={brickLayout.icon} />
                  <span className="min-w-0 flex-1">
                    <span className="flex items-center gap-1.5 text-sm">
                      <span className="truncate">{brickLayout.title}</span>
                      {brickLayout.isCustom && <CustomMark />}
                    </span>
                    {problem ? (
                      <span className={cx('flex gap-1 text-xs', PROBLEM_STYLES[problem.kind].text)}>
                        <ProblemMark kind={problem.kind} isDecorative className="mt-0.5" />
                        <span className="wrap-anywhere">{problem.message}</span>
                      </span>
                    ) : (
                      <span className="block truncate text-ink-3 text-xs">{brickLayout.subtitle}</span>
                    )}
                  </span>
                  {branch !== undefined && <span className="figures text-xs">{branch}</span>}
                  {branch === undefined && value !== undefined && (
                    <span className="figures text-xs">
                      {trace?.items
                        ? cardTexts.items(trace.items.length)
                        : formatPortValue(value, port?.type, { short: true, prefix, name: port?.id })}
                    </span>
                  )}
                  {port && <TypeGlyph type={port.type} size={12} />}
                </button>
              )
            })}
          </section>
        )
      })}
    </div>
  )
}

const mainPort = ({ ports }: BrickLayout) => ports.find(({ side }) => side === 'right') ?? ports.find(({ side }) => side === 'bottom')

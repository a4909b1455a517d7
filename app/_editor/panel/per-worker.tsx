'use client'
import { WorkerSquare } from '@/app/_graph/marks/worker-squares'
import { NumberValue } from '@/app/_ui/display/number-value'
import { type Column, Table } from '@/app/_ui/display/table'
import { TruncatedText } from '@/app/_ui/layout/truncated-text'
import { type DryRunResult, isOperator } from '@/engine/core'
import { cx } from '../../_ui/cx'
import { formatSignedPercent } from '../../_ui/format'
import { marksSoFar } from '../dry-run/progress'
import type { WorkerAnswer } from '../dry-run/run-here'
import { deviationOf, hadNothingToAgreeOn, judgementLabel, marksOf, observedOf, shorten, wasJudged } from '../dry-run/view'
import { useAgreedFormat } from '../show/use-agreed-format'
import { exactNumberOf, formatElapsed, formatPortValue } from '../show/values'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { Timeline } from './timeline'

type Observation = DryRunResult['observations'][number]
const TONES: Record<Observation['judged'], string> = {
  inlier: '',
  outlier: 'text-bad',
  late: 'text-warn',
  abstained: 'text-ink-3',
  crashed: 'text-ink-3',
  equivocated: 'text-bad',
}

/** Lists each worker of the dry run with its response time, its observed value, its deviation, and how it was judged. */
export function PerWorker() {
  const texts = dryRunPanelTexts
  const store = useEditorStore()
  const run = useEditor((state) => state.dry.run)
  const seenBy = useEditor((state) => state.dry.seenBy)
  if (run.state === 'running') return <IncomingAnswers answers={run.answers} />
  if (run.state !== 'done') return <p className="p-4 text-ink-3 text-sm">{texts.noRun}</p>
  const { result } = run
  const marks = marksOf(result)
  function choose({ worker }: Observation) {
    const { dry, set } = store.getState()
    set({ dry: { ...dry, seenBy: seenBy === worker ? undefined : worker } })
  }
  const columns: Column<Observation>[] = [
    {
      id: 'worker',
      head: texts.columns.worker,
      cell: (one) => (
        <button
          type="button"
          aria-pressed={seenBy === one.worker}
          onClick={() => choose(one)}
          className={cx('flex items-center gap-2.5 rounded-2 pointer-coarse:min-h-11', seenBy === one.worker && 'font-medium text-accent')}
        >
          <WorkerSquare state={marks.find(({ id }) => id === one.worker)?.state ?? 'none'} />
          {one.city}
          <span className="figures text-ink-3 max-sm:hidden">{indexOf(result, one.worker)}</span>
        </button>
      ),
    },
    {
      id: 'observed',
      head: texts.columns.observed,
      numeric: true,
      cell: (one) => (wasJudged(result) && !hadNothingToAgreeOn(result, one) ? <ObservedValue one={one} all={result.observations} /> : '—'),
    },
    {
      id: 'off',
      head: texts.columns.off,
      numeric: true,
      cell: (one) => <span className={TONES[one.judged]}>{formatDeviation(one)}</span>,
    },
    {
      id: 'took',
      head: texts.columns.took,
      numeric: true,
      wideOnly: true,
      cell: (one) => (one.tookMs === null ? '—' : formatElapsed(one.tookMs)),
    },
    {
      id: 'judged',
      head: texts.columns.judged,
      cell: (one) => <span className={cx('whitespace-nowrap', TONES[one.judged])}>{judgementLabel(result, one)}</span>,
    },
  ]
  return (
    <div className="grid min-h-full grid-cols-[minmax(16rem,2fr)_minmax(0,3.5fr)] max-md:grid-cols-1">
      <Timeline result={result} />
      <div className="worker-rows border-line border-l">
        <Table
          caption={editorTexts.panel.workers}
          columns={columns}
          rows={result.observations}
          rowKey={({ worker }) => worker}
          onRowClick={choose}
        />
      </div>
    </div>
  )
}

/** The committee during a run: first the workers that have answered, then those that are still pending. */
function IncomingAnswers({ answers }: { answers: ReadonlyMap<string, WorkerAnswer> }) {
  const texts = dryRunPanelTexts
  const n = useEditor((state) => state.dry.n)
  return (
    <Table
      caption={editorTexts.panel.workers}
      rows={marksSoFar(answers, n)}
      rowKey={({ id }) => id}
      columns={[
        {
          id: 'worker',
          head: texts.columns.worker,
          className: 'w-1/3',
          cell: ({ id, name, state }) => (
            <span className="flex items-center gap-2.5">
              <WorkerSquare state={state} />
              {answers.has(id) ? name : <span className="text-ink-3">{texts.looking}</span>}
            </span>
          ),
        },
        {
          id: 'observed',
          head: texts.columns.observed,
          numeric: true,
          cell: ({ id }) => {
            const answer = answers.get(id)
            return !answer ? (
              ''
            ) : answer.value === undefined ? (
              texts.nothingObserved
            ) : (
              <WorkerValue value={answer.value} all={[...answers.values()].map(({ value }) => value)} />
            )
          },
        },
        { id: 'judged', head: texts.columns.judged, className: 'w-1/3', cell: ({ id }) => (answers.has(id) ? texts.notJudged : '') },
      ]}
    />
  )
}

function ObservedValue({ one, all }: { one: Observation; all: readonly Observation[] }) {
  const value = observedOf(one)
  if (value !== undefined) return <WorkerValue value={value} all={all.map(observedOf)} />
  return one.judged === 'inlier' ? '—' : <span className="text-ink-3">{dryRunPanelTexts.nothingObserved}</span>
}

/** One worker’s value. A number has enough digits to tell it from the other values in `all`. */
function WorkerValue({ value, all }: { value: unknown; all: readonly unknown[] }) {
  const { type, name, prefix } = useAgreedFormat()
  const number = exactNumberOf(value, type)
  if (number === undefined) return <TruncatedText text={formatPortValue(value, type, { prefix })} />
  return <NumberValue value={number} name={name} among={all.flatMap((other) => exactNumberOf(other, type) ?? [])} />
}

function formatDeviation(one: Observation): string {
  const off = deviationOf(one)
  return off === undefined ? '—' : formatSignedPercent(shorten(off))
}

/** Returns a worker’s roster number. A named operator has none. */
function indexOf(result: DryRunResult, worker: string): string {
  const member = result.committee.members.find(({ address }) => address === worker)
  return member && !isOperator(member) ? String(member.index).padStart(5, '0') : ''
}

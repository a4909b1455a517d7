'use client'
import { ArrowDownNarrowWide } from 'lucide-react'
import { useMemo, useState } from 'react'
import { Table } from '@/app/_ui/display/table'
import { TruncatedText } from '@/app/_ui/layout/truncated-text'
import { expandGraph, outermostId } from '@/engine/core'
import { cx } from '../../_ui/cx'
import { goToStep, useStepName } from '../show/step-names'
import { useSs58Prefix } from '../show/use-chains'
import { formatElapsed, formatPortValue } from '../show/values'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { type StepOrder, type StepRow, sortSteps, stepRows } from './step-rows'

/**
 * Lists each brick of the dry run with its state, value, duration and reason. Clicking its name selects it, or opens the custom brick that
 * contains it.
 */
export function Steps() {
  const texts = dryRunPanelTexts
  const store = useEditorStore()
  const run = useEditor((state) => state.dry.run)
  const seenBy = useEditor((state) => state.dry.seenBy)
  const graph = useEditor((state) => state.history.present)
  const plan = useEditor((state) => state.compiled.ready?.compiled?.plan)
  const selection = useEditor((state) => state.selection)
  const nameOf = useStepName()
  const { views, result } = useEditor((state) => state.compiled)
  const prefix = useSs58Prefix()
  const [by, setBy] = useState<StepOrder>('place')
  const rows = useMemo(() => {
    if (run.state !== 'done') return []
    const order = plan?.steps.map(({ id }) => id) ?? []
    return stepRows(run, graph, order, seenBy, nameOf)
  }, [run, graph, plan, seenBy, nameOf])
  if (run.state !== 'done') return <p className="p-4 text-ink-3 text-sm">{run.state === 'running' ? texts.running : texts.noRun}</p>
  const head = (order: StepOrder, label: string) => (
    <button
      type="button"
      onClick={() => setBy(by === order ? 'place' : order)}
      className={cx('inline-flex h-6 items-center gap-1 rounded-2 hover:text-ink', by === order && 'text-ink')}
    >
      {label}
      {by === order && <ArrowDownNarrowWide size={11} aria-hidden="true" />}
    </button>
  )
  const choose = (id: string) => void goToStep(store.getState(), id)
  return (
    <Table
      caption={editorTexts.panel.steps}
      rows={sortSteps(rows, by)}
      rowKey={({ id }) => id}
      onRowClick={({ id }) => choose(id)}
      rowClassName={({ id }) => (selection.has(outermostId(expandGraph(graph), id)) ? 'bg-accent-soft' : undefined)}
      columns={[
        {
          id: 'brick',
          head: head('title', texts.step.brick),
          sort: by === 'title' ? 'ascending' : 'none',
          cell: ({ id, title }) => (
            <button type="button" onClick={() => choose(id)} className="min-h-6 rounded-2 text-left font-medium hover:text-accent">
              {title}
            </button>
          ),
        },
        {
          id: 'state',
          head: head('state', texts.step.state),
          sort: by === 'state' ? 'ascending' : 'none',
          cell: (row) => <State row={row} />,
        },
        {
          id: 'value',
          head: texts.step.value,
          numeric: true,
          cell: ({ id, trace }) => <TruncatedText text={formatMainOutput(trace, (views[id] ?? result.nodes[id])?.outputs, prefix)} />,
        },
        {
          id: 'took',
          head: head('took', texts.step.took),
          sort: by === 'took' ? 'descending' : 'none',
          numeric: true,
          cell: ({ trace }) => (trace.ms === undefined ? '' : formatElapsed(trace.ms)),
        },
        {
          id: 'why',
          head: texts.step.why,
          wideOnly: true,
          cell: ({ trace, stale }) => (
            <span className={stale === undefined ? 'text-ink-2' : 'text-ink-3 italic'}>
              {stale ?? (trace.fault ? `${trace.fault.message} ${trace.fault.remedy}` : (trace.reason ?? ''))}
            </span>
          ),
        },
      ]}
    />
  )
}

function State({ row: { trace, stale } }: { row: StepRow }) {
  const texts = dryRunPanelTexts
  if (stale !== undefined) return <span className="text-ink-3 italic">{texts.step.old}</span>
  return (
    <span className={cx(trace.state === 'fault' ? 'text-bad' : trace.state === 'ok' ? 'text-ok' : 'text-ink-3')}>
      {texts.states[trace.state]}
    </span>
  )
}

function formatMainOutput(
  { outputs }: StepRow['trace'],
  types: Readonly<Record<string, string>> | undefined,
  prefix: number | undefined,
): string {
  const [port, value] = Object.entries(outputs).find(([, one]) => one !== true) ?? Object.entries(outputs)[0] ?? []
  return port === undefined ? '' : formatPortValue(value, types?.[port], { prefix, name: port })
}

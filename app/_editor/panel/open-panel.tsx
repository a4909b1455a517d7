'use client'
import { ChevronDown, CircleAlert, CircleCheck, CirclePause } from 'lucide-react'
import { describeResult } from '@/app/_format/results/describe-result'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { Tabs } from '@/app/_ui/controls/tabs'
import { expandGraph, rowKeyOf } from '@/engine/core'
import { haveSettingsChanged } from '../dry-run/changed-faults'
import { agreedValue, isOutdated } from '../dry-run/view'
import { useStepName } from '../show/step-names'
import { useAgreedFormat } from '../show/use-agreed-format'
import { formatPortValue } from '../show/values'
import { useEditor, useEditorStore } from '../state/context'
import type { CompletedDryRun } from '../state/dry-run'
import type { PanelTab } from '../state/store'
import { editorTexts } from '../texts'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { CallData } from './call-data'
import { CompileStatus } from './compile-status'
import { formatFee } from './format-fee'
import { PerWorker } from './per-worker'
import { Problems } from './problems'
import { Steps } from './steps'
import { useDryResult } from './use-dry-result'
import { useSimulation } from './use-simulation'

/** The expanded panel, with tabs for workers, steps, call data and problems. */
export function OpenPanel({ tab }: { tab: PanelTab }) {
  const store = useEditorStore()
  const problems = useEditor((state) => state.compiled.result.diagnostics.length)
  const steps = useEditor((state) => (state.dry.run.state === 'done' ? Object.keys(state.dry.run.result.steps).length : 0))
  const texts = editorTexts.panel
  return (
    <section aria-label={texts.label} className="@container flex h-bottom shrink-0 flex-col border-line border-t bg-panel">
      <Tabs
        className="min-h-0 flex-1"
        contentClassName="overflow-auto"
        label={texts.label}
        value={tab}
        onValueChange={(panel) => store.getState().set({ panel })}
        tabs={[
          { value: 'workers', label: texts.workers, content: <PerWorker /> },
          { value: 'steps', label: texts.steps, ...(steps > 0 ? { count: steps } : {}), content: <Steps /> },
          { value: 'calls', label: texts.calls, content: <CallData /> },
          { value: 'problems', label: texts.problems, count: problems, content: <Problems /> },
        ]}
        end={
          <>
            {/* The tabs keep their width, and a long message is cut. */}
            <div className="flex max-w-[calc(100cqw-25rem)] overflow-hidden whitespace-nowrap">
              <Outcome />
            </div>
            <IconButton
              size="sm"
              side="top"
              label={texts.close}
              icon={<ChevronDown size={14} aria-hidden="true" />}
              onClick={() => store.getState().set({ panel: undefined })}
            />
          </>
        }
      />
    </section>
  )
}

/** How the dry run ended, in one line. */
function Outcome() {
  const run = useEditor((state) => state.dry.run)
  const outdated = useEditor(
    ({ dry, history }) => dry.run.state === 'done' && (isOutdated(dry.run.graph, history.present) || haveSettingsChanged(dry)),
  )
  const format = useAgreedFormat()
  const texts = dryRunPanelTexts
  if (run.state !== 'done') return <CompileStatus />
  if (outdated && !run.pause) return <span className="truncate text-warn italic">{texts.outdated}</span>
  const { ok, report, reason, sourceErrors } = run.result
  const value = agreedValue(run.result)
  if (run.pause) return <PausedAt next={run.pause.next} />
  if (!ok)
    return (
      <span className="flex min-w-0 items-center gap-1.5 text-bad">
        <CircleAlert size={14} aria-hidden="true" className="shrink-0" />
        <span className="truncate" title={reason?.message}>
          {sourceErrors ? texts.refused : (reason?.message ?? texts.refused)}
        </span>
      </span>
    )
  return (
    <span className="flex min-w-0 items-center gap-1.5 max-sm:hidden">
      <CircleCheck size={14} aria-hidden="true" className="shrink-0 text-ok" />
      {value && !report?.slots.some(({ safe }) => safe) && (
        <span>
          {run.sample ? texts.sampleValue : texts.agreedOn} {rowKeyOf(expandGraph(run.graph), value.node)}{' '}
          <span className="figures">{formatPortValue(value.value, format.type, format)}</span>
        </span>
      )}
      <WouldDo run={run} />
    </span>
  )
}

/** Shows where the dry run is paused. */
function PausedAt({ next }: { next: string }) {
  const nameOf = useStepName()
  return (
    <span className="flex items-center gap-1.5">
      <CirclePause size={14} aria-hidden="true" className="text-accent" />
      {dryRunPanelTexts.pausedBefore(nameOf(next))}
    </span>
  )
}

/** Shows whether the targets would accept the writes, their fee, and the messages that would be sent. */
function WouldDo({ run }: { run: CompletedDryRun }) {
  const texts = dryRunPanelTexts
  const simulation = useSimulation(run)
  const { writes: parts, effects } = useDryResult(run, simulation)
  const sent = describeResult(effects)
  const { report, reason } = run.result
  if (!report)
    return (
      <span className="truncate text-ink-3" title={reason?.message}>
        {sent || (reason?.message ?? texts.wouldNotWrite)}
      </span>
    )
  // The agreed value stands right before this text, so a feed’s value is not repeated.
  const isRepeated = agreedValue(run.result) !== undefined && parts.every(({ kind }) => kind === 'value')
  const result = (!isRepeated && describeResult(parts)) || texts.wouldWrite
  const slots = simulation.state === 'done' ? simulation.slots : []
  if (slots.some(({ state }) => state === 'reverted')) return <span className="truncate text-bad">{texts.wouldBeRefused}</span>
  const [fee] = slots.flatMap(({ feeWei, nativeSymbol, nativeDecimals }) =>
    feeWei === null ? [] : [formatFee(feeWei, nativeSymbol, undefined, nativeDecimals)],
  )
  return (
    <span className="truncate text-ink-3">
      {fee === undefined ? result : texts.forFee(result, slots.length > 1 ? texts.andMore(fee, slots.length - 1) : fee)}
      {sent && ` · ${sent}`}
    </span>
  )
}

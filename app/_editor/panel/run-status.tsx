'use client'
import { CircleCheck } from 'lucide-react'
import { describeResult } from '@/app/_format/results/describe-result'
import { haveSettingsChanged } from '../dry-run/changed-faults'
import { leadingValueOf } from '../dry-run/result/leading-value'
import { hasOutputs } from '../dry-run/result/run-facts'
import { agreedValue, isOutdated } from '../dry-run/view'
import { useAgreedFormat } from '../show/use-agreed-format'
import { formatPortValue } from '../show/values'
import { useEditor } from '../state/context'
import type { CompletedDryRun } from '../state/dry-run'
import { dryRunPanelTexts as texts } from '../texts/dry-run-panels'
import { CompileStatus } from './compile-status'
import { formatFee } from './format-fee'
import { useDryResult } from './use-dry-result'
import { useSimulation } from './use-simulation'

/** The agreed value and the fee of a current and successful dry run, in one line. Otherwise it shows the compiler’s status. */
export function RunStatus() {
  const run = useEditor((state) => state.dry.run)
  const isStale = useEditor(
    ({ dry, history }) => dry.run.state === 'done' && (isOutdated(dry.run.graph, history.present) || haveSettingsChanged(dry)),
  )
  const catalogue = useEditor((state) => state.catalogue)
  const value = run.state === 'done' ? leadingValueOf(run, catalogue) : undefined
  const format = useAgreedFormat(undefined, value)
  if (run.state !== 'done' || isStale || !run.result.ok || run.partial) return <CompileStatus />
  if (!value && !hasOutputs(run.compiled)) return <CompileStatus />
  return (
    <span className="flex min-w-0 items-center gap-1.5 whitespace-nowrap max-sm:hidden">
      <CircleCheck size={14} aria-hidden="true" className="shrink-0 text-ok" />
      {value && !run.result.report?.slots.some(({ safe }) => safe) && (
        <span className="max-w-64 shrink-0 truncate">
          {run.sample ? texts.sampleValue : texts.agreedOn} {value.label}{' '}
          <span className="figures">{formatPortValue(value.value, format.type, format)}</span>
        </span>
      )}
      {hasOutputs(run.compiled) && <WouldDo run={run} />}
    </span>
  )
}

/** Shows whether the targets would accept the writes, their fee, and the messages that would be sent. */
function WouldDo({ run }: { run: CompletedDryRun }) {
  const simulation = useSimulation(run)
  const { writes: parts, effects } = useDryResult(run, simulation)
  const sent = describeResult(effects)
  const { report, reason } = run.result
  if (!report)
    return (
      <span className="truncate text-ink-3" title={reason?.message}>
        {sent || texts.wouldNotWrite}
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

'use client'
import { useMemo } from 'react'
import type { Graph } from '@/engine/core'
import { findSubject } from '../../backtest/backtest-subject'
import { backtestTexts } from '../../backtest/texts'
import { Check } from './check'
import { DryRunCheck, type DryRunControl, type LastDryRun } from './dry-run-check'
import { StressCheck, type StressControl } from './stress-check'
import { checkTexts as texts } from './texts'

interface ChecksLineProps {
  graph: Graph
  /** Undefined if the graph is already deployed, so that a dry run has nothing to add. */
  lastDryRun: LastDryRun | undefined
  dryRun: DryRunControl | undefined
  stress: StressControl
  onOpenStressTest: (() => void) | undefined
  onBacktest: (() => void) | undefined
}

/** The dry run, the stress test and the backtest in one line. They inform, and never prevent a deployment. */
export function ChecksLine({ graph, lastDryRun, dryRun, stress, onOpenStressTest, onBacktest }: ChecksLineProps) {
  const { subject } = useMemo(() => findSubject(graph), [graph])
  const { offer } = backtestTexts
  return (
    <section
      aria-label={texts.title}
      aria-live="polite"
      className="flex flex-wrap items-center gap-2 border-line border-t px-4 py-3 text-xs first:border-t-0 md:px-6"
    >
      <h3 className="mr-1 font-strong text-sm max-sm:basis-full">{texts.title}</h3>
      {lastDryRun && <DryRunCheck last={lastDryRun} control={dryRun} />}
      <StressCheck stress={stress} onOpen={onOpenStressTest} />
      {subject && onBacktest && (
        <Check
          tone="neutral"
          label={backtestTexts.open}
          title={subject.output.kind === 'effect' ? offer.alert : subject.gate ? offer.settings : offer.cost}
          onClick={onBacktest}
        />
      )}
    </section>
  )
}

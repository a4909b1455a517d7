'use client'
import { describeResult } from '@/app/_format/results/describe-result'
import { useDryResult } from '../panel/use-dry-result'
import { useSimulation } from '../panel/use-simulation'
import type { CompletedDryRun } from '../state/dry-run'

/** Says what a dry run would pay, call or send. It renders nothing for feeds alone, whose agreed value is shown below it. */
export function DryResultLine({ run }: { run: CompletedDryRun }) {
  const { writes, effects } = useDryResult(run, useSimulation(run))
  const parts = [...writes, ...effects]
  if (parts.every(({ kind }) => kind === 'value')) return null
  return <p className="wrap-anywhere mb-2 font-strong text-base">{describeResult(parts)}</p>
}

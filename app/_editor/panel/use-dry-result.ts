'use client'
import { useMemo } from 'react'
import { coinOf, outputsOf } from '@/app/_format/results/step-outputs'
import { accountItemsOf, expandGraph } from '@/engine/core'
import { useEditor } from '../state/context'
import type { CompletedDryRun } from '../state/dry-run'
import { dryEffectsOf, type StepResultPart } from './dry-effects'
import type { Simulation } from './use-simulation'
import { useTokenSymbols } from './use-token-symbols'

/** Returns what a dry run’s writes would do, and what it would send. A write whose simulated call reverted would fail. */
export function useDryResult(
  { result, graph, compiled }: CompletedDryRun,
  simulation: Simulation,
): { writes: StepResultPart[]; effects: StepResultPart[] } {
  const catalogue = useEditor((state) => state.catalogue)
  const symbols = useTokenSymbols(result, graph)
  const { writes, effects } = useMemo(() => {
    const { nodes } = expandGraph(graph).graph
    const slots = result.report?.slots ?? []
    const reverted = simulation.state === 'done' ? simulation.slots.filter(({ state }) => state === 'reverted') : []
    const itemsOf = (node: string) => accountItemsOf(compiled, catalogue, node, result.steps[node]?.inputs ?? {})
    const items = [...new Set(slots.map(({ node }) => node))].flatMap(itemsOf)
    const ids = new Map<string | undefined, string | undefined>(items.map(({ key, id }) => [key, id]))
    const calls = slots.flatMap(({ slot, node, chain, payload }) => {
      const step = nodes.find(({ id }) => id === node)
      const state = reverted.some((one) => one.slot === slot) ? 'would_fail' : 'would'
      return outputsOf(step, catalogue, payload).map(
        (output): StepResultPart => ({
          ...output,
          node,
          state,
          coin: coinOf(chain),
          id: ids.get(output.key),
        }),
      )
    })
    const failing = slots.flatMap(({ slot, node }) => (reverted.some((one) => one.slot === slot) ? node : []))
    const blocked = compiled.plan.steps.flatMap(({ id, after }) => (after !== undefined && failing.includes(after) ? id : []))
    return { writes: calls, effects: dryEffectsOf(result, nodes, catalogue, blocked) }
  }, [result, graph, simulation, catalogue, compiled])
  const named = writes.map((part) =>
    part.kind === 'payment' ? { ...part, symbol: symbols.get(`${part.node} ${part.payment?.token}`) } : part,
  )
  return { writes: named, effects }
}

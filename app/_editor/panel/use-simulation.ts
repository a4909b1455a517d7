'use client'
import { useEffect, useState } from 'react'
import type { DryRunResult, Graph } from '@/engine/core'
import { callApi, type Problem, routes, toProblem } from '../../_client/api'
import type { SimulatedSlot } from '../../_schemas'
import type { CompletedDryRun } from '../state/dry-run'

/** The state of the on-chain simulation of a dry run’s writes. */
export type Simulation =
  | { state: 'loading' }
  | { state: 'failed'; problem: Problem; again: () => void }
  | { state: 'done'; slots: readonly SimulatedSlot[] }

/** The most slots that the API simulates at once. */
const SLOTS_PER_REQUEST = 32

/** Caches one simulation per result, which all components share. */
const simulationCache = new WeakMap<DryRunResult, Promise<readonly SimulatedSlot[]>>()

function fetchSimulation(result: DryRunResult, graph: Graph): Promise<readonly SimulatedSlot[]> {
  const slots = (result.report?.slots ?? []).map(({ slot, node, chain, receiver, payload, deliveryGas }) => ({
    slot,
    node,
    chain,
    receiver,
    payload,
    deliveryGas,
  }))
  if (slots.length === 0) return Promise.resolve([])
  const cached = simulationCache.get(result)
  if (cached) return cached
  async function simulateAll() {
    const simulated: SimulatedSlot[] = []
    for (let start = 0; start < slots.length; start += SLOTS_PER_REQUEST) {
      const body = { graph, slots: slots.slice(start, start + SLOTS_PER_REQUEST), committee: result.committee.n }
      simulated.push(...(await callApi(routes.simulate, { body })).slots)
    }
    return simulated
  }
  const answer = simulateAll()
  simulationCache.set(result, answer)
  answer.catch(() => simulationCache.delete(result))
  return answer
}

/** Simulates a dry run’s writes against the real targets. No transaction is sent. */
export function useSimulation(run: CompletedDryRun): Simulation {
  const { result } = run
  const { graph } = run.partial ?? run
  const [simulation, setSimulation] = useState<Simulation>({ state: 'loading' })
  const [tries, setTries] = useState(0)
  useEffect(() => {
    let isCurrent = true
    setSimulation({ state: 'loading' })
    fetchSimulation(result, graph).then(
      (slots) => isCurrent && setSimulation({ state: 'done', slots }),
      (error: unknown) => isCurrent && setSimulation({ state: 'failed', problem: toProblem(error), again: () => setTries(tries + 1) }),
    )
    return () => {
      isCurrent = false
    }
  }, [result, graph, tries])
  return simulation
}

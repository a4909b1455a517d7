// The model’s scheduled subjects. Each has one payment that is due once, behind Perform once or Dedupe.

import { readFileSync } from 'node:fs'
import type { Hex } from 'viem'
import { anchorAbi } from '../../../contracts/abi.gen'
import type { RunRecord } from '../../../interfaces'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import { scheduledKey, triggerOf } from '../../../protocol/schedule/due'
import { type Graph, graphSchema } from '../../../workflow/graph/graph'
import { loadVersion } from '../../runs/load'
import { feedGraph, type TestOwner } from '../../testing/installation.fixture'
import { startDueRun } from '../../testing/runs.fixture'
import { CHAIN, type ModelChain } from './chain.fixture'
import type { ModelEngine } from './engine.fixture'

/** One scheduled deployment, and the contract that it pays. */
export interface ScheduledSubject {
  deployment: Hex
  payroll: Hex
  owner: TestOwner
  terms: Partial<DeploymentTerms>
}

function upkeepGraph(contract: Hex): Graph {
  const graph = graphSchema.parse(JSON.parse(readFileSync('public/templates/upkeep.json', 'utf8')))
  const settings: Record<string, object> = { trigger: { everyMs: 4_000, spreadMs: 0 }, check: { contract } }
  return { ...graph, nodes: graph.nodes.map((node) => ({ ...node, config: { ...node.config, ...settings[node.id] } })) }
}

/** A workflow that pays for the value of a source, which never changes. With state, it pays once for each new value. */
function payingGraph(origin: string, hasState: boolean): Graph {
  const graph = feedGraph(origin, { brick: 'interval', config: { everyMs: 4_000, spreadMs: 0 } })
  const pay = { id: 'perform', brick: 'contract-write', version: 2, config: { signature: 'pay(uint256 value)', decimalsOf: { value: 8 } } }
  const wire = (from: string, to: string) => ({ from: { node: from, port: 'value' }, to: { node: to, port: 'value' } })
  const nodes = hasState ? [{ id: 'dedupe', brick: 'dedupe', version: 2, config: {} }, pay] : [pay]
  const added = nodes.map((node) => ({ ...node, position: { x: 0, y: 0 } }))
  const wires = [...graph.wires.slice(0, 3), ...nodes.map(({ id }, at) => wire(nodes[at - 1]?.id ?? 'agree', id))]
  return { ...graph, nodes: [...graph.nodes.slice(0, 4), ...added], wires }
}

/** Returns the moves of the scheduler, and what the chain says of its subjects. `origin` serves their source. */
export const createScheduler = (engine: ModelEngine, chain: ModelChain, origin: string) => ({
  async deploy(guard: 'perform-once' | 'dedupe' | 'none', committee: Partial<DeploymentTerms>): Promise<ScheduledSubject> {
    const payroll = await chain.placePayroll()
    const graph = guard === 'perform-once' ? upkeepGraph(payroll) : payingGraph(origin, guard === 'dedupe')
    const terms = { ...committee, targets: { perform: [{ chain: CHAIN, contract: payroll }] } }
    const owner = engine.createOwner(payroll)
    return { payroll, owner, terms, deployment: await engine.deploy(owner, graph, terms) }
  },
  /** Upgrades a subject without state to the upkeep template. */
  addPerformOnce: ({ deployment, owner, payroll, terms }: ScheduledSubject) =>
    engine.deploy(owner, upkeepGraph(payroll), terms, deployment),
  /** Starts the run that is due, unless an earlier one is active. */
  async startRun({ deployment }: ScheduledSubject): Promise<Hex> {
    const deps = engine.deps()
    const version = (await deps.store.deployment(deployment))?.version ?? 1
    const trigger = triggerOf((await loadVersion(deps, deployment, version)).bundle.content, deps.catalogue, deployment)
    const atMs = deps.clock.nowMs()
    const dueMs = trigger?.next(atMs - 4_000)
    if (!trigger || !dueMs) throw new Error('The workflow has no schedule.')
    const start = { deployment, version, triggerKey: scheduledKey(trigger.brick, dueMs), input: trigger.input(dueMs), dueMs, atMs }
    return startDueRun(deps.store, { ...start, exclusive: true })
  },
  runsOf: ({ deployment }: ScheduledSubject) => engine.store.runs({ deployment, limit: 1_000 }),
  paid: async ({ payroll }: ScheduledSubject) => (await chain.paidIds(payroll)).length,
  /** Whether the anchor says that a run’s call was delivered. */
  async isDelivered({ id, deploymentId, prepared }: RunRecord) {
    const address = prepared?.targets.perform?.[0]?.anchor
    return (
      !!address &&
      (await chain.reader.readContract({ address, abi: anchorAbi, functionName: 'statusOf', args: [deploymentId, id, 0] })) === 1
    )
  },
})

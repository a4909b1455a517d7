import { type Hex, hexToNumber, slice } from 'viem'
import { vi } from 'vitest'
import type { TypedValue } from '../../../bricks/kit/types/form-field'
import { feedAbi } from '../../contracts/abi.gen'
import type { DeploymentTerms, OwnerAct } from '../../protocol/deploy/act'
import { lastingTermsOf } from '../../protocol/deploy/terms'
import type { Graph } from '../../workflow/graph/graph'
import { chainOf } from '../deps'
import type { TestCoordinator } from '../member/coordinator.fixture'
import { bundleOf, deployGraph, readerOf } from '../testing/installation.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { senderKey, signedMessage, started } from '../testing/webhook.fixture'
import { watchChain } from '../tx-monitor/watch-chain'
import { driveRun } from './drive'

export const CHAIN = 'eip155:31337'
/** Runtime code that logs its calldata. */
export const LOGGING: Hex = '0x365f5f37365fa000'

type Node = Omit<Graph['nodes'][number], 'position'>
export const dedupe: Node = { id: 'dedupe', brick: 'dedupe', version: 2, config: {} }
export const deviation: Node = { id: 'gate', brick: 'deviation', version: 3, config: { percent: '5' } }
export const sum: Node = { id: 'sum', brick: 'counter', version: 1, config: { count: 'sum' } }
export const pay: Node = { id: 'out', brick: 'contract-write', version: 4, config: { mode: 'function', signature: 'pay(uint256 value)' } }
export const feedWrite: Node = { id: 'out', brick: 'feed-write', version: 1, config: { decimals: 0, description: 'Pushed' } }

/** A Webhook whose field `value` passes through `bricks`. Messages are deduplicated by their field `id`. */
export function rowGraph(...bricks: Node[]): Graph {
  const signing = { auth: 'ed25519', publicKey: senderKey, idAt: 'body.id', repeats: 'id', perMinute: 600 }
  const config = { ...signing, payload: 'fields', fields: { value: 'decimal' }, sample: '{"id":"a","value":"1"}' }
  const nodes = [{ id: 'in', brick: 'webhook', version: 2, config }, ...bricks]
  const wires = bricks.flatMap(({ id }, at) => {
    const { id: node = '', brick } = nodes[at] ?? {}
    const value = { from: { node, port: 'value' }, to: { node: id, port: 'value' } }
    return brick === 'deviation' ? [value, { from: { node, port: 'pass' }, to: { node: id, port: 'run' } }] : [value]
  })
  const placed = nodes.map((node) => ({ ...node, position: { x: 0, y: 0 } }))
  return { format: 'phat.graph/1', name: 'A feed', nodes: placed, wires, meta: { summary: '', tags: [], targets: {} } }
}

/** Deploys a workflow of messages, and returns functions that act as its sender, its owner and the engine. */
export async function openQueue(coordinator: TestCoordinator, graph: Graph, terms: Partial<DeploymentTerms>, existing?: Hex) {
  const { installation, deps, clock } = coordinator
  const { engine, owner } = installation
  const { store } = deps
  const sign = (act: OwnerAct) => owner.sign({ ...act, expiryMs: clock.nowMs() + 600_000 })
  const timely = { ...owner, deploy: (...args: Parameters<typeof owner.deploy>) => sign(owner.deploy(...args).act) }
  const id = existing ?? (await deployGraph({ engine, owner: timely }, graph, 4, terms))
  const reader = readerOf(installation)
  const runs = async () => (await store.runs({ deployment: id, limit: 100 })).reverse()

  /** Gives each run that has work to do one step. Transactions are mined, but no run learns that they are final. */
  async function step() {
    await store.advanceQueues(clock.nowMs())
    for (const run of await runs()) if (run.wakeMs !== null) await driveRun(deps, run)
  }
  const until = (isDone: (all: Awaited<ReturnType<typeof runs>>) => boolean) =>
    vi.waitFor(
      async () => {
        await step()
        const all = await runs()
        if (!isDone(all)) throw new Error(all.map(({ status, turn, reason }) => `${status} ${turn} ${reason}`).join('\n'))
        return all
      },
      { timeout: 40_000, interval: 20 },
    )

  return {
    id,
    runs,
    step,
    send: (value: number, { key = String(value), signedMs = clock.nowMs() } = {}) =>
      started(engine.deliver(id, signedMessage(JSON.stringify({ id: key, value: String(value) }), signedMs))),
    /** Runs the queue until it is empty, without waiting for finality. */
    drain: () => until((all) => all.every(({ turn, endedMs }) => turn === 'passed' || endedMs !== null)),
    /** Runs the queue and follows its transactions until every run has ended. */
    async finish() {
      const watcher = watchChain(deps, chainOf(deps, CHAIN))
      const mining = setInterval(() => void minerOf(installation.anvil.url).mine({ blocks: 1, interval: 0 }).then(watcher.kick), 100)
      return until((all) => all.every(({ endedMs }) => endedMs !== null)).finally(() => {
        clearInterval(mining)
        return watcher.stop()
      })
    },
    act: (action: 'run' | 'pause' | 'resume' | 'close') => engine.act(sign(owner.act(action, id).act)),
    runForm(values: TypedValue[]) {
      const text = { version: 2 as const, name: graph.name, address: owner.key }
      return engine.act(sign({ ...owner.act('run', id).act, action: 'run', deployment: id, text, values }))
    },
    retry(run: Hex, slot: number) {
      const text = { version: 2 as const, name: graph.name, address: owner.key }
      return engine.act(sign({ ...owner.act('run', id).act, action: 'retry', deployment: id, text, run, slot }))
    },
    async upgrade(next: Graph, change: Partial<DeploymentTerms> = {}) {
      const { id: bundleId, text: bundleText } = bundleOf(next)
      const { act } = (await store.versions(id))[0]?.signedAct ?? {}
      if (!act || !('terms' in act)) throw new Error('The deployment has no terms.')
      const terms = { ...lastingTermsOf(act.terms), ...change, bundleId }
      await engine.deploy({ signed: sign(owner.upgrade(id, terms).act), bundleText, name: next.name })
    },
    /** The values that a `LOGGING` receiver was called with, in order. */
    paid: async (address: Hex) => (await reader.getLogs({ address, fromBlock: 0n })).map(({ data }) => hexToNumber(slice(data, 4))),
    /** The feed’s rounds, with their times in ms. */
    async rounds() {
      const address = (await engine.getDeployment(id)).targets.out?.[0]?.receiver ?? '0x'
      const logs = await reader.getContractEvents({ address, abi: feedAbi, eventName: 'AnswerUpdated', fromBlock: 0n })
      return logs.map(({ args }) => ({ value: Number(args.current), atMs: Number(args.updatedAt) * 1_000 }))
    },
  }
}

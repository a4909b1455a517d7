// The model of outsider.system.test.ts. It drives the engine’s own steps one at a time, so that it controls every block and every restart.

import { readFileSync } from 'node:fs'
import solc from 'solc'
import { encodeFunctionData, type Hex, numberToHex, parseAbi, parseEther, parseGwei } from 'viem'
import { vi } from 'vitest'
import { createEvmChain } from '../../adapters/evm'
import { postLoopback } from '../../adapters/evm/rpc/post-loopback'
import { createRpc } from '../../adapters/evm/rpc/rpc'
import type { Store } from '../../adapters/prisma/store'
import { openVault } from '../../adapters/vault'
import { anchorAbi } from '../../contracts/abi.gen'
import type { RunRecord } from '../../interfaces'
import { epochMs, scheduledKey, triggerOf } from '../../protocol/schedule/due'
import { encodeRedeliver, encodeSettle } from '../../protocol/settle/encode'
import { type Graph, graphSchema } from '../../workflow/graph/graph'
import { driveRun } from '../coordinator/drive'
import { chainOf, type RuntimeDeps } from '../deps'
import type { TestCoordinator } from '../member/coordinator.fixture'
import { drawnRun } from '../member/drive.fixture'
import { openAccount } from '../relayer/open-account'
import { lowerAddress } from '../relayer/relay'
import { loadVersion } from '../runs/load'
import { newRun } from '../runs/new-run'
import { outcomeOf } from '../runs/outcome'
import { ensureTargetReady } from '../signer-sets/ensure-target'
import { bundleOf, createOwner, deployGraph, feedGraph, type TestOwner } from '../testing/installation.fixture'
import { placeReceiver } from '../testing/receivers.fixture'
import { minerOf, testKey } from '../testing/saved-chain.fixture'
import { secondGeneration, type TestOperator } from '../testing/second-generation.fixture'
import { watchNonces } from '../tx-monitor/pending-transactions'
import { checkChainForReorg, resumeSettling } from '../tx-monitor/reorg'
import { watchFinality } from '../tx-monitor/watch-finality'

/** Its work is due until it has been paid once. It does not check that, so it counts every repeated call. */
const PAYROLL = `pragma solidity ^0.8.20;
contract Payroll {
  uint256 public paid;
  bool private isLocked;
  function checkUpkeep(bytes calldata) external view returns (bool, bytes memory) { return (paid == 0, ""); }
  function performUpkeep(bytes calldata) external { pay(0); }
  function pay(uint256) public { require(!isLocked, "locked"); paid += 1; }
  function setLocked(bool value) external { isLocked = value; }
  function callWhileLocked(address to, bytes calldata data) external {
    bool wasLocked = isLocked;
    isLocked = true;
    (bool ok,) = to.call(data);
    require(ok);
    isLocked = wasLocked;
  }
}`
const payrollAbi = parseAbi([
  'function paid() view returns (uint256)',
  'function setLocked(bool)',
  'function callWhileLocked(address, bytes)',
])

function compilePayroll(): Hex {
  const settings = { evmVersion: 'cancun', outputSelection: { '*': { '*': ['evm.deployedBytecode.object'] } } }
  const output = JSON.parse(solc.compile(JSON.stringify({ language: 'Solidity', sources: { a: { content: PAYROLL } }, settings })))
  return `0x${output.contracts.a.Payroll.evm.deployedBytecode.object}`
}

export const CONFIRMATIONS = 2
export const VALIDITY_MS = 60_000
const BLOCK_MS = 2_000
const CHAIN = 'eip155:31337'
/** The transport that the engine uses for a local chain. It takes much less CPU time than one `fetch` for each request. */
const BATCHED = { batch: true, post: postLoopback }
/** The outsider’s accounts. The first pays to be mined before the relayer, and the second is mined after it. */
const OUTSIDERS = [parseGwei('100'), 1n].map((tip, at) => ({ tip, from: `0x${testKey(`outsider ${at}`).slice(-40)}` as const }))

/** One deployment, and the contract that it pays. */
export interface Subject {
  deployment: Hex
  payroll: Hex
  owner: TestOwner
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

class Crash extends Error {}

/** Takes over a coordinator’s chain, and returns the moves of the engine, the chain and the outsider. */
export async function openModel(coordinator: TestCoordinator, operators: readonly TestOperator[]) {
  const { installation, clock } = coordinator
  const [miner, payrollCode] = [minerOf(installation.anvil.url), compilePayroll()]
  const reader = createRpc(chainOf(coordinator.deps, CHAIN).settings, BATCHED)
  const relayerKey = openVault(installation.settings.phatDir).relayerKey()
  const { store } = coordinator.deps
  for (const { from } of OUTSIDERS) {
    await miner.setBalance({ address: from, value: parseEther('100000') })
    await miner.impersonateAccount({ address: from })
  }
  await miner.setIntervalMining({ interval: 0 })
  // The sequences skip about two hours, which must not reach the next epoch.
  clock.shiftWallClock(epochMs - (clock.nowMs() % epochMs))
  const chains = installation.settings.chains.map((one) => ({ ...one, finality: { ...one.finality, confirmations: CONFIRMATIONS } }))
  let deps = coordinator.deps
  let writesUntilCrash = Number.POSITIVE_INFINITY

  /** Replaces every object that holds a cache. The old store fails from the crash on, as if its process were gone. */
  function restart() {
    writesUntilCrash = Number.POSITIVE_INFINITY
    const crashing =
      <Args extends unknown[], Result>(write: (...args: Args) => Promise<Result>) =>
      async (...args: Args) => {
        if (writesUntilCrash <= 0) throw new Crash()
        const result = await write(...args)
        if (--writesUntilCrash <= 0) throw new Crash()
        return result
      }
    const own: Store = { ...store, advance: crashing(store.advance), reserve: crashing(store.reserve) }
    const opened = new Map(chains.map((settings) => [settings.id, createEvmChain({ settings, relayerKey, ...BATCHED })]))
    deps = { ...coordinator.deps, chains: opened, store: own, sent: new Map() } satisfies RuntimeDeps
  }
  restart()
  await openAccount(deps, chainOf(deps, CHAIN))
  for (const operator of operators) coordinator.startNode(operator)

  async function mine(blocks: number, skippedMs = 0) {
    clock.shiftWallClock(skippedMs)
    for (let block = 0; block < blocks; block++) {
      clock.shiftWallClock(BLOCK_MS)
      await miner.setNextBlockTimestamp({ timestamp: BigInt(Math.floor(clock.nowMs() / 1000)) })
      await miner.mine({ blocks: 1, interval: 0 })
    }
  }

  const runsOf = ({ deployment }: Subject) => store.runs({ deployment, limit: 1_000 })

  /** Starts the run that is due, unless an earlier one is active. */
  async function startRun({ deployment }: Subject): Promise<Hex> {
    const version = (await store.deployment(deployment))?.version ?? 1
    const trigger = triggerOf((await loadVersion(deps, deployment, version)).bundle.content, deps.catalogue, deployment)
    const atMs = clock.nowMs()
    const dueMs = trigger?.next(atMs - 4_000)
    if (!trigger || !dueMs) throw new Error('The workflow has no schedule.')
    const start = { deployment, version, triggerKey: scheduledKey(trigger.brick, dueMs), input: trigger.input(dueMs), dueMs, atMs }
    const due = newRun({ ...start, exclusive: true })
    await store.startRun(due)
    return due.run
  }

  /** Returns the calls that anyone can make with a run’s signatures, or null if it has no signed report. */
  async function publicCalls({ id, prepared }: RunRecord) {
    const signed = (await store.attestations(id)).filter(({ slot }) => slot === 0)
    const [report] = signed.length > 0 ? (await outcomeOf(coordinator.deps, await drawnRun(coordinator.deps, id))).reports : []
    if (!report || !prepared) return null
    const signers = prepared.committee.members.map(({ address }) => address)
    const signatures = signed.map(({ worker, signature }) => ({ signer: worker, signature }))
    return { anchor: report.anchor, settle: encodeSettle({ ...report, signers, signatures }), redeliver: encodeRedeliver(report) }
  }

  async function send(to: Hex, data: Hex, isFirst: boolean) {
    const { from, tip } = OUTSIDERS[isFirst ? 0 : 1] ?? { tip: 0n }
    const fees = { maxPriorityFeePerGas: numberToHex(tip), maxFeePerGas: numberToHex(tip + parseGwei('20')) }
    await miner.request({ method: 'eth_sendUnsignedTransaction', params: [{ from, to, data, gas: numberToHex(900_000), ...fees }] })
  }

  return {
    mine,
    runsOf,
    startRun,
    /** Deploys `count` subjects, which take turns in their workflow and their kind of committee, and registers their signers. */
    async deploy(count: number, hasState = true): Promise<Subject[]> {
      await miner.setAutomine(true)
      const subjects: Subject[] = []
      for (let at = 0; at < count; at++) {
        const { address: payroll } = await placeReceiver(installation, payrollCode)
        const graph = hasState && at % 2 === 0 ? upkeepGraph(payroll) : payingGraph(installation.source.origin, hasState)
        const committee = [{}, secondGeneration(), secondGeneration(operators)][at % 3]
        const terms = { ...committee, validityMs: VALIDITY_MS, targets: { perform: [{ chain: CHAIN, contract: payroll }] } }
        // One owner’s test PHA would not cover all the stakes.
        const owner = createOwner(openVault(installation.settings.phatDir).instance, payroll)
        subjects.push({ payroll, owner, deployment: await deployGraph({ ...installation, owner }, graph, 4, terms) })
      }
      await mine(CONFIRMATIONS + 4)
      for (const subject of subjects) {
        const drawn = await drawnRun(deps, await startRun(subject))
        for (const target of drawn.run.prepared.targets.perform ?? [])
          await vi.waitFor(() => ensureTargetReady(deps, drawn, 'perform', target), 30_000)
      }
      await miner.setAutomine(false)
      await mine(CONFIRMATIONS + 1)
      return subjects
    },
    /** Upgrades a subject without state to the upkeep template. */
    async addPerformOnce({ deployment, owner, payroll }: Subject) {
      const { id: bundleId, text: bundleText } = bundleOf(upkeepGraph(payroll))
      const { terms } = await loadVersion(deps, deployment, 1)
      await installation.engine.deploy({ signed: owner.upgrade(deployment, { ...terms, bundleId }), bundleText, name: 'A feed' })
    },
    /** Lets the transaction monitor and the run queue take one turn. With `crashAfterWrites`, the engine dies in it and starts again. */
    async runEngine(subjects: readonly Subject[], crashAfterWrites = Number.POSITIVE_INFINITY) {
      writesUntilCrash = crashAfterWrites
      const unlessCrashed = (error: unknown) => {
        if (writesUntilCrash > 0) throw error
      }
      const chain = chainOf(deps, CHAIN)
      async function monitor() {
        const head = await checkChainForReorg(deps, chain)
        const nonces = await store.openNonces(CHAIN, lowerAddress(chain.relayer))
        await watchNonces(deps, chain, head, { nonces, settlements: await store.openSettlements(CHAIN) })
        await watchFinality(deps, chain, await store.openSettlements(CHAIN), head)
      }
      await monitor().catch(unlessCrashed)
      const runs = (await Promise.all(subjects.map(runsOf))).flat()
      const due = runs.filter(({ status, wakeMs }) => status !== 'skipped' && wakeMs !== null && wakeMs <= clock.nowMs())
      await Promise.all(due.map((run) => driveRun(deps, run).catch(unlessCrashed)))
      if (crashAfterWrites === Number.POSITIVE_INFINITY) return
      restart()
      await resumeSettling(deps)
    },
    /** Starts the run that is due, and executes only that run. */
    async runAlone(subject: Subject) {
      const run = await store.run(await startRun(subject))
      if (run) await driveRun(deps, run)
    },
    /** Replaces the newest blocks, none of which is final, and drops their transactions. */
    async reorg(depth: number) {
      await miner.request<{ Method: 'anvil_rollback'; Parameters: [number]; ReturnType: null }>({
        method: 'anvil_rollback',
        params: [depth],
      })
      await mine(depth)
    },
    /** Delays the relayer’s pending transactions until it broadcasts them again. */
    dropPending: () =>
      miner.request<{ Method: 'anvil_dropAllTransactions'; Parameters: []; ReturnType: null }>({
        method: 'anvil_dropAllTransactions',
        params: [],
      }),
    setLocked: ({ payroll }: Subject, isLocked: boolean, isFirst: boolean) =>
      send(payroll, encodeFunctionData({ abi: payrollAbi, functionName: 'setLocked', args: [isLocked] }), isFirst),
    /** Returns the outsider’s moves for each signed report of a subject, newest first. */
    async movesOf(subject: Subject) {
      const signed = await Promise.all((await runsOf(subject)).filter(({ prepared }) => prepared).map(publicCalls))
      return signed
        .flatMap((calls) => calls ?? [])
        .map(({ anchor, settle, redeliver }) => ({
          settle: (isFirst: boolean) => send(anchor, settle, isFirst),
          redeliver: (isFirst: boolean) => send(anchor, redeliver, isFirst),
          settleWhileLocked: (isFirst: boolean) =>
            send(
              subject.payroll,
              encodeFunctionData({ abi: payrollAbi, functionName: 'callWhileLocked', args: [anchor, settle] }),
              isFirst,
            ),
        }))
    },
    paid: async ({ payroll }: Subject) => Number(await reader.readContract({ address: payroll, abi: payrollAbi, functionName: 'paid' })),
    /** Whether the anchor says that a run’s call was delivered. */
    async isDelivered({ id, deploymentId, prepared }: RunRecord) {
      const address = prepared?.targets.perform?.[0]?.anchor
      return (
        !!address && (await reader.readContract({ address, abi: anchorAbi, functionName: 'statusOf', args: [deploymentId, id, 0] })) === 1
      )
    },
  }
}

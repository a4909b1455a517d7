import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { ScanProblem, WatchSession } from '../../adapters/prisma/store'
import { createRandomnessCall, createRouterCall } from '../../protocol/settle/answers/answer-contracts'
import { type PollLoop, type PollOptions, startPollLoop } from '../async/poll-loop'
import { markProgress } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { findBudgetSkipReason } from '../runs/budget'
import { loadVersion } from '../runs/load'
import { sendOnce } from '../signer-sets/send-once'
import { watchOf } from './deps'

/** A contract that exists is looked up again this often, because a reorg or a reset can remove it. */
const RECHECK_MS = 600_000
const RETRY_MS = 5_000
/** Waiting for the creation to be mined is normal for this long. */
const MINING_GRACE_MS = 300_000

class BudgetSpent extends Fault {}

/** A loop that creates missing contracts, and why a deployment’s contract is still missing. */
export interface ContractCreator extends PollLoop {
  problems: ReadonlyMap<Hex, ScanProblem>
}

/**
 * Creates the router or the randomness contract of each running deployment that answers requests on a chain. Unlike a feed, it cannot wait
 * for the first report, because consumers call it first. Call `kick` when deployments have changed.
 */
export function startContractCreator(deps: RuntimeDeps, chainId: string, options: PollOptions): ContractCreator {
  const { clock, store } = deps
  const foundAtMs = new Map<Hex, number>()
  const problems = new Map<Hex, ScanProblem>()
  const missingSinceMs = new Map<Hex, number>()

  async function create({ deployment, version }: WatchSession, address: Hex, kind: 'requests' | 'randomness') {
    const chain = deps.chains.get(chainId)
    if (!chain || clock.monotonicMs() - (foundAtMs.get(address) ?? Number.NEGATIVE_INFINITY) < RECHECK_MS) return
    const exists = async () => (await chain.code(address)) !== '0x'
    if (!(await exists())) {
      const loaded = await loadVersion(deps, deployment, version)
      const overspent = await findBudgetSkipReason(deps, loaded)
      if (overspent) throw new BudgetSpent(overspent.code, overspent.reason, { remedy: overspent.remedy })
      const controller = loaded.terms.chains?.[chainId]?.controller
      if (!controller) throw new Error(`The terms of ${deployment} have no entry for ${chainId}.`)
      const call = async () => (kind === 'requests' ? createRouterCall({ deployment, controller }) : createRandomnessCall(chainId))
      await sendOnce(deps, chain, { purpose: 'request_contract', deployment, ref: `${deployment}/${address}`, call }, exists)
    }
    foundAtMs.set(address, clock.monotonicMs())
  }

  function problemOf(address: Hex, error: unknown): ScanProblem | undefined {
    const { code, message, remedy } = Fault.from(error)
    const sinceMs = missingSinceMs.get(address) ?? clock.nowMs()
    missingSinceMs.set(address, sinceMs)
    if (code === 'not_mined_yet' && clock.nowMs() - sinceMs < MINING_GRACE_MS) return undefined
    const isRelayed = code === 'not_mined_yet' || code === 'simulation_reverted' || code === 'deployment_held_back'
    return {
      code: 'request_contract_missing',
      message: `Creating ${address} has not succeeded. ${message}`,
      remedy: isRelayed ? 'Creating it is retried automatically. Check the relayer’s transactions on the Chains page.' : remedy,
      sinceMs,
    }
  }

  const loop = startPollLoop(options, async ({ signal }) => {
    const cursors = (await store.chainCursors(chainId)).sort((a, b) => a.sinceMs - b.sinceMs)
    // Deployments share the randomness contract. The oldest one whose gas budget allows it creates it, and the others wait for that.
    const missing = new Map<Hex, ScanProblem | undefined>()
    const awaited = new Set<Hex>()
    const found = new Map<Hex, ScanProblem>()
    for (const cursor of cursors) {
      if (signal.aborted) break
      markProgress(signal)
      // The poller reports a trigger whose brick is missing.
      const watch = await watchOf(deps, cursor).catch(() => undefined)
      if (watch?.kind !== 'event') continue
      const { address, requests } = watch
      if (requests?.contract !== 'requests' && requests?.contract !== 'randomness') continue
      if (!awaited.has(address)) {
        missing.delete(address)
        await create(cursor, address, requests.contract).catch((error: unknown) => {
          if (!(error instanceof BudgetSpent)) awaited.add(address)
          missing.set(address, problemOf(address, error))
        })
      }
      const problem = missing.get(address)
      if (problem) found.set(cursor.deployment, problem)
    }
    problems.clear()
    for (const [deployment, problem] of found) problems.set(deployment, problem)
    for (const address of missingSinceMs.keys()) if (!missing.has(address)) missingSinceMs.delete(address)
    return missing.size + found.size > 0 ? RETRY_MS : RECHECK_MS
  })
  return { ...loop, problems }
}

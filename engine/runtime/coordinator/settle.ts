import { Fault } from '../../../bricks/kit'
import type { Attestation, Outcome, SlotReport } from '../../attest/attestation'
import { encodeSettle } from '../../settle/encode'
import type { RunChange } from '../../world'
import { relay, send } from '../relayer/relay'
import { advance } from '../runs/advance'
import { finish, joinSentences } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { readyTarget } from '../signer-sets/ready-target'
import { chainOf, type RuntimeWorld } from '../world'

/** Each attempt asks a chain’s nodes several things, and those of others count; waiting for a block asks nothing. */
const tryAgainMs = (world: RuntimeWorld, { chain }: SlotReport, error: unknown): number =>
  world.chains.get(chain)?.settings.local || Fault.from(error).code === 'not_mined_yet' ? 2_000 : 10_000

/**
 * Step 6 for a run that was attested just now. `change` is what that brought: with a single report it is stored in one transaction with the signed
 * settlement, which the chain’s watcher then has. Null when nothing else is to be done for the run here.
 */
export async function settleAttested(
  world: RuntimeWorld,
  loaded: PreparedRun,
  outcome: Outcome,
  attestations: readonly Attestation[],
  change: Partial<RunChange>,
): Promise<PreparedRun | null> {
  const { run } = loaded
  const opening = { ...change, from: ['attesting'], to: 'settling' } as const
  const [report, ...others] = outcome.reports
  if (!report || others.length > 0 || change.effects)
    return (await advance(world, { ...opening, run: run.id })) ? { ...loaded, run: { ...run, status: 'settling' } } : null
  try {
    await carry(world, loaded, report, attestations, { change: { ...opening, wakeMs: null } })
  } catch (error) {
    const reason = tell(world, run.id, report, error)
    await advance(world, { ...opening, run: run.id, reason, wakeMs: world.clock.nowMs() + tryAgainMs(world, report, error) })
  }
  return null
}

/**
 * Step 6: sends each slot’s report that is not on its way, with the attestations that it has. Safe to repeat until the reports expire. Returns when
 * to do so again, Unix ms; null when the chain’s watcher has them all.
 */
export async function settle(world: RuntimeWorld, loaded: PreparedRun): Promise<number | null> {
  const { id } = loaded.run
  const [outcome, attestations, settlements] = await Promise.all([
    outcomeOf(world, loaded),
    world.store.attestations(id),
    world.store.settlements(id),
  ])
  let isCarried = false
  const carryTo = async (chain: string) => {
    const met: { reason: string; waitMs: number }[] = []
    for (const report of outcome.reports.filter((one) => one.chain === chain)) {
      const earlier = settlements.find(({ slot }) => slot === report.slot)
      if (earlier && earlier.status !== 'reverted') continue
      if (world.clock.nowMs() > Number(report.report.validUntil)) continue
      try {
        await carry(world, loaded, report, attestations, earlier ? { revertedNonce: earlier.nonce } : {})
        isCarried = true
      } catch (error) {
        met.push({ reason: tell(world, id, report, error), waitMs: tryAgainMs(world, report, error) })
      }
    }
    return met
  }
  // Side by side: a chain that hangs must not let the reports of another expire.
  const troubles = (await Promise.all([...new Set(outcome.reports.map(({ chain }) => chain))].map(carryTo))).flat()
  if (await finish(world, id)) return null
  const reason = [...new Set(troubles.map((trouble) => trouble.reason))].join(' ')
  if (reason !== '' || (isCarried && loaded.run.reason !== '')) await advance(world, { run: id, from: ['settling'], reason })
  return troubles.length === 0 ? null : world.clock.nowMs() + Math.min(...troubles.map(({ waitMs }) => waitMs))
}

/** What kept a report from being sent, for the run’s page. What a library says is for the log. */
function tell(world: RuntimeWorld, run: string, { slot }: SlotReport, error: unknown): string {
  const fault = Fault.from(error)
  if (error instanceof Fault) return joinSentences([fault.message, fault.remedy])
  world.log(`Settling slot ${slot} of run ${run} failed: ${fault.message}`, { run })
  return 'Something failed here before the report was sent, and it is tried again. The engine’s log has the details.'
}

/** Stores a report’s signed settlement and sends it. False when it is on its way already, or the run has changed. */
async function carry(
  world: RuntimeWorld,
  loaded: PreparedRun,
  { slot, node, targetIndex, chain: chainId, anchor, receiver, payload, report, digest }: SlotReport,
  attestations: readonly Attestation[],
  { revertedNonce, change }: { revertedNonce?: number; change?: Omit<RunChange, 'run' | 'atMs'> },
): Promise<boolean> {
  const { run } = loaded
  const { committee, targets } = run.prepared
  const target = targets[node]?.[targetIndex]
  if (!target) throw new Error(`Run ${run.id} has no target ${targetIndex} for brick ${node}.`)
  const chain = chainOf(world, chainId)
  await readyTarget(world, loaded, node, target)
  // The contract counts the quorum; more signatures would only cost gas.
  const signatures = attestations
    .filter((one) => one.slot === slot && one.digest === digest)
    .slice(0, committee.q)
    .map(({ worker, signature }) => ({ signer: worker, signature }))
  const data = encodeSettle({ report, payload, signers: committee.members.map(({ address }) => address), signatures })
  const tx = await relay(world, chain, {
    purpose: 'settlement',
    ref: `${run.id}/${slot}${revertedNonce === undefined ? '' : `#${revertedNonce}`}`,
    call: { to: anchor, data },
    settlement: { run: run.id, slot, anchor, receiver, payload, report, validUntilMs: Number(report.validUntil) },
    events: ({ hash, nonce }) => [{ type: 'settlement.signed', data: { slot, chain: chainId, receiver, nonce, hash } }],
    ...(change ? { change } : {}),
  })
  if (tx === null) return false
  // What is stored the watcher sends again, so the run is not held up by a node that does not take it now.
  await send(world, chain, tx).catch((error: unknown) =>
    world.log(`Sending ${tx.hash}: ${Fault.from(error).message}`, { run: run.id, deployment: run.deploymentId, chain: chainId }),
  )
  world.kick(chainId)
  return true
}

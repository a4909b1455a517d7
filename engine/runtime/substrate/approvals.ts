import { Fault } from '../../../bricks/kit'
import type { ExtrinsicRecord, ProposalRecord } from '../../interfaces'
import { readOperation } from '../../protocol/polkadot/account-state'
import { accountOfKey, multisigOf } from '../../protocol/polkadot/accounts'
import { depositsOf, priceApproval, priceCall } from '../../protocol/polkadot/costs'
import type { Signatory } from '../../protocol/polkadot/records'
import type { ExtrinsicStep } from '../../protocol/polkadot/request'
import { callOfStep } from '../../protocol/polkadot/step-call'
import { keysOf } from './committees'
import { fundDeposits, fundMembers, isReliable } from './funding'
import { sendStep } from './sign-step'
import type { ChainView } from './view'

/** Returns what members have paid for the approvals of a proposal, in planck. */
export const approvalFees = (extrinsics: readonly ExtrinsicRecord[]): bigint =>
  extrinsics.reduce(
    (sum, { purpose, inclusion }) => sum + (purpose === 'open' || purpose === 'approve' ? BigInt(inclusion?.result.feePlanck ?? 0) : 0n),
    0n,
  )

/**
 * Sends the next round of a proposal, as the chain’s head shows it: the opening, or else the approvals that are missing. Because each round
 * starts from the chain’s state, a reorg, an expired era, a wrong timepoint and a restart all need no handling of their own.
 * Call it only while none of the proposal’s extrinsics is pending.
 * @throws {Fault} `approval_shortfall`, `relayer_empty` or `member_unfunded`, which are retryable.
 */
export async function sendNextRound(view: ChainView, proposal: ProposalRecord, call: Uint8Array, sent: readonly ExtrinsicRecord[]) {
  const { chain, head, final, runtime } = view
  const { intent, members } = proposal.plan
  const multisig = multisigOf(keysOf(proposal.plan), proposal.deploymentId)
  const operation = await readOperation(chain, multisig.address, proposal.callHash, head.hash)
  const { weight, fee } = await priceApproval({ chain, runtime, at: final }, multisig, intent, call)
  const opens = !operation && multisig.threshold > 1
  const approvals = operation?.approvals ?? []
  const needed = opens ? 1 : Math.max(1, multisig.threshold - approvals.length)
  // Members that failed recently are tried last. Once a quorum has approved, any member may send the call.
  markFailedSigners(view, members, sent, opens)
  const failedAtMs = ({ address }: Signatory) => view.memory.failedAtMs.get(address) ?? 0
  const missing = members
    .toSorted((a, b) => failedAtMs(a) - failedAtMs(b))
    .filter(({ key }) => approvals.length >= multisig.threshold || !approvals.includes(accountOfKey(key)))
  const hasDeposit = sent.some(({ purpose, inclusion }) => purpose === 'deposit' && inclusion && !inclusion.result.error)
  const isDepositing = !hasDeposit && (await fundDeposits(view, proposal, multisig))
  const deposit = opens ? depositsOf(runtime.metadata).multisig(multisig.threshold) : 0n
  const { funded, isFunding, fault } = await fundMembers(view, proposal, missing, {
    fee,
    deposit,
    wanted: opens ? multisig.threshold : needed,
  })
  if ((isDepositing && !opens) || (isFunding && funded.filter((member) => isReliable(view, member)).length < needed)) return
  if (fault && funded.length < needed) throw fault
  const step: ExtrinsicStep = opens
    ? { kind: 'open', intent }
    : { kind: 'approve', intent, timepoint: operation?.when ?? null, maxWeight: weight }
  await sendFromAny(view, funded, needed, (member) => sendStep(view, proposal, member, step, call, { deposit, fee }))
}

/** Remembers the members whose extrinsic stalled or failed, or whose opening is gone. They are asked last, so that one cannot block an account. */
function markFailedSigners({ deps, memory }: ChainView, members: readonly Signatory[], sent: readonly ExtrinsicRecord[], opens: boolean) {
  for (const [at, { purpose, status, inclusion, signer }] of sent.entries()) {
    const member = members.find(({ key }) => accountOfKey(key) === signer)
    const hasFailed = status === 'stalled' || status === 'dropped' || inclusion?.result.error !== undefined || (opens && purpose === 'open')
    if (member && hasFailed) memory.failedAtMs.set(member.address, deps.clock.nowMs() + at)
  }
}

/** Requests members’ extrinsics one after another until `needed` are sent. */
async function sendFromAny(
  { deps, memory }: ChainView,
  members: Signatory[],
  needed: number,
  send: (member: Signatory) => Promise<boolean>,
) {
  const errors = new Set<string>()
  let count = 0
  let busy = 0
  for (const member of members) {
    try {
      if (!(await send(member))) busy++
      else if (++count === needed) return
    } catch (error) {
      memory.failedAtMs.set(member.address, deps.clock.nowMs())
      const { message } = Fault.from(error)
      errors.add(member.operator === undefined ? message : `${member.operator}: ${message}`)
    }
  }
  // A member whose funds are held by pending extrinsics is topped up, or can pay, once they are included.
  if (count + busy >= needed) return
  throw new Fault('approval_shortfall', `${count} of ${needed} missing approvals were signed. ${[...errors].join(' ')}`.trim(), {
    remedy: 'The request is retried. If it persists, check the members’ nodes.',
    retry: true,
  })
}

/** Cancels a proposal that is no longer wanted, because approvals never expire. Only its opener can, which also releases its deposit. */
export async function withdrawProposal(view: ChainView, proposal: ProposalRecord): Promise<void> {
  const { deps, chain, head, final, runtime } = view
  const sent = await deps.store.proposalExtrinsics(proposal.id)
  if (sent.some(({ status }) => status === 'pending')) return
  const { callHash, plan } = proposal
  const multisig = multisigOf(keysOf(plan), proposal.deploymentId)
  const operation = await readOperation(chain, multisig.address, callHash, head.hash)
  const active = await deps.store.activeProposals(chain.settings.id)
  const isProposedAgain = active.some((other) => other.status === 'open' && other.callHash === callHash)
  const opener = plan.members.find(({ key }) => accountOfKey(key) === operation?.depositor)
  if (operation && opener && !isProposedAgain) {
    const step = { kind: 'cancel', callHash, timepoint: operation.when } as const
    const { fee } = await priceCall(
      { chain, runtime, at: final },
      callOfStep(runtime.metadata, step, multisig, operation.depositor, new Uint8Array()),
    )
    const { funded, fault } = await fundMembers(view, proposal, [opener], { fee, deposit: 0n, wanted: 1 })
    if (fault) throw fault
    if (funded.length > 0) await sendStep(view, proposal, opener, step)
  } else if (
    sent.every(({ status }) => status !== 'included') &&
    (isProposedAgain || !(await readOperation(chain, multisig.address, callHash, final.hash)))
  )
    await deps.store.updateProposal(proposal, 'ended', approvalFees(sent), deps.clock.nowMs())
}

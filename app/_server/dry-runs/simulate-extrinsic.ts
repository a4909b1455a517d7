import type { SimulatedSlot } from '@/app/_schemas'
import { Fault, type Hex } from '@/bricks/kit'
import { readCallPayload } from '@/bricks/kit/substrate/call-payload'
import { checkedCallData } from '@/bricks/kit/substrate/call-payload-data'
import type { Metadata } from '@/bricks/kit/substrate/metadata'
import { quorumOf } from '@/engine/core'
import { checkWritable, estimateCosts, feedUnsupportedFault, findDialect, type SubstrateChain } from '@/engine/server'
import { dryRunCall, hasDryRunApi } from './dry-run-call'
import { describeRemotePayer } from './remote-account'
import type { Slot } from './simulate-slot'

/** What a write to a Substrate chain is simulated with. */
export interface ExtrinsicContext {
  substrateChains: ReadonlyMap<string, SubstrateChain>
  /** The deployment’s account on each chain where it has one. */
  accounts: ReadonlyMap<string, Hex>
  committee: number
}

type Verdict = Pick<SimulatedSlot, 'state' | 'reason' | 'remedy' | 'created' | 'from'>

/** The placeholder for a deployment’s account before it exists. It is not the zero account, which holds funds on some chains. */
const EMPTY_ACCOUNT: Hex = `0x${Buffer.from('phat.dry-run/empty-account'.padEnd(32, '\0')).toString('hex')}`

/** Faults that show that the write would fail, while any other leaves its outcome unknown. */
const REFUSALS = new Set(['call_refused', 'runtime_changed', 'chain_not_writable', 'feed_unsupported'])

/** Predicts the outcome and fee of a feed write or a call on a Substrate chain, without sending anything. Never throws. */
export async function simulateExtrinsic(slot: Slot, { substrateChains, accounts, committee }: ExtrinsicContext): Promise<SimulatedSlot> {
  const chain = substrateChains.get(slot.chain)
  const nativeSymbol = chain?.settings.token.symbol ?? ''
  const base = { slot: slot.slot, gas: null, callGas: null, feeWei: null, nativeSymbol, from: null, to: slot.receiver }
  if (!chain) {
    const remedy = 'Choose another target, or add the chain on the Chains page.'
    return { ...base, state: 'unreachable', reason: `This installation has no chain ${slot.chain}.`, remedy }
  }
  const { name, isWritable, token } = chain.settings
  try {
    const { hash } = await chain.head()
    const { metadata } = await chain.runtimeAt(hash)
    checkWritable(metadata)
    if (!isWritable)
      throw new Fault('chain_not_writable', `${name} is read-only in this installation.`, {
        remedy: 'Choose a chain that can be written to.',
      })
    const account = accounts.get(slot.chain)
    const isCall = readCallPayload(slot.payload) !== undefined
    if (!isCall && !findDialect(metadata)) throw feedUnsupportedFault(name)
    const verdict: Verdict = isCall
      ? await simulateCall(chain, metadata, hash, slot.payload, account)
      : { state: 'accepted', from: account ?? null, ...(account ? {} : { created: true }) }
    const { n, q } = quorumOf(committee)
    const { updateFee } = await estimateCosts(chain, { n, q, feeds: isCall ? 0 : 1, calls: isCall ? 1 : 0 })
    const payer = verdict.state === 'reverted' ? undefined : await describeRemotePayer(chain, metadata, hash, slot.payload, verdict.from)
    const reason = [verdict.reason, payer].filter(Boolean).join(' ')
    return { ...base, ...verdict, ...(reason && { reason }), feeWei: String(updateFee), nativeDecimals: token.decimals }
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    return { ...base, state: REFUSALS.has(code) ? 'reverted' : 'unreachable', reason: message, remedy }
  }
}

/** Simulates a call from the deployment’s account, or from the nearest substitute while there is none. */
export async function simulateCall(
  chain: Pick<SubstrateChain, 'callApi'>,
  metadata: Metadata,
  block: Hex,
  payload: Hex,
  account: Hex | undefined,
): Promise<Verdict> {
  const data = checkedCallData(metadata, payload)
  const { onBehalfOf, isMessage = false } = readCallPayload(payload) ?? {}
  const from = onBehalfOf ?? account ?? null
  if (!hasDryRunApi(metadata)) {
    const reason = 'The call fits the chain’s metadata, but was not simulated, because the runtime has no DryRunApi.'
    return { state: 'not_simulated', from, reason, remedy: 'Check its arguments, and the balance of the account that makes it.' }
  }
  const dispatch = account ? { data, origin: account, onBehalfOf } : { data, origin: from ?? EMPTY_ACCOUNT }
  const error = await dryRunCall(chain, metadata, block, dispatch)
  if (error !== undefined && from === null) {
    const reason = `The deployment’s account is created when you deploy. From an empty account, the call fails with ${error}.`
    return { state: 'not_simulated', from, reason, remedy: 'If the call needs funds, send them to that account after you deploy.' }
  }
  if (error !== undefined) return { state: 'reverted', from, reason: `The call fails with ${error}.`, remedy: remedyOf(error) }
  const limits = [
    ...(onBehalfOf && !account
      ? ['The call was simulated from your account. After you deploy, add the deployment’s account as your proxy.']
      : []),
    ...(isMessage ? ['Only the sending was simulated, not the message’s execution on the other chain.'] : []),
  ]
  return { state: 'accepted', from, ...(limits.length > 0 && { reason: limits.join(' ') }) }
}

function remedyOf(error: string): string {
  if (error === 'Proxy.NotProxy') return 'Add the deployment’s account as a proxy of your account, without a delay.'
  if (error === 'System.CallFiltered') return 'Use a proxy type that allows this call, or check that the chain has not disabled it.'
  return 'Check the arguments, and the balance of the account that makes the call.'
}

import { bytesToHex, type Hex } from 'viem'
import * as z from 'zod'
import { readCallPayload } from '../../../bricks/kit/substrate/call-payload'
import { checkedCallData } from '../../../bricks/kit/substrate/call-payload-data'
import type { Metadata } from '../../../bricks/kit/substrate/metadata'
import type { SubstrateChain } from '../../interfaces/substrate-chain'
import { readBalance, readProxies, type StateReader } from './account-state'
import { readConstant } from './encode-call'

/** The methods that checking a call’s needs uses. */
export type NeedsReader = StateReader & Pick<SubstrateChain, 'callApi' | 'settings'>

const RELAY_TOKENS = ['DOT', 'KSM', 'PAS', 'WND']
const HERE = { type: 'Here' }

const sendSchema = z.object({ dest: z.unknown(), message: z.object({ type: z.string(), value: z.array(z.unknown()) }) })
const feeSchema = z.object({
  id: z.object({ parents: z.number(), interior: z.object({ type: z.literal('Here') }) }),
  fun: z.object({ type: z.literal('Fungible'), value: z.bigint() }),
})
const feesSchema = z.object({ success: z.literal(true), value: z.object({ value: z.array(feeSchema) }) })

/** Whether `Proxy.proxy` lets `delegate` act for `real`. The pallet takes the delegate’s first entry, which must have no delay. */
export const isProxyOf = async (chain: StateReader, delegate: Hex, real: Hex, block: Hex): Promise<boolean> =>
  (await readProxies(chain, real, block)).find((proxy) => proxy.delegate === delegate)?.delay === 0

/** Reads what an account can pay, in planck. An account that holds deposits must keep the existential deposit. */
export async function readSpendable(chain: StateReader, account: Hex, block: Hex): Promise<bigint> {
  const [{ free, reserved }, { metadata }] = await Promise.all([readBalance(chain, account, block), chain.runtimeAt(block)])
  const kept = reserved > 0n ? readConstant(metadata, 'Balances', 'ExistentialDeposit') : 0n
  return free > kept ? free - kept : 0n
}

/**
 * Asks `XcmPaymentApi` what the chain charges the sender for delivering the message of an XCM `send`, in planck. Returns null if it cannot
 * tell: for another call, without that API or its reply, or for a fee in another token.
 */
export async function readDeliveryFee(chain: NeedsReader, payload: Hex, block: Hex): Promise<bigint | null> {
  const { metadata } = await chain.runtimeAt(block)
  const isParachain = metadata.decoded.pallets.some(({ name }) => name === 'ParachainSystem')
  const nativeParents = isParachain && RELAY_TOKENS.includes(chain.settings.token.symbol) ? 1 : 0
  try {
    const args = deliveryFeeArguments(metadata, payload, nativeParents)
    if (!args) return null
    const { args: argsCodec, value } = metadata.build.buildRuntimeCall('XcmPaymentApi', 'query_delivery_fees')
    const reply = await chain.callApi('XcmPaymentApi_query_delivery_fees', bytesToHex(argsCodec.enc(args)), block)
    const fees = feesSchema.safeParse(value.dec(reply)).data?.value.value
    return fees?.every(({ id }) => id.parents === nativeParents) ? fees.reduce((sum, { fun }) => sum + fun.value, 0n) : null
  } catch {
    // The node does not answer, or the runtime rejects the question or has other types.
    return null
  }
}

function deliveryFeeArguments(metadata: Metadata, payload: Hex, nativeParents: number): unknown[] | undefined {
  const call = readCallPayload(payload)
  const method = metadata.decoded.apis
    .find(({ name }) => name === 'XcmPaymentApi')
    ?.methods.find(({ name }) => name === 'query_delivery_fees')
  if (!method || call?.name !== 'send') return undefined
  const { codec } = metadata.build.buildCall(call.pallet, call.name)
  const { dest, message } = sendSchema.parse(codec.dec(checkedCallData(metadata, payload).slice(2)))
  // The pallet puts the sender in front of the message, and the fee depends on the size of both.
  const sender = { type: 'AccountId32', value: { network: undefined, id: `0x${'00'.repeat(32)}` } }
  const sent = { ...message, value: [{ type: 'DescendOrigin', value: { type: 'X1', value: sender } }, ...message.value] }
  // Version 2 of the API also takes the asset in which the fee is wanted.
  return [dest, sent, { type: 'V4', value: { parents: nativeParents, interior: HERE } }].slice(0, method.inputs.length)
}

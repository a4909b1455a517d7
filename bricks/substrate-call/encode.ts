import { bytesToHex } from '@noble/hashes/utils.js'
import { Fault, type Hex, type PortValues, readDecimal, toFixedPoint } from '../kit'
import { parseAccount } from '../kit/chains/accounts'
import { type CallName, type CallPayload, writeCallPayload } from '../kit/substrate/call-payload'
import { callRefused, whyCallRefused, whyValuesRefused } from '../kit/substrate/call-payload-rules'
import { readCallValues } from '../kit/substrate/call-payload-values'
import { encodeArguments } from '../kit/substrate/fields'
import { argumentValues } from '../kit/substrate/settings'
import { REMOTE_CALL, readRemoteAccount, type SubstrateCallConfig } from './config'
import { encodeTransact, type Transact, XCM_SEND } from './transact'

/** Returns the call that the settings name, or undefined until one is chosen. */
export const callNameOf = ({ mode, entry }: SubstrateCallConfig): CallName | undefined =>
  mode === 'transact' ? XCM_SEND : (entry ?? undefined)

/** Returns the report’s payload. @throws {Fault} `bad_argument`, `call_refused`. */
export function encodePayload(config: SubstrateCallConfig, inputs: PortValues): Hex {
  const onBehalfOf = parseAccount(config.onBehalfOf)
  const call = config.mode === 'transact' ? { ...XCM_SEND, ...encodeTransact(transactOf(config, inputs)) } : encodeEntry(config, inputs)
  return writeCallPayload({ ...call, ...(onBehalfOf && { onBehalfOf }) })
}

function encodeEntry(config: SubstrateCallConfig, inputs: PortValues): CallPayload {
  const { entry } = config
  if (entry?.kind !== 'call')
    throw new Fault('entry_not_chosen', 'No call is chosen.', { remedy: 'Choose a call in the brick’s settings.' })
  const bytes = encodeArguments(entry, argumentValues(config, inputs), config.amounts)
  const { meaning, choices } = readCallValues(entry, bytes)
  const refusal = whyCallRefused(entry) ?? whyValuesRefused(choices)
  if (refusal) throw callRefused(entry, refusal)
  return { pallet: entry.pallet, name: entry.name, meaning, args: `0x${bytesToHex(bytes)}` }
}

/** Returns the fee in the token’s smallest unit, or undefined if it is 0, has too many decimals or does not fit in a u128. */
export function feeOf({ fee, feeDecimals }: SubstrateCallConfig): bigint | undefined {
  const planck = readDecimal(fee).scale > feeDecimals ? 0n : toFixedPoint(fee, feeDecimals)
  return planck > 0n && planck < 1n << 128n ? planck : undefined
}

function transactOf(config: SubstrateCallConfig, inputs: PortValues): Transact {
  const call = config.remoteCall || inputs.call
  if (typeof call !== 'string' || !REMOTE_CALL.test(call))
    throw new Fault('bad_argument', 'The remote call must be at least 2 bytes: a pallet index, a call index and the arguments.', {
      remedy: 'Check the bytes that reach the input “Remote call”.',
    })
  const [fee, refundTo] = [feeOf(config), readRemoteAccount(config.refundTo)]
  const isRelay = config.destination === 'relay'
  if (fee === undefined || refundTo === undefined || (!isRelay && config.parachain === undefined))
    throw new Fault('transact_incomplete', 'The XCM message is incomplete.', { remedy: 'Set its destination, fee and refund account.' })
  return {
    version: config.xcmVersion === '4' ? 4 : 5,
    parachain: isRelay ? undefined : config.parachain,
    call: `0x${call.slice(2).toLowerCase()}`,
    fee,
    isRelayToken: config.feeToken === 'relay',
    refTime: BigInt(config.refTime),
    proofSize: BigInt(config.proofSize),
    refundTo,
  }
}

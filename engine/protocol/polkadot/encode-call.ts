import { bytesToHex, concatBytes, type Hex, hexToBytes } from 'viem'
import { Fault } from '../../../bricks/kit'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import type { Metadata } from '../../../bricks/kit/substrate/metadata'
import type { Weight } from './request'

/** Encodes an argument whose form depends on the type that the runtime gives it. */
type Encoder = (metadata: Metadata, type: number) => Uint8Array

/** An argument: a value for polkadot-api’s codec of its type, or an encoder. */
type Argument = Encoder | string | number | bigint | boolean | object | undefined

const isEncoder = (argument: Argument): argument is Encoder => typeof argument === 'function'

/** An argument that is already encoded, such as a nested call. */
export const encoded =
  (...parts: Uint8Array[]): Encoder =>
  () =>
    concatBytes(parts)

/** An account, which some runtimes take as it is and others as a `MultiAddress`. */
export const account =
  (id: Hex): Encoder =>
  ({ lookup, build }, type) =>
    lookup(type).type === 'enum' ? build.buildDefinition(type).enc({ type: 'Id', value: encodeSs58(id) }) : hexToBytes(id)

/** A weight, which had one dimension until 2022 and has two since. */
export const weight =
  ({ refTime, proofSize }: Weight): Encoder =>
  ({ lookup, build }, type) =>
    build
      .buildDefinition(type)
      .enc(lookup(type).type === 'struct' ? { ref_time: BigInt(refTime), proof_size: BigInt(proofSize) } : BigInt(refTime))

/** Returns the first of these calls that a pallet has, with its pallet’s index. */
export function findCall({ decoded }: Metadata, palletName: string, names: readonly string[]) {
  const pallet = decoded.pallets.find(({ name }) => name === palletName)
  const definition = pallet?.calls && decoded.lookup[pallet.calls.type]?.def
  const variants = definition?.tag === 'variant' ? definition.value : []
  const [variant] = names.flatMap((wanted) => variants.filter(({ name }) => name === wanted))
  return pallet && variant && { ...variant, palletIndex: pallet.index }
}

/**
 * Encodes a call by the runtime’s metadata. `names` lists the names that the call has had, and `values` may hold an argument under each of
 * its names. An argument that `values` lacks is refused, because the codecs would encode some missing values as zero.
 * @throws {Fault} `chain_not_writable`.
 */
export function encodeCall(metadata: Metadata, pallet: string, names: readonly string[], values: Record<string, Argument>): Uint8Array {
  const call = findCall(metadata, pallet, names)
  if (!call) throw notWritable(`it has no call ${pallet}.${names[0]}`)
  const fields = call.fields.map(({ name = '', type }) => {
    if (!Object.hasOwn(values, name)) throw notWritable(`${pallet}.${call.name} has the unknown argument “${name}”`)
    const value = values[name]
    return isEncoder(value) ? value(metadata, type) : metadata.build.buildDefinition(type).enc(value)
  })
  return concatBytes([Uint8Array.of(call.palletIndex, call.index), ...fields])
}

/** Returns the first of these constants that a pallet has, as an integer. @throws {Fault} `chain_not_writable`. */
export function readConstant({ decoded, build }: Metadata, pallet: string, ...names: string[]): bigint {
  const constants = decoded.pallets.find(({ name }) => name === pallet)?.constants ?? []
  const constant = constants.find(({ name }) => names.includes(name))
  if (!constant) throw notWritable(`it has no constant ${pallet}.${names[0]}`)
  return BigInt(build.buildDefinition(constant.type).dec(constant.value))
}

/** Converts bytes as polkadot-api decodes them, which is hex for a fixed length and an array otherwise. */
export const toHex = (bytes: Uint8Array | Hex): Hex => (typeof bytes === 'string' ? bytes : bytesToHex(bytes))

/** Builds the fault for a runtime that lacks something that writing needs. */
export const notWritable = (why: string): Fault =>
  new Fault('chain_not_writable', `This chain’s runtime cannot be written to: ${why}.`, {
    remedy: 'Choose another chain, such as an Asset Hub. If writing worked before, the runtime has changed: upgrade Phat Bricks.',
  })

import { bytesToHex } from '@noble/hashes/utils.js'
import * as z from 'zod'
import { type ExecuteContext, Fault, type Hex, hexLike, type PinnedBlock, type PortValues } from '../kit'
import { withBigIntegersOf } from '../kit/substrate/big-integers'
import { type Excerpt, entryName, excerptSchema } from '../kit/substrate/excerpt-schema'
import { checkCompatible, decodeResults, encodeArguments } from '../kit/substrate/fields'
import { argumentValues } from '../kit/substrate/settings'
import { storageKeyOf } from '../kit/substrate/storage-key'
import { requestParsed } from './ask-node'
import type { SubstrateReadConfig } from './config'
import { OWN_INPUTS, resultPorts } from './ports'

const bytesSchema = hexLike(/^0x[0-9a-fA-F]*$/).refine(({ length }) => length % 2 === 0)
const excerptResult = z.object({ excerpt: excerptSchema.nullable(), constant: bytesSchema.nullish() })

/**
 * Reads an entry at a block, and returns its results by port. The types come from the block’s runtime, never from the settings alone: bytes
 * of a changed type often decode without an error, to a wrong value.
 * @throws {Fault} `runtime_changed`, `value_undecodable`, `bad_argument`, and the faults of `host.chain`.
 */
export async function readEntry(
  { config, inputs, host, explain }: ExecuteContext<SubstrateReadConfig, 'chain'>,
  stored: Excerpt,
  block: PinnedBlock,
): Promise<PortValues> {
  const { kind, pallet, name } = stored
  const { excerpt: served, constant } = await requestParsed(host.chain, config, excerptResult, 'phat_getExcerpt', [
    { kind, pallet, name },
    block.hash,
  ])
  const excerpt = served && withBigIntegersOf(stored, served)
  const ports = resultPorts(config)
  checkCompatible(
    stored,
    excerpt,
    ports.map(({ field }) => field.name),
  )
  const values = argumentValues(config, inputs, OWN_INPUTS)
  let bytes: Hex | null
  if (excerpt.kind === 'storage') {
    const key = storageKeyOf(excerpt, values, config.amounts)
    bytes = await requestParsed(host.chain, config, bytesSchema.nullable(), 'state_getStorage', [key, block.hash])
    if (bytes === null)
      explain(
        `${entryName(excerpt)} stores nothing under this key, so ${excerpt.fallback === null ? 'it has no value' : 'its default applies'}.`,
      )
  } else if (excerpt.kind === 'api') {
    const data = `0x${bytesToHex(encodeArguments(excerpt, values, config.amounts))}`
    bytes = await requestParsed(host.chain, config, bytesSchema, 'state_call', [`${pallet}_${name}`, data, block.hash])
  } else if (constant) bytes = constant
  else
    throw new Fault('rpc_error', `${config.chain} gave no value for ${entryName(excerpt)}.`, {
      remedy: 'Check the chain’s nodes on the Chains page.',
    })
  const results = decodeResults(excerpt, bytes, config.amounts)
  return Object.fromEntries(ports.map(({ port, field }) => [port, results[field.name] ?? null]))
}

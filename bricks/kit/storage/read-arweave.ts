import { utf8ToBytes } from '@noble/hashes/utils.js'
import { base64url } from 'multiformats/bases/base64'
import * as z from 'zod'
import { Fault } from '../fault'
import { hostOf } from '../http/host-of'
import { decodeUtf8 } from '../standards/encoding/utf'
import { itemIdOf } from './data-item'
import { checkSignature, isSupportedKey, type SignedFields } from './read-arweave-signature'
import { type GatewayRead, requestGateway, wrongContentFault } from './read-gateway'

const QUERY =
  'query($id: ID!) { transaction(id: $id) { signature anchor recipient owner { key } fee { winston } quantity { winston } tags { name value } } }'

/** What ar.io gateways report in place of a signature or key that they have not fetched yet. */
const NOT_FOUND = '<not-found>'
const ANCHOR_BYTES = 32

const optionalText = z
  .string()
  .nullish()
  .transform((text) => text ?? '')
const amount = z.object({ winston: z.string() }).nullish()
const transactionSchema = z.object({
  signature: optionalText,
  anchor: optionalText,
  recipient: optionalText,
  owner: z.object({ key: optionalText }),
  fee: amount,
  quantity: amount,
  tags: z.array(z.object({ name: z.string(), value: z.string() })).max(2048),
})
const responseSchema = z.object({
  data: z.object({ transaction: transactionSchema.nullable() }).nullish(),
  errors: z.array(z.object({ message: z.string() })).optional(),
})

/**
 * Reads a data item or a base-layer transaction from one Arweave gateway. The id is the hash of the signature, and the signature covers the
 * owner’s key and the data, so the gateway can change neither. This does not prove that the data was mined.
 */
export async function readArweave(read: GatewayRead, id: string): Promise<Uint8Array> {
  const { gateway } = read
  const fields = await requestSignedFields(read, id)
  if (itemIdOf(fields.signature) !== id) throw wrongContentFault(gateway, `a signature that does not belong to ${id}`)
  if (!isSupportedKey(fields))
    throw unsupportedFault(gateway, `a key of ${fields.owner.length} bytes and a signature of ${fields.signature.length} bytes for ${id}`)
  // The route /<id> would redirect to a subdomain, and resolve a manifest to another item.
  const { bytes, fault } = await requestGateway(read, { route: `raw/${id}` })
  if (fault) throw fault
  const verdict = checkSignature(fields, bytes)
  if (verdict === 'valid') return bytes
  if (verdict === 'format 1') throw unsupportedFault(gateway, `${id} as a transaction of format 1`)
  throw new Fault('hash_mismatch', `${hostOf(gateway)} sent data or signed fields that do not match the signature of ${id}.`, {
    remedy:
      'Use another gateway. If all fail, the item may have a binary tag, an anchor that gateways omit, or an unsupported signature type.',
  })
}

async function requestSignedFields(read: GatewayRead, id: string): Promise<SignedFields> {
  const host = hostOf(read.gateway)
  const { bytes, fault } = await requestGateway(read, {
    method: 'POST',
    route: 'graphql',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query: QUERY, variables: { id } }),
    rawBody: true,
  })
  if (fault) throw fault
  const badResponse = (what: string) =>
    new Fault('gateway_bad_response', `${host} ${what}.`, {
      remedy: 'Check that the URL is an Arweave gateway with a /graphql route, or use another gateway.',
      retry: true,
    })
  const { data, errors: [error] = [] } = attempt(() => responseSchema.parse(JSON.parse(decodeUtf8(bytes)))) ?? {}
  if (error && !data?.transaction) throw badResponse(`reported a GraphQL error: “${error.message.slice(0, 120)}”`)
  if (!data) throw badResponse('did not send a valid GraphQL response')
  const { transaction } = data
  if (!transaction || transaction.signature === '' || [transaction.signature, transaction.owner.key].includes(NOT_FOUND))
    throw new Fault('arweave_not_indexed', `${host} has not indexed the signature of ${id} yet, or the id does not exist.`, {
      remedy: 'A new upload can take minutes to be indexed. Check the id, try again later, or add another gateway.',
      retry: true,
    })
  const fields = attempt(() => decodeFields(transaction))
  if (!fields) throw badResponse('sent signed fields that are not valid base64url')
  return fields
}

function decodeFields({ signature, owner, recipient, anchor, tags, fee, quantity }: z.output<typeof transactionSchema>): SignedFields {
  // Some indexers report an item’s anchor as text instead of base64url. The length tells them apart: 32 bytes have 43 characters in base64url.
  const anchorText = utf8ToBytes(anchor)
  return {
    signature: base64url.baseDecode(signature),
    owner: base64url.baseDecode(owner.key),
    target: base64url.baseDecode(recipient),
    anchor: anchorText.length === ANCHOR_BYTES ? anchorText : base64url.baseDecode(anchor),
    tags,
    reward: fee?.winston ?? '0',
    quantity: quantity?.winston ?? '0',
  }
}

/** Returns undefined if decoding fails. The decoder’s message is dropped, because it differs between JavaScript engines. */
function attempt<Result>(decode: () => Result): Result | undefined {
  try {
    return decode()
  } catch {
    return undefined
  }
}

const unsupportedFault = (gateway: string, what: string): Fault =>
  new Fault('arweave_unsupported', `${hostOf(gateway)} reports ${what}, which cannot be verified.`, {
    remedy: 'Upload the file again as a data item that is signed with an Arweave, Ethereum or Solana key.',
  })

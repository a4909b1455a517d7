import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { Fault } from '../fault'
import type { Host } from '../host'
import { hostOf } from '../http/host-of'
import { parseUrl } from '../standards/url/url'
import { DEFAULT_ARWEAVE_GATEWAY } from './read-address'
import { type StoreSettings, serviceOf } from './store-settings'
import { uploadToIpfs } from './upload-ipfs'
import {
  appendRoute,
  mismatchFault,
  type StoredDocument,
  sendUploadRequest,
  toJsonObject,
  type Upload,
  type UploadContext,
  unconfirmedFault,
} from './upload-request'

/**
 * Uploads a document to IPFS, Filecoin or Arweave, and resolves only if the service confirms it under an id that belongs to these bytes.
 * Repeating an upload gives the same id. `http` must substitute secrets and sign requests, as a worker’s does.
 * @throws {Fault} `storage_mismatch`, `storage_unconfirmed`, `storage_payment`, `bad_wallet_key`, and the faults of `sendRequest`.
 */
export async function uploadDocument(http: Host['http'], settings: StoreSettings, upload: Upload): Promise<StoredDocument> {
  const service = serviceOf(settings)
  if (service === 'object') throw new Error('An S3 object has no content address.')
  const bytes = utf8ToBytes(upload.text)
  const hash = bytesToHex(sha256(bytes))
  const context = { http, settings, upload, bytes, hash }
  const isArweave = service === 'arweave'
  const id = await (isArweave ? uploadToArweave(context) : uploadToIpfs(service, context))
  const gateway = settings.gateway ?? (isArweave ? DEFAULT_ARWEAVE_GATEWAY : undefined)
  return { uri: `${isArweave ? 'ar' : 'ipfs'}://${id}`, sha256: `0x${hash}`, ...(gateway ? linkOf(gateway, isArweave, id) : {}) }
}

/** Builds a link through a gateway, whose URL may already end in `/ipfs`. */
function linkOf(text: string, isArweave: boolean, id: string): Pick<StoredDocument, 'gateway' | 'url'> {
  const { origin, pathname } = parseUrl(text)
  const gateway = `${origin}${pathname.replace(/(?:\/ipfs)?\/*$/, '')}`
  return { gateway, url: `${gateway}/${isArweave ? '' : 'ipfs/'}${id}` }
}

/** Sends a document to a bundler as a signed data item, and returns the item’s id. */
async function uploadToArweave(context: UploadContext): Promise<string> {
  const { settings, upload, bytes, hash } = context
  const url = appendRoute(settings.bundlerUrl, 'v1/tx')
  // Only the key’s holder can know the id, so a contract stores the hash. This tag leads from that hash to the item.
  const tags = [{ name: 'Content-Type', value: upload.contentType }, { name: 'SHA-256', value: hash }, ...upload.tags]
  const reply = await sendUploadRequest(context, {
    method: 'POST',
    url,
    headers: { 'content-type': 'application/octet-stream' },
    body: upload.text,
    dataItem: { key: settings.walletKey, tags },
  }).catch((cause: unknown) => {
    if (!(cause instanceof Fault) || cause.code !== 'http_payment') throw cause
    const message = `${hostOf(url)} requires payment for ${bytes.length} bytes: the wallet’s free allowance and credits do not cover them.`
    throw new Fault('storage_payment', message, {
      remedy: 'Buy credits for the wallet, and send the upload again. Turbo’s free tier takes 105 KiB per item, and 10 MiB in total.',
      cause,
    })
  })
  const { id } = toJsonObject(reply.body)
  // Turbo responds with 202 and no id while it is still processing an earlier upload of the same item, which may yet fail.
  if (typeof id !== 'string' || reply.itemId === undefined) throw unconfirmedFault(url, reply, 'did not confirm the item’s id')
  if (id !== reply.itemId) throw mismatchFault(url, id, reply.itemId)
  return id
}

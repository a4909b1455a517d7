import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Host } from '../host'
import { DEFAULT_ARWEAVE_GATEWAY } from './read-address'
import { type StoreSettings, serviceOf } from './store-settings'
import { uploadToArweave } from './upload-arweave'
import { uploadToIpfs } from './upload-ipfs'
import type { StoredDocument, Upload } from './upload-request'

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
  const { origin, pathname } = new URL(text)
  const gateway = `${origin}${pathname.replace(/(?:\/ipfs)?\/*$/, '')}`
  return { gateway, url: `${gateway}/${isArweave ? '' : 'ipfs/'}${id}` }
}

import { blockLength, createWriter, headerLength } from '@ipld/car/buffer-writer'
import { base64pad } from 'multiformats/bases/base64'
import { Fault } from '../fault'
import type { HttpReply } from '../host'
import { hostOf } from '../http/host-of'
import type { Json } from '../json/json'
import { isCidOf, MAX_BLOCK_BYTES, parseCid, rawCidOf } from './cid'
import type { StoreService } from './store-settings'
import { appendRoute, mismatchFault, sendUploadRequest, toJsonObject, type UploadContext, unconfirmedFault } from './upload-request'

/** The services that store content under a CID. */
export type IpfsService = Exclude<StoreService, 'object' | 'arweave'>

/** The smallest chunk size in common use. A service that chunks files itself keeps a file of this size in one block. */
export const SMALLEST_CHUNK_BYTES = 262_144

/** The largest content that each service stores as one raw block, so that its CID is known before the upload. */
export const MAX_RAW_BYTES: Readonly<Record<IpfsService, number>> = {
  kubo: MAX_BLOCK_BYTES,
  s3: MAX_BLOCK_BYTES,
  pinata: SMALLEST_CHUNK_BYTES,
  filecoin: SMALLEST_CHUNK_BYTES,
}

/**
 * Uploads a document to an IPFS service, and returns its CID. Up to `MAX_RAW_BYTES`, that is always the CID of one raw block. The service
 * chunks larger content, and its CID is verified afterwards.
 */
export function uploadToIpfs(service: IpfsService, context: UploadContext): Promise<string> {
  return { kubo: addToKubo, pinata: addToPinata, filecoin: addToLighthouse, s3: putToPinningBucket }[service](context)
}

async function addToKubo(context: UploadContext): Promise<string> {
  const { nodeUrl, nodeAuthorization } = context.settings
  const headers = nodeAuthorization === '' ? {} : { authorization: nodeAuthorization }
  // Every option that affects the CID is set, because a node’s configuration can change the defaults.
  const options = `cid-version=1&hash=sha2-256&raw-leaves=true&chunker=size-${MAX_BLOCK_BYTES}&pin=true&progress=false`
  const url = `${appendRoute(nodeUrl, 'api/v0/add')}?${options}`
  const added = await postFile(context, url, headers)
  const cid = verifyCid(context, 'kubo', url, added, toJsonObject(added.body).Hash)
  // kubo sends the CID before it pins, and reports a later error, such as a full disk, only in an HTTP trailer.
  const pins = await sendUploadRequest(context, {
    method: 'POST',
    url: `${appendRoute(nodeUrl, 'api/v0/pin/ls')}?arg=${cid}&type=recursive`,
    headers,
  })
  if (!Object.hasOwn(toJsonObject(toJsonObject(pins.body).Keys), cid))
    throw unconfirmedFault(url, pins, 'does not list the content as pinned')
  return cid
}

async function addToPinata(context: UploadContext): Promise<string> {
  const { pinataUrl, pinataJwt } = context.settings
  const url = appendRoute(pinataUrl, 'v3/files')
  // Without `network`, Pinata keeps a file private, and no gateway finds its CID.
  const reply = await postFile(context, url, { authorization: `Bearer ${pinataJwt}` }, { network: 'public', cid_version: 'v1' })
  return verifyCid(context, 'pinata', url, reply, toJsonObject(toJsonObject(reply.body).data).cid)
}

async function addToLighthouse(context: UploadContext): Promise<string> {
  const { lighthouseUrl, lighthouseKey } = context.settings
  const url = `${appendRoute(lighthouseUrl, 'api/v0/add')}?cid-version=1`
  const reply = await postFile(context, url, { authorization: `Bearer ${lighthouseKey}` })
  return verifyCid(context, 'filecoin', url, reply, toJsonObject(reply.body).Hash)
}

/** Uploads to a bucket such as Filebase’s. One block is sent as a CAR file, from which the service takes our CID instead of making its own. */
async function putToPinningBucket(context: UploadContext): Promise<string> {
  const { settings, upload, bytes } = context
  const { url, region, accessKey, secretKey } = settings
  const content =
    bytes.length > MAX_BLOCK_BYTES
      ? { headers: { 'content-type': upload.contentType }, body: upload.text }
      : {
          headers: { 'content-type': 'application/vnd.ipld.car', 'x-amz-meta-import': 'car' },
          body: base64pad.baseEncode(carOf(bytes)),
          bodyEncoding: 'base64' as const,
        }
  const reply = await sendUploadRequest(context, { method: 'PUT', url, ...content, sign: { kind: 'aws4', region, accessKey, secretKey } })
  const cid = reply.headers['x-amz-meta-cid']
  if (cid !== undefined) return verifyCid(context, 's3', url, reply, cid)
  throw new Fault('storage_unconfirmed', `${hostOf(url)} stored the object, but reported no CID, so the content is not on IPFS.`, {
    remedy: 'Use a bucket that pins to IPFS and imports CAR files, such as Filebase’s. For any other bucket, set “Storage” to S3 object.',
  })
}

function carOf(bytes: Uint8Array): Uint8Array {
  const block = { cid: rawCidOf(bytes), bytes }
  const roots = [block.cid]
  const writer = createWriter(new ArrayBuffer(headerLength({ roots }) + blockLength(block)), { roots })
  writer.write(block)
  return writer.close()
}

/** Posts the document as the `file` of a multipart form. The boundary is the content’s own hash, which the content cannot contain. */
function postFile(context: UploadContext, url: string, headers: Record<string, string>, fields: Record<string, string> = {}) {
  const { upload, hash: boundary } = context
  const parts = [
    ...Object.entries(fields).map(([name, value]) => `name="${name}"\r\n\r\n${value}`),
    `name="file"; filename="${upload.name}"\r\nContent-Type: ${upload.contentType}\r\n\r\n${upload.text}`,
  ]
  return sendUploadRequest(context, {
    method: 'POST',
    url,
    headers: { ...headers, 'content-type': `multipart/form-data; boundary=${boundary}` },
    body: `${parts.map((part) => `--${boundary}\r\nContent-Disposition: form-data; ${part}\r\n`).join('')}--${boundary}--\r\n`,
  })
}

function verifyCid({ bytes }: UploadContext, service: IpfsService, url: string, reply: HttpReply, reported: Json | undefined): string {
  const cid = typeof reported === 'string' ? parseCid(reported) : undefined
  if (!cid) throw unconfirmedFault(url, reply, 'reported no CID')
  const isOneBlock = bytes.length <= MAX_RAW_BYTES[service]
  if (isOneBlock ? cid.equals(rawCidOf(bytes)) : isCidOf(bytes, cid)) return cid.toString()
  throw mismatchFault(url, cid.toString(), isOneBlock ? rawCidOf(bytes).toString() : undefined)
}

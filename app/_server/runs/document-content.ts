import { createHash } from 'node:crypto'
import type { DocumentContent } from '@/app/_schemas'
import { Fault, hostOf } from '@/bricks/kit'
import { readDocument } from '@/bricks/kit/storage/read-document'
import type { StoredDocument } from '@/bricks/kit/storage/upload-request'
import { allowedAddresses, createHttp, ssrfExemptionFor } from '@/engine/server'
import type { Call } from '../http/use-case'
import { hostLimits } from '../installation'
import { serverBusy } from '../jobs/faults'
import { findDocument } from './find-document'

export const TIMEOUT_MS = 10_000
/** The most that Storage write stores. Hashing this much takes milliseconds, so it needs no job process. */
const MAX_BYTES = 1_048_576
/** These reads have a limit of their own, so that read-only links and a slow gateway cannot block dry runs. */
export const MAX_CONCURRENT_READS = 8

const reads = new Map<string, Promise<DocumentContent>>()

/**
 * Reads a stored document back through the gateway that its run recorded, and checks it against its id and its hash. Concurrent requests
 * for one document share a read. @throws {Fault} `document_unknown`, `server_busy`.
 */
export async function checkDocumentContent({ params: { id, step } }: Call<'checkDocumentContent'>): Promise<DocumentContent> {
  const document = await findDocument(id, step)
  const { gateway } = document
  if (gateway === undefined) return { state: 'no_gateway' }
  const key = JSON.stringify(document)
  const running = reads.get(key)
  if (running) return running
  if (reads.size >= MAX_CONCURRENT_READS) throw serverBusy(`${MAX_CONCURRENT_READS} stored documents are already being read.`)
  const read = fetchAndVerify(document, gateway).finally(() => reads.delete(key))
  reads.set(key, read)
  return read
}

async function fetchAndVerify({ uri, sha256 }: StoredDocument, gateway: string): Promise<DocumentContent> {
  const http = createHttp({ clock: { nowMs: () => Date.now() }, ...hostLimits(), allow: ssrfExemptionFor(allowedAddresses()) })
  try {
    const { bytes } = await readDocument(http, uri, { gateways: [gateway], timeoutMs: TIMEOUT_MS, maxBytes: MAX_BYTES })
    if (`0x${createHash('sha256').update(bytes).digest('hex')}` === sha256)
      return { state: 'matches', checkedMs: Date.now(), bytes: bytes.length }
    const message = 'The content at this address has another SHA-256 than the run recorded.'
    return { state: 'differs', checkedMs: Date.now(), code: 'hash_mismatch', message, remedy: 'Do not rely on this document.' }
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    const { code } = error
    const [what, remedy] = FAILURES[code] ?? ['did not serve the document', TRY_LATER]
    const state = code === 'hash_mismatch' ? 'differs' : 'unavailable'
    return { state, checkedMs: Date.now(), code, message: `The gateway ${hostOf(gateway)} ${what}.`, remedy }
  } finally {
    await http.close()
  }
}

const TRY_LATER = 'Check again later, or open the address through another gateway.'
const NOT_FOUND = ['does not have the document yet, or no longer has it', 'A new upload can take minutes to reach a gateway.'] as const

/** A fault’s own message may quote the response of a private host, so the reply describes each fault by its code alone. */
const FAILURES: Readonly<Record<string, readonly [what: string, remedy: string]>> = {
  hash_mismatch: ['sent content that does not match the address', 'The gateway is faulty or dishonest. Do not rely on its link.'],
  http_too_large: ['sent more than a stored document can contain', 'Do not rely on its link.'],
  http_not_found: NOT_FOUND,
  arweave_not_indexed: NOT_FOUND,
  http_timeout: [`did not respond within ${TIMEOUT_MS / 1000} s`, TRY_LATER],
  http_unreachable: ['cannot be reached from the server', TRY_LATER],
  http_rate_limited: ['is limiting requests', TRY_LATER],
  http_redirect: [
    'redirects to another host',
    'Use a path gateway in Storage write. For a local kubo, write 127.0.0.1 instead of localhost.',
  ],
  http_refused_address: ['is not on the public internet', 'Ask an admin to add its host and port to PHAT_ALLOW_HOSTS.'],
}

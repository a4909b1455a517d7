import { Fault, type Host } from '../../../bricks/kit'
import type { StoreSettings } from '../../../bricks/kit/storage/store-settings'
import { uploadDocument } from '../../../bricks/kit/storage/upload'
import type { StoredDocument } from '../../../bricks/kit/storage/upload-request'
import { type OpenSecret, withSecrets } from '../../protocol/observe/secrets'
import { type Evidence, sealEvidence } from '../../protocol/record/evidence'

/** The largest document that is published. */
export const MAX_DOCUMENT_BYTES = 32 * 1024 * 1024
export const UPLOAD_TIMEOUT_MS = 60_000

/** Everything that an upload needs, as plain values that can be sent to a thread. Evidence need not have its content hash yet. */
export interface UploadJob {
  settings: StoreSettings
  secrets: readonly OpenSecret[]
  content: { kind: 'bundle'; id: string; text: string } | { kind: 'evidence'; evidence: Evidence }
}

/** Performs uploads. @throws {Fault} `publication_too_large`, and the faults of `uploadDocument` with the keys masked. */
export interface Uploader {
  upload(job: UploadJob): Promise<StoredDocument>
}

/** Builds the fault for evidence over `MAX_DOCUMENT_BYTES`. */
export const tooLarge = (): Fault =>
  new Fault('publication_too_large', `The evidence is larger than ${MAX_DOCUMENT_BYTES / 2 ** 20} MiB, the limit for archiving.`, {
    remedy: 'Download the evidence instead. For later runs, request smaller responses or use a smaller committee.',
  })

/** Creates an uploader that serializes, hashes and signs in the calling thread. `http` has the SSRF guard. */
export const createUploader = (http: Host['http'], nowMs: () => number): Uploader => ({
  async upload({ settings, secrets, content }) {
    const { text, name, tag } = documentOf(content)
    if (Buffer.byteLength(text) > MAX_DOCUMENT_BYTES) throw tooLarge()
    const url = `${settings.url.replace(/\/+$/, '')}/${name}`
    const upload = { text, name, tags: [tag], contentType: 'application/json', timeoutMs: UPLOAD_TIMEOUT_MS }
    return uploadDocument(withSecrets(http, secrets, nowMs), { ...settings, url }, upload)
  },
})

/**
 * Serializes a bundle or evidence. The name differs whenever the text does, because a pinning bucket unpins an object that is replaced. On
 * Arweave, the tag finds the document by its run or bundle id when the installation is gone.
 */
function documentOf(content: UploadJob['content']) {
  if (content.kind === 'bundle')
    return { text: content.text, name: `${content.id}.bundle.json`, tag: { name: 'Phat-Bundle', value: content.id } }
  const evidence = sealEvidence(content.evidence)
  const { run, contentHash } = evidence
  const name = `run-${run.number}-${contentHash.slice(2, 34)}.evidence.json`
  return { text: JSON.stringify(evidence), name, tag: { name: 'Phat-Run', value: run.id } }
}

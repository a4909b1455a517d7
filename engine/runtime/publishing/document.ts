import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Evidence } from '../../record/evidence'
import type { PublicationSubject, Store } from '../../world'

/** The largest document that is published. */
const MAX_DOCUMENT_BYTES = 32 * 1024 * 1024

/** The dependencies for building the documents. */
export interface DocumentWorld {
  store: Pick<Store, 'run' | 'version' | 'isRecordingLarger'>
  buildEvidence(run: Hex): Promise<Evidence>
}

/** A bundle or evidence as it is uploaded. An unchanged subject always gives the same document. */
export interface PublishedDocument {
  text: string
  /** Differs whenever the text does, because a pinning bucket unpins the object that an upload replaces. */
  name: string
  runEndedMs: number | null
}

const tooLarge = (): Fault =>
  new Fault('publication_too_large', `The evidence is larger than ${MAX_DOCUMENT_BYTES / 2 ** 20} MiB, the limit for publishing.`, {
    remedy: 'Download the evidence instead. For later runs, request smaller responses or use a smaller committee.',
  })

/** Refuses oversized evidence before it is loaded. @throws {Fault} `publication_too_large`. */
export async function checkEvidenceSize(store: DocumentWorld['store'], run: Hex): Promise<void> {
  if (await store.isRecordingLarger(run, MAX_DOCUMENT_BYTES)) throw tooLarge()
}

/** Builds the fault for a run whose evidence is not final. */
export const runNotEnded = (): Fault =>
  new Fault('no_evidence', 'The run is in progress, so its evidence is not complete.', { remedy: 'Wait until it has ended.', retry: true })

/** Builds the document of a publication. @throws {Fault} `publication_too_large`, `no_evidence`, `details_cleared`. */
export async function buildDocument(world: DocumentWorld, publication: PublicationSubject): Promise<PublishedDocument> {
  if (publication.kind === 'evidence') return evidenceDocument(world, publication.subject)
  const found = await world.store.version(publication.deploymentId, publication.version)
  if (!found) throw new Error(`Deployment ${publication.deploymentId} has no version ${publication.version}.`)
  return { text: found.version.bundleText, name: `${found.version.bundleId}.bundle.json`, runEndedMs: null }
}

async function evidenceDocument({ store, buildEvidence }: DocumentWorld, id: Hex): Promise<PublishedDocument> {
  const before = await store.run(id)
  if (before?.endedMs === null) throw runNotEnded()
  await checkEvidenceSize(store, id)
  const evidence = await buildEvidence(id)
  // Evidence is read with several queries. If the run was reopened or pruned between them, the parts do not belong together.
  const after = await store.run(id)
  if (!after || after.endedMs !== before?.endedMs || after.clearedMs !== null)
    throw new Fault('no_evidence', 'The run changed while its evidence was being read.', { remedy: 'Wait for the retry.', retry: true })
  const text = JSON.stringify(evidence)
  if (Buffer.byteLength(text) > MAX_DOCUMENT_BYTES) throw tooLarge()
  return { text, name: `run-${evidence.run.number}-${evidence.contentHash.slice(2, 34)}.evidence.json`, runEndedMs: after.endedMs }
}

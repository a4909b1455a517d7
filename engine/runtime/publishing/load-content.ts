import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { PublicationSubject, Store } from '../../adapters/prisma/store'
import type { VerifyQuote } from '../../protocol/enclave/check-enclave'
import type { Evidence } from '../../protocol/record/evidence'
import { judgeQuotes, policyIn } from '../../protocol/record/evidence-quotes'
import { MAX_DOCUMENT_BYTES, tooLarge, type UploadJob } from './upload-job'

/** The dependencies for loading what is published. */
export interface ContentDeps {
  store: Pick<Store, 'run' | 'version' | 'recordingBytes'>
  /** Loads a run’s evidence, without computing its content hash. */
  collectEvidence(run: Hex): Promise<Evidence>
  loadQuoteVerifier(): Promise<VerifyQuote>
}

/** A bundle or evidence with its approximate size. An unchanged subject always gives the same content. */
interface LoadedContent {
  content: UploadJob['content']
  bytes: number
  runEndedMs: number | null
}

/** Returns the approximate size of a run’s evidence without loading it. @throws {Fault} `publication_too_large`. */
export async function checkEvidenceSize(store: ContentDeps['store'], run: Hex): Promise<number> {
  const bytes = await store.recordingBytes(run)
  if (bytes > MAX_DOCUMENT_BYTES) throw tooLarge()
  return bytes
}

/** Builds the fault for a run whose evidence is not final. */
export const runNotEnded = (): Fault =>
  new Fault('no_evidence', 'The run is in progress, so its evidence is not complete.', { remedy: 'Wait until it has ended.', retry: true })

/** Loads the content of a publication. @throws {Fault} `publication_too_large`, `no_evidence`, `details_cleared`. */
export async function loadContent(deps: ContentDeps, publication: PublicationSubject): Promise<LoadedContent> {
  if (publication.kind === 'evidence') return loadEvidence(deps, publication.subject)
  const found = await deps.store.version(publication.deploymentId, publication.version)
  if (!found) throw new Error(`Deployment ${publication.deploymentId} has no version ${publication.version}.`)
  const { bundleId: id, bundleText: text } = found.version
  return { content: { kind: 'bundle', id, text }, bytes: text.length, runEndedMs: null }
}

async function loadEvidence({ store, collectEvidence, loadQuoteVerifier }: ContentDeps, id: Hex): Promise<LoadedContent> {
  const before = await store.run(id)
  if (before?.endedMs === null) throw runNotEnded()
  const bytes = await checkEvidenceSize(store, id)
  const evidence = await collectEvidence(id)
  // A publication cannot be replaced, so a file whose quotes would not verify is held back.
  const policy = policyIn(evidence)
  const quotes = policy && judgeQuotes(evidence, policy, await loadQuoteVerifier())
  if (quotes && !quotes.ok)
    throw new Fault('enclave_quorum', `Too few nodes have quotes that meet the enclave policy: ${quotes.summary}`, {
      remedy: 'Wait for the retry. If that does not help, read the engine’s log, and check PHAT_COLLATERAL_URL.',
      retry: true,
    })
  // Evidence is read with several queries. If the run was reopened or pruned between them, the parts do not belong together.
  const after = await store.run(id)
  if (!after || after.endedMs !== before?.endedMs || after.clearedMs !== null)
    throw new Fault('no_evidence', 'The run changed while its evidence was being read.', { remedy: 'Wait for the retry.', retry: true })
  return { content: { kind: 'evidence', evidence }, bytes, runEndedMs: after.endedMs }
}

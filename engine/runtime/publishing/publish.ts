import { Fault, type Host } from '../../../bricks/kit'
import { uploadDocument } from '../../../bricks/kit/storage/upload'
import { withSecrets } from '../../observe/secrets'
import type { PublicationSubject, PublishedAddress, WallClock } from '../../world'
import { buildDocument, type DocumentWorld } from './document'
import { loadStore, type StoreAccess, secretsOfStore, storeMissing } from './store-config'

const UPLOAD_TIMEOUT_MS = 60_000

/** The dependencies for uploading a publication. `http` has the SSRF guard. */
export type PublishWorld = DocumentWorld & StoreAccess & { clock: WallClock; http: Host['http'] }

/** Uploads a bundle or evidence to its owner’s store, and resolves only if the service confirms it. @throws {Fault} with the keys masked. */
export async function publish(world: PublishWorld, publication: PublicationSubject): Promise<PublishedAddress> {
  const { owner, kind, subject } = publication
  const open = await loadStore(world, owner)
  if (!open) throw storeMissing()
  const http = withSecrets(world.http, await secretsOfStore(world, owner, open), world.clock.nowMs)
  const { text, name, runEndedMs } = await buildDocument(world, publication)
  // On Arweave, the tag finds a document by its run or bundle id when the installation is gone.
  const tags = [{ name: kind === 'evidence' ? 'Phat-Run' : 'Phat-Bundle', value: subject }]
  const settings = { ...open.settings, url: `${open.settings.url.replace(/\/+$/, '')}/${name}` }
  const upload = { text, name, tags, contentType: 'application/json', timeoutMs: UPLOAD_TIMEOUT_MS }
  const { uri, url, gateway } = await uploadDocument(http, settings, upload).catch(withPublishingRemedy)
  return { uri, link: url ?? null, gateway: gateway ?? null, runEndedMs }
}

const CHECK_STORE = 'Check the store under Settings → Publishing, then try again.'
/** The remedies of these faults are written for a brick’s settings or for messages. */
const REMEDIES: Readonly<Record<string, string>> = {
  http_unauthorised: 'Save the store under Settings → Publishing with a key that may upload, then try again.',
  http_refused_address: 'To publish to a host in your own network, an admin must add its host and port to PHAT_ALLOW_HOSTS.',
  http_not_found: CHECK_STORE,
  http_redirect: CHECK_STORE,
  http_timeout: 'Check that the service is running, and that it can receive the document within a minute.',
}

function withPublishingRemedy(error: unknown): never {
  const fault = Fault.from(error)
  const { code, message, retry, retryAfterMs = 0 } = fault
  const remedy = REMEDIES[code]
  throw remedy === undefined ? fault : new Fault(code, message, { remedy, retry, retryAfterMs })
}

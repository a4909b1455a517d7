import { createShortCache, type ShortCache } from '../short-cache'
import { badgeAt } from './badge'
import type { PublishedPage } from './find-page'
import { evidenceWithheld, loadPublicEvidence } from './load-evidence'
import { loadStatus, type StatusSnapshot } from './load-status'
import { type PublicFile, publicFile, publicRoute, toPublicError } from './public-reply'

export const STATUS_TTL_MS = 5_000
const EVIDENCE_TTL_MS = 60_000

type Snapshot = StatusSnapshot & { json: PublicFile }

// The caches are global because in development Next.js loads this module more than once.
const shared: typeof globalThis & { phatStatusCaches?: { status: ShortCache<Snapshot>; evidence: ShortCache<PublicFile> } } = globalThis
shared.phatStatusCaches ??= {
  status: createShortCache({ ttlMs: STATUS_TTL_MS, maxSize: 1000 }),
  evidence: createShortCache({ ttlMs: EVIDENCE_TTL_MS, maxSize: 16 }),
}
const caches = shared.phatStatusCaches

/** A failure is converted before it is cached, so that it is logged once and not for each visitor. */
const rethrowPublicly = (error: unknown) => Promise.reject(toPublicError(error))

/** The key includes the owner’s choice about evidence, so that withdrawing it takes effect at once. */
const snapshotOf = (page: PublishedPage): Promise<Snapshot> =>
  caches.status(`${page.slug} ${page.evidenceVersion}`, async () => {
    const snapshot = await loadStatus(page).catch(rethrowPublicly)
    return { ...snapshot, json: publicFile(JSON.stringify(snapshot.status), 'application/json') }
  })

/** Serves the JSON form of a status page. */
export const serveStatus = publicRoute(async (page) => (await snapshotOf(page)).json)

/** Serves the badge. */
export const serveBadge = publicRoute(async (page) => {
  const { status } = await snapshotOf(page)
  return publicFile(badgeAt(status, Date.now()), 'image/svg+xml; charset=utf-8')
})

/** Serves the evidence of one of the newest runs that wrote a feed, if the owner has published it. */
export const serveEvidence = publicRoute(async (page, params) => {
  const run = (await snapshotOf(page)).publicRuns.find((id) => id === params.run)
  if (!run) throw evidenceWithheld('The evidence of this run is not public, or newer runs have replaced it.')
  return caches.evidence(run, async () => publicFile(await loadPublicEvidence(run).catch(rethrowPublicly), 'application/json'))
})

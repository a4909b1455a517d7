import packageJson from '../../../package.json' with { type: 'json' }
import type { Exchange, ObservationBody } from './observation'
import { exchangesHash } from './witness'

/** The release that this program is. */
export const OWN_RELEASE: string = packageJson.version

/** Observations without a mark come from this release or an earlier one. It can replay them all. */
export const LAST_UNMARKED_RELEASE = '0.6.0'

const MARK = /^release:([\w.+-]{1,40})$/

/**
 * Adds the release to an observation that is about to be signed. The mark is the last recorded exchange, because the signature covers
 * those, and other nodes refuse a body with an unknown field. No brick may request such a URL.
 */
export function withReleaseMark({ body, exchanges }: { body: ObservationBody; exchanges: readonly Exchange[] }, release = OWN_RELEASE) {
  const marked: Exchange[] = [...exchanges, { request: { method: 'GET', url: `release:${release}`, headers: {} } }]
  return { body: { ...body, exchangesHash: exchangesHash(marked) }, exchanges: marked }
}

/** Returns the release in the mark of these exchanges, if they have one. */
export const markedReleaseOf = (exchanges: readonly Exchange[]): string | undefined => MARK.exec(exchanges.at(-1)?.request.url ?? '')?.[1]

/** Returns the release that an observation names. The caller has checked that the signature covers its exchanges. */
export const releaseOf = ({ exchanges }: { exchanges: readonly Exchange[] }): string => markedReleaseOf(exchanges) ?? LAST_UNMARKED_RELEASE

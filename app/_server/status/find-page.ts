import { statusSlugSchema } from '@/app/_schemas'
import { withoutHeld } from '../access/restore-hold'
import { database } from '../database'

export interface PublishedPage {
  deploymentId: string
  slug: string
  evidenceVersion: number | null
}

/** Looks a slug up. The result is never cached, so a revocation takes effect at once in every web process. */
export async function findPage(slug: unknown): Promise<PublishedPage | null> {
  const { data } = statusSlugSchema.safeParse(slug)
  const page = data === undefined ? null : await database().statusPage.findUnique({ where: { slug: data } })
  return page && ((await withoutHeld([page]))[0] ?? null)
}

/** Whether a path is that of a status page which is not published. */
export async function isMissingStatusPage(path: string): Promise<boolean> {
  const slug = /^\/status\/([^/]+)$/.exec(path)?.[1]
  if (slug === undefined) return false
  // If the database is down, the page is served, and its own request reports the outage.
  return findPage(slug).then(
    (page) => page === null,
    () => false,
  )
}

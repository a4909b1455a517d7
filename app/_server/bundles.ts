import { type BundleContent, readBundle, secretNeeds } from '@/engine/core'
import { triggerOf } from '@/engine/server'
import { catalogue } from './catalogue'
import type { Database } from './database'

/** Texts of bundles by their content ids. */
export async function bundleTexts(db: Database, ids: readonly string[]): Promise<Map<string, string>> {
  const rows = ids.length === 0 ? [] : await db.bundle.findMany({ where: { cid: { in: [...new Set(ids)] } } })
  return new Map(rows.map(({ cid, text }) => [cid, text]))
}

/** What lists say of a bundle. */
export interface BundleFacts {
  /** Whether its trigger only looks whether to wake. */
  onlyLooks: boolean
  usesSecrets: boolean
  settlements: BundleContent['settlements']
}

const KEPT_BUNDLES = 10_000
const known = new Map<string, BundleFacts>()

/** Facts of some bundles by their ids. A content id never changes its meaning, so each bundle is read once. */
export async function bundleFacts(db: Database, ids: readonly string[]): Promise<Map<string, BundleFacts>> {
  if (known.size > KEPT_BUNDLES) known.clear()
  const texts = await bundleTexts(
    db,
    ids.filter((id) => !known.has(id)),
  )
  for (const [id, text] of texts) {
    const { content } = readBundle(text, id)
    known.set(id, {
      onlyLooks: Boolean(triggerOf(content, catalogue)?.wake),
      usesSecrets: secretNeeds(content, catalogue).length > 0,
      settlements: content.settlements,
    })
  }
  return new Map(
    ids.flatMap((id) => {
      const facts = known.get(id)
      return facts ? [[id, facts] as const] : []
    }),
  )
}

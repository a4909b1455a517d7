import type { Brick } from '@/bricks/kit'
import { type BundleContent, findBrick, readBundle, secretNeeds } from '@/engine/core'
import { type Trigger, triggerOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import type { Database } from '../database'

/** Texts of bundles by their content ids. */
export async function bundleTexts(db: Database, ids: readonly string[]): Promise<Map<string, string>> {
  const rows = ids.length === 0 ? [] : await db.bundle.findMany({ where: { cid: { in: [...new Set(ids)] } } })
  return new Map(rows.map(({ cid, text }) => [cid, text]))
}

/** A trigger that a chain wakes. */
export interface ChainTrigger {
  brick: Brick
  config: Readonly<Record<string, unknown>>
  watch: NonNullable<Trigger['watch']>
}

/** What lists say of a bundle. */
export interface BundleFacts {
  /** Whether its trigger only looks whether to wake. */
  onlyLooks: boolean
  /** Its trigger, where a chain wakes it. */
  chainTrigger: ChainTrigger | undefined
  /** Whether it refuses manual runs. */
  scheduledOnly: boolean
  usesSecrets: boolean
  /** Whether webhook messages start its runs. */
  takesMessages: boolean
  /** The names of its secrets, and the hosts that it may send requests to. */
  secrets: readonly string[]
  hosts: readonly string[]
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
    const trigger = triggerOf(content, catalogue)
    const step = content.plan.steps.find(({ part }) => part === 'trigger')
    const brick = step && findBrick(catalogue, step.brick, step.version)
    const secrets = secretNeeds(content, catalogue).map(({ name }) => name)
    known.set(id, {
      onlyLooks: Boolean(trigger?.wake),
      chainTrigger: brick && trigger?.watch ? { brick, config: step.config, watch: trigger.watch } : undefined,
      scheduledOnly: Boolean(trigger?.scheduledOnly),
      usesSecrets: secrets.length > 0,
      takesMessages: Boolean(trigger?.delivery),
      secrets,
      hosts: content.permissions.hosts,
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

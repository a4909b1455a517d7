import type { Brick } from '@/bricks/kit'
import type { FormField } from '@/bricks/kit/types/form-field'
import { type BundleContent, findBrick, loadBundle, nameBricks, secretNeeds, usesDemoData } from '@/engine/core'
import { listAccounts, type StepAccount, type Trigger, triggerOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import type { Database } from '../database'

/** Loads the texts of bundles, keyed by content id. */
export async function bundleTexts(db: Database, ids: readonly string[]): Promise<Map<string, string>> {
  const rows = ids.length === 0 ? [] : await db.bundle.findMany({ where: { cid: { in: [...new Set(ids)] } } })
  return new Map(rows.map(({ cid, text }) => [cid, text]))
}

/** A trigger that watches a chain. */
export interface ChainTrigger {
  brick: Brick
  config: Readonly<Record<string, unknown>>
  watch: NonNullable<Trigger['watch']>
}

/** The properties of a bundle that lists show. */
export interface BundleFacts {
  /** Whether its trigger polls a condition on each tick, instead of always starting a run. */
  isPolling: boolean
  /** Its trigger, if that watches a chain. */
  chainTrigger: ChainTrigger | undefined
  /** Whether it refuses manual runs. */
  scheduledOnly: boolean
  form: FormField[] | undefined
  usesSecrets: boolean
  usesDemoData: boolean
  /** Whether webhook messages start its runs. */
  takesMessages: boolean
  /** The names of its secrets, and the hosts that it may send requests to. */
  secrets: readonly string[]
  hosts: readonly string[]
  /** The secrets that each side needs if operators run it. */
  secretsOn: Record<'installation' | 'nodes', ReturnType<typeof secretNeeds>>
  settlements: BundleContent['settlements']
  /** The steps that write or send something. */
  outputSteps: BundleContent['plan']['steps']
  /** What pages call each step, by its id. */
  brickNames: ReadonlyMap<string, string>
  /** The Safes that it makes calls from. */
  accounts: readonly StepAccount[]
}

const MAX_CACHED_BUNDLES = 10_000
const factsCache = new Map<string, BundleFacts>()

/** Returns the facts of bundles, keyed by id. A bundle is immutable, so each is read once and cached. */
export async function bundleFacts(db: Database, ids: readonly string[]): Promise<Map<string, BundleFacts>> {
  if (factsCache.size > MAX_CACHED_BUNDLES) factsCache.clear()
  const texts = await bundleTexts(
    db,
    ids.filter((id) => !factsCache.has(id)),
  )
  for (const [id, text] of texts) {
    const { content } = loadBundle(text, catalogue, id)
    const trigger = triggerOf(content, catalogue)
    const step = content.plan.steps.find(({ part }) => part === 'trigger')
    const brick = step && findBrick(catalogue, step.brick, step.version)
    const secrets = secretNeeds(content, catalogue).map(({ name }) => name)
    factsCache.set(id, {
      isPolling: Boolean(trigger?.wake),
      chainTrigger: brick && trigger?.watch ? { brick, config: step.config, watch: trigger.watch } : undefined,
      scheduledOnly: Boolean(trigger?.scheduledOnly),
      form: trigger?.form?.fields,
      usesSecrets: secrets.length > 0,
      usesDemoData: usesDemoData(content, catalogue),
      takesMessages: Boolean(trigger?.delivery),
      secrets,
      secretsOn: { installation: secretNeeds(content, catalogue, 'installation'), nodes: secretNeeds(content, catalogue, 'nodes') },
      hosts: content.permissions.hosts,
      settlements: content.settlements,
      outputSteps: content.plan.steps.filter(({ kind }) => kind === 'settle' || kind === 'effect'),
      brickNames: nameBricks(content.plan.steps, catalogue),
      accounts: listAccounts(content, catalogue),
    })
  }
  return new Map(
    ids.flatMap((id) => {
      const facts = factsCache.get(id)
      return facts ? [[id, facts] as const] : []
    }),
  )
}

import type { PermissionChange } from '@/app/_schemas'
import { type BundleContent, type Catalogue, type DeploymentTerms, findBrick, secretNeeds } from '@/engine/core'
import { triggerOf } from '@/engine/server'
import { describeEffects } from './describe-effects'

/** A bundle with its targets. */
export interface BundleWithTargets {
  content: BundleContent
  targets: DeploymentTerms['targets']
  /** Present in the second generation, where it is part of the feeds’ addresses. */
  chains?: NonNullable<DeploymentTerms['chains']>
}

type Item = Pick<PermissionChange, 'kind' | 'what'>

const LIMITS = ['requests', 'bytes', 'timeMs'] as const

/** Compares the permissions of two versions. Each permission is listed once, as added, removed or kept, with the added ones first. */
export function compareBundles(before: BundleWithTargets, after: BundleWithTargets, catalogue: Catalogue): PermissionChange[] {
  const [old, next] = [itemsOf(before, catalogue), itemsOf(after, catalogue)]
  const lists: PermissionChange[] = [
    ...next.filter((item) => !has(old, item)).map((item) => ({ ...item, state: 'added' as const })),
    ...old.filter((item) => !has(next, item)).map((item) => ({ ...item, state: 'removed' as const })),
    ...next.filter((item) => has(old, item)).map((item) => ({ ...item, state: 'kept' as const })),
  ]
  const limits = LIMITS.map((what): PermissionChange => {
    const [was, now] = [before.content.limits[what], after.content.limits[what]]
    // A higher limit counts as an added permission, and a lower one as a removed permission.
    return { kind: 'limit', what, now, was, state: now > was ? 'added' : now < was ? 'removed' : 'kept' }
  })
  return [...lists, ...limits]
}

const has = (items: readonly Item[], { kind, what }: Item): boolean => items.some((item) => item.kind === kind && item.what === what)

function itemsOf({ content, targets }: BundleWithTargets, catalogue: Catalogue): Item[] {
  const { permissions, settlements } = content
  const toItems = (kind: Item['kind'], values: readonly string[]): Item[] => [...new Set(values)].map((what) => ({ kind, what }))
  const points = new Set(settlements.map(({ node }) => node))
  const watch = triggerOf(content, catalogue)?.watch
  return [
    ...toItems('consumer', (watch?.kind === 'event' && watch.requests?.consumers) || []),
    ...toItems('host', permissions.hosts),
    ...toItems('chain', permissions.chainsRead),
    ...toItems(
      'secret',
      secretNeeds(content, catalogue).flatMap(({ name, hosts }) =>
        hosts.length === 0 ? [name] : hosts.map((host) => `${name} → ${host}`),
      ),
    ),
    ...toItems('trust', permissions.gatewayTrust ? ['gateway'] : []),
    ...toItems(
      'write',
      settlements.map((point) => `${point.node}: ${describeWrite(point, content, catalogue)}`),
    ),
    ...toItems(
      'target',
      Object.entries(targets).flatMap(([node, list]) =>
        points.has(node) ? list.map(({ chain, contract }) => `${chain} ${contract}`) : [],
      ),
    ),
    ...toItems('effect', describeEffects(content, catalogue)),
  ]
}

/** Names what a settle step calls. An extrinsic’s name includes the account that it is made for and an XCM message’s destination. */
function describeWrite(point: BundleContent['settlements'][number], { plan }: BundleContent, catalogue: Catalogue): string {
  if (point.account) return `calls from the Safe ${point.account.safe}`
  const step = point.call && plan.steps.find(({ id }) => id === point.node)
  const signature = step && findBrick(catalogue, step.brick, step.version)?.settle?.signature(step.config)
  return signature ?? `${point.feed ? 'feed.' : ''}${point.interface}`
}

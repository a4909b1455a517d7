import { canonicalJson } from '../../../bricks/kit'
import { assemble } from '../compile/assemble'
import { type Catalogue, findBrick } from '../compile/catalogue'
import { findLoops } from '../compile/loops'
import { isOutdated, migrateNodes } from '../compile/migrate-nodes'
import type { Compiled } from '../compile/plan'
import { type ResolvedNode, resolveNode } from '../compile/resolve'
import { constantsAt } from '../compile/typed-inputs'
import type { Graph } from '../graph/graph'
import { applyUpgrades } from '../graph/upgrade'
import type { Bundle, BundleContent, BundleStep } from './bundle'
import { graphOfBundle } from './graph-of-bundle'
import { readBundle } from './make-bundle'

const MAX_CACHED_BUNDLES = 1000
const MAX_CACHED_LENGTH = 20_000

/** Migrated bundles by id. A node loads the bundle of every task, and a migration checks each brick’s settings. */
const caches = new WeakMap<Catalogue, Map<string, Bundle>>()

/** Reads a signed bundle for today’s bricks. @throws {Fault} as {@link readBundle} does. */
export const loadBundle = (text: string, catalogue: Catalogue, id?: string): Bundle => migrateBundle(readBundle(text, id), catalogue)

/**
 * Gives a signed bundle’s steps today’s bricks, and derives their port types again. Its id, text, permissions, limits and settlements stay.
 * Engines, nodes and verifiers all call this, so they run the same steps and hold the same bundles.
 */
export function migrateBundle(bundle: Bundle, catalogue: Catalogue): Bundle {
  const { steps } = bundle.content.plan
  // A bundle with a brick of a later release is refused as a whole, by `assertKnownBricks`.
  const hasUnknownBrick = steps.some(({ brick, version }) => !findBrick(catalogue, brick, version))
  if (bundle.migration || hasUnknownBrick || !steps.some((step) => isOutdated(step, catalogue))) return bundle
  const cache = caches.get(catalogue) ?? new Map<string, Bundle>()
  caches.set(catalogue, cache)
  const migrated = cache.get(bundle.id) ?? migrate(bundle, catalogue)
  if (cache.size >= MAX_CACHED_BUNDLES) cache.clear()
  // Any key can send a node a bundle, so large ones must not fill its memory.
  if (bundle.text.length <= MAX_CACHED_LENGTH) cache.set(bundle.id, migrated)
  return migrated
}

/** Whether nothing may be signed for a bundle until its owner has signed an upgrade. */
export const isHeld = ({ migration }: Pick<Bundle, 'migration'>): boolean => (migration?.holds.length ?? 0) > 0

function migrate(bundle: Bundle, catalogue: Catalogue): Bundle {
  const signed = bundle.content
  const stored = graphOfBundle(signed, '')
  const migrations = migrateNodes(stored, catalogue)
  const { resolved, errors } = resolveSteps(applyUpgrades(stored, migrations), catalogue)
  const changed = migrations.flatMap((one) => (one.verdict === 'same' ? [] : { ...one, title: one.brick.title }))
  const holds = [
    ...changed.flatMap(({ needsConfirmation, title, node, change }) => (needsConfirmation ? `${title} “${node}”: ${change}` : [])),
    ...errors,
  ]
  const needed = errors.length === 0 ? assemble(resolved, new Map(), findLoops(resolved), afterWritesOf(signed)) : undefined
  if (needed) holds.push(...describeExcess(signed, needed))
  // Settings that today’s brick refuses stay as they were signed. The bundle is then held, so they are only shown.
  const steps = signed.plan.steps.map((step, index): BundleStep => {
    const { brick, config } = resolved[index] ?? {}
    const migrated = brick && config && { version: brick.version, config: JSON.parse(canonicalJson(config)) }
    const change = changed.find(({ node }) => node === step.id)?.change
    const asSigned = step.part === 'trigger' && { signedConfig: step.config }
    return { ...step, ...migrated, ...asSigned, ...(change !== undefined && { change }) }
  })
  const content = { ...signed, plan: { steps }, types: needed?.types ?? signed.types }
  const changes = changed.map(({ node, title, change }) => ({ node, title, change }))
  return { ...bundle, content, migration: { signed, changes, holds } }
}

/**
 * Checks each step’s settings and wires. The checks of a whole workflow are left out, because a new one of those applies at the next
 * signature, and must not stop a running deployment.
 */
function resolveSteps({ nodes, wires }: Graph, catalogue: Catalogue): { resolved: ResolvedNode[]; errors: string[] } {
  const nodesById = new Map(nodes.map((node) => [node.id, node]))
  const resolved = new Map<string, ResolvedNode>()
  const errors: string[] = []
  for (const node of nodes) {
    const brick = findBrick(catalogue, node.brick, node.version)
    if (!brick) continue
    const incoming = wires.filter(({ to }) => to.node === node.id)
    const typeAt = ({ node: source, port }: { node: string; port: string }) => resolved.get(source)?.outputs[port]
    const result = resolveNode(node, brick, incoming, typeAt, catalogue, constantsAt(incoming, nodesById))
    resolved.set(node.id, result.resolved)
    const messages = result.diagnostics.flatMap(({ severity, message }) => (severity === 'error' ? message : []))
    const lost = errors.length === 0 ? incoming.filter(({ from }) => typeAt(from) === undefined) : []
    messages.push(...lost.map(({ from }) => `Its wire comes from “${from.port}”, which ${from.node} no longer has.`))
    errors.push(...messages.map((message) => `${brick.title} “${node.id}”: ${message}`))
  }
  return { resolved: [...resolved.values()], errors }
}

const afterWritesOf = ({ plan }: BundleContent) =>
  new Map(plan.steps.flatMap(({ id, after }) => (after === undefined ? [] : [[id, after]])))

/** Says what today’s bricks need beyond what the owner signed. */
function describeExcess({ permissions, settlements }: BundleContent, needed: Compiled): string[] {
  const added = (list: 'hosts' | 'chainsRead' | 'secrets' | 'calls', noun: string) =>
    (needed.permissions[list] ?? []).flatMap((name) => (permissions[list]?.includes(name) ? [] : `the ${noun} ${name}`))
  const excess = [...added('hosts', 'host'), ...added('chainsRead', 'chain'), ...added('secrets', 'secret'), ...added('calls', 'call')]
  if (needed.permissions.gatewayTrust && !permissions.gatewayTrust) excess.push('trust in the gateway')
  const sentences = excess.length > 0 ? [`Its bricks now need ${excess.join(', ')}, which the owner has not signed for.`] : []
  if (canonicalJson(needed.settlements) !== canonicalJson(settlements)) sentences.push('Its bricks now write to the chain in another way.')
  return sentences
}

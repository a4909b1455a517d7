import { formatType, type Usage } from '../../../bricks/kit'
import { reachedHosts } from '../../../bricks/kit/definition/permissions'
import type { PortRef } from '../graph/graph'
import { accountOfNode } from './accounts'
import { requestSourceOf } from './checks/check-answers'
import { ITEMS_AT_ONCE, type Loops } from './loops'
import type { Placement } from './parts'
import type { BundlePermissions, Compiled, SettlementPoint, Step } from './plan'
import { type ResolvedNode, typeOf } from './resolve'

/** Builds the plan, types, permissions and limits of a workflow without errors. `resolved` is in run order. */
export function assemble(
  resolved: readonly ResolvedNode[],
  placements: ReadonlyMap<string, Placement>,
  loops: Loops,
  afterWrites: ReadonlyMap<string, string>,
): Compiled {
  const settles = resolved.filter(({ brick }) => brick.kind === 'settle')
  const settlements = settles.map((settle, slot): SettlementPoint => {
    const { node, brick, config = {}, inputTypes } = settle
    const account = accountOfNode(settle)
    const feed = brick.settle?.feed?.(config, inputTypes)
    const call = brick.settle?.extrinsic?.(config)
    const answer = brick.settle?.answers && requestSourceOf(resolved)
    const outcomePort = brick.settle?.outcomePort
    const isWired = resolved.some(({ from }) => Object.values(from).some((ref) => ref.node === node.id && ref.port === outcomePort))
    const kind = { ...(feed && { feed }), ...(call && { call }), ...(answer && { answer }) }
    return {
      slot,
      node: node.id,
      interface: brick.settle?.interface(config) ?? '',
      ...kind,
      ...(account && { account: { chain: account.chain, safe: account.safe, job: account.job } }),
      ...(outcomePort && isWired && { outcomePort }),
    }
  })
  const feeds = settlements.flatMap(({ feed, node }) => (feed ? [{ node, before: ancestors(node, resolved) }] : []))
  const steps = resolved.map(({ node, brick, config = {}, from }): Step => {
    const loop = loops.of.get(node.id)
    const after = afterWrites.get(node.id)
    const guards = brick.state?.reads === 'settled' ? feeds.filter(({ before }) => before.has(node.id)).map((feed) => feed.node) : undefined
    return {
      id: node.id,
      brick: brick.id,
      version: brick.version,
      kind: brick.kind,
      part: placements.get(node.id)?.part ?? 'head',
      config,
      inputs: Object.fromEntries(Object.entries(from).map(([port, ref]): [string, PortRef] => [port, { node: ref.node, port: ref.port }])),
      ...(loop === undefined ? {} : { loop }),
      ...(guards ? { guards } : {}),
      ...(after === undefined ? {} : { after }),
    }
  })
  // A write’s result outputs are part of the bundle only if they are wired.
  const wired = new Set(
    steps.flatMap(({ after, inputs }) => (after ? Object.values(inputs).map(({ node, port }) => `${node}.${port}`) : [])),
  )
  const types = Object.fromEntries(
    resolved.flatMap(({ node, brick, outputs }) =>
      Object.entries(outputs)
        .filter(([port]) => !brick.settle?.resultOutputs?.[port] || wired.has(`${node.id}.${port}`))
        .map(([port, type]) => [`${node.id}.${port}`, formatType(typeOf(type))]),
    ),
  )
  return { plan: { steps }, types, permissions: permissionsOf(resolved, settlements), limits: limitsOf(resolved, loops), settlements }
}

/** Sums the resource limits of all bricks. Those in a loop count once per item. */
function limitsOf(resolved: readonly ResolvedNode[], { of, mostItems }: Loops): Usage {
  const limits = { requests: 0, bytes: 0, timeMs: 0 }
  for (const { node, brick, config = {} } of resolved) {
    const { requests = 0, bytes = 0, timeMs = 0, shared = { requests: 0, bytes: 0 } } = brick.limits?.(config) ?? {}
    const items = mostItems.get(of.get(node.id) ?? '') ?? 1
    limits.requests += shared.requests + items * (requests - shared.requests)
    limits.bytes += shared.bytes + items * (bytes - shared.bytes)
    limits.timeMs += Math.ceil(items / ITEMS_AT_ONCE) * timeMs
  }
  return limits
}

function permissionsOf(resolved: readonly ResolvedNode[], settlements: readonly SettlementPoint[]): BundlePermissions {
  const all = resolved.map(({ brick, config = {} }) => brick.permissions?.(config) ?? {})
  const union = (pick: (own: (typeof all)[number]) => readonly string[] | undefined) =>
    [...new Set(all.flatMap((own) => pick(own) ?? []))].sort()
  const secrets = union((own) => own.secrets)
  const calls = [...new Set(settlements.flatMap(({ call }) => call?.name ?? []))].sort()
  return {
    hosts: union(reachedHosts),
    chainsRead: union((own) => own.chainsRead),
    gatewayTrust: all.some((own) => own.gatewayTrust),
    ...(secrets.length > 0 ? { secrets } : {}),
    ...(calls.length > 0 ? { calls } : {}),
  }
}

/** Returns a node and all nodes upstream of it. `resolved` is in run order. */
function ancestors(id: string, resolved: readonly ResolvedNode[]): Set<string> {
  const before = new Set([id])
  for (const { node, from } of resolved.toReversed())
    if (before.has(node.id)) for (const { node: source } of Object.values(from)) before.add(source)
  return before
}

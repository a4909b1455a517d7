import type * as z from 'zod'
import { isPrivateHost } from '../../../bricks/kit'
import { reachedHosts } from '../../../bricks/kit/definition/permissions'
import type { NodeAbout } from '../../interfaces'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { type SecretNeed, secretNeeds } from '../../workflow/bundle/secret-needs'
import { isHostAllowed } from '../../workflow/compile/checks/check-hosts'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { DeploymentTerms } from './act'
import { IN_ENCLAVE_FEATURE, isOlderVersion, OLDEST_NODE_RELEASE } from './node-release'

/** What a node must have to serve a deployment. */
export interface OperatorNeeds {
  owner: `0x${string}`
  bricks: { id: string; version: number }[]
  /** The oldest release that knows all of the bundle’s settings. */
  release: string
  chains: string[]
  /** Whether the terms have an enclave policy. */
  needsEnclave: boolean
  /** The extrinsics that its policy must not refuse, as `Pallet.call`. */
  calls: string[]
  /** The secrets that its operator must store, which are those that the owner has not sealed. */
  secrets: SecretNeed[]
  /** All hosts that the workflow names, none of which its policy may refuse. */
  hosts: string[]
  /** The private hosts that the node itself requests. Triggers and effects stay with the installation. */
  privateHosts: string[]
}

/** The lower and upper estimates of a node’s requests a day once it runs a planned version: for that owner, and for all owners. */
export interface NodeLoad extends Record<'owner' | 'total', { least: number; most: number }> {
  /** How much the planned version adds to the lower estimates. An upgrade may add nothing, or less than nothing. */
  added: number
}

/** Returns what each operator’s node needs to run a bundle under the given terms. */
export function operatorNeeds(
  content: BundleContent,
  terms: Pick<DeploymentTerms, 'targets'> & Partial<DeploymentTerms>,
  owner: `0x${string}`,
  catalogue: Catalogue,
): OperatorNeeds {
  const bricks = new Map(content.plan.steps.map(({ brick, version }) => [`${brick}@${version}`, { id: brick, version }]))
  const written = Object.values(terms.targets).flatMap((list) => list.map(({ chain }) => chain))
  const requested = content.plan.steps.flatMap(({ part, brick, version, config }) =>
    part === 'head' ? reachedHosts(findBrick(catalogue, brick, version)?.permissions?.(config)) : [],
  )
  return {
    owner,
    bricks: [...bricks.values()],
    release: oldestReleaseFor(content, catalogue),
    chains: [...new Set([...written, ...content.permissions.chainsRead])].sort(),
    needsEnclave: terms.enclave !== undefined,
    calls: callsIn({}, content),
    secrets: secretNeeds(content, catalogue, 'nodes').filter(({ name }) => !terms.sealed?.some((seal) => seal.name === name)),
    hosts: content.permissions.hosts,
    privateHosts: [...new Set(requested.filter(isPrivateHost))],
  }
}

function oldestReleaseFor({ plan }: BundleContent, catalogue: Catalogue): string {
  const releases = plan.steps.flatMap(({ brick, version, config }) => {
    const fields = Object.entries<z.ZodType>(findBrick(catalogue, brick, version)?.config.shape ?? {})
    return fields.flatMap(([name, field]) => (config[name] === undefined ? [] : (field.meta()?.since ?? [])))
  })
  return releases.reduce((newest, release) => (isOlderVersion(newest, release) ? release : newest), OLDEST_NODE_RELEASE)
}

/** Returns the extrinsics that a deployment’s terms or its bundle permit, on any chain. */
export const callsIn = ({ chains = {} }: Pick<DeploymentTerms, 'chains'>, content?: BundleContent): string[] => [
  ...new Set([...Object.values(chains).flatMap(({ calls = [] }) => calls), ...(content?.permissions.calls ?? [])]),
]

/**
 * Whether a policy’s `refusedCalls` cover a call. Case and underscores are ignored, because explorers and libraries spell names differently.
 * @example isCallRefused('Balances.transfer_keep_alive', ['balances.transferKeepAlive']) // => true
 */
export function isCallRefused(call: string, refusedCalls: readonly string[] = []): boolean {
  const normalize = (name: string) => name.replaceAll('_', '').toLowerCase()
  return refusedCalls.some((refused) => refused === '*' || `${normalize(call)}.`.startsWith(`${normalize(refused)}.`))
}

/** Whether a policy’s `refusedHosts` cover a host name, as itself or as a subdomain. */
export const isHostRefused = (hostname: string, refusedHosts: readonly string[] = []): boolean =>
  refusedHosts.some((refused) => hostname === refused || hostname.endsWith(`.${refused}`))

/** Returns the first daily request limit of a node that an estimate of its load exceeds. */
export function exceededLimit({ requestsPerDay, totalRequestsPerDay }: NodeAbout, load: NodeLoad, estimate: 'least' | 'most') {
  const limits = [
    { setting: 'requestsPerDay', whose: 'this owner’s', limit: requestsPerDay, requests: load.owner[estimate] },
    { setting: 'totalRequestsPerDay', whose: 'all owners’', limit: totalRequestsPerDay, requests: load.total[estimate] },
  ]
  return limits.find(({ limit, requests }) => limit !== undefined && requests > limit)
}

/**
 * Lists what a node lacks according to its own report, as phrases that complete “It lacks …”. `about` is null if the node has never
 * connected. A request limit counts only if the version adds to the `load`, so that an owner who is over it can still upgrade.
 *
 * @example
 * missingCapabilities(about, needs) // => ['an RPC URL for eip155:1', 'the secret API_KEY']
 */
export function missingCapabilities(about: NodeAbout | null, needs: OperatorNeeds, load?: NodeLoad): string[] {
  if (!about) return ['a node that has connected']
  if (isOlderVersion(about.program, needs.release)) return [`an upgrade to Phat Bricks ${needs.release} or later`]
  const { owner, bricks, chains, calls, secrets, hosts, privateHosts } = needs
  const { allowedHosts, refusedHosts } = about
  const exceeded = load && load.added > 0 && exceededLimit(about, load, 'least')
  const versions = new Map(Object.entries(about.bricks))
  const missingChains = chains.filter((chain) => !about.chains.includes(chain))
  return [
    ...(needs.needsEnclave && !about.features?.includes(IN_ENCLAVE_FEATURE) ? ['an enclave'] : []),
    ...(about.owners === 'any' || about.owners.includes(owner) ? [] : ['this owner in its policy']),
    ...bricks
      .filter(({ id, version }) => !versions.get(id)?.includes(version))
      .map(({ id, version }) => `version ${version} of the brick ${id}`),
    ...missingChains.map((chain) => `an RPC URL for ${chain}`),
    ...calls.filter((call) => isCallRefused(call, about.refusedCalls)).map((call) => `a policy that allows the call ${call}`),
    ...hosts
      .filter((host) => isHostRefused(host.replace(/\.*(:\d+)?$/, ''), refusedHosts))
      .map((host) => `a policy that allows the host ${host}`),
    ...privateHosts.filter((host) => allowedHosts && !isHostAllowed(host, allowedHosts)).map((host) => `${host} in its PHAT_ALLOW_HOSTS`),
    ...(exceeded
      ? [`a ${exceeded.setting} of at least ${exceeded.requests} for ${exceeded.whose} schedules (it has ${exceeded.limit})`]
      : []),
    ...secrets.flatMap(({ name, hosts }) => {
      const secret = about.secrets.find((one) => one.owner === owner && one.name === name)
      if (!secret) return [`the secret ${name}`]
      const missing = hosts.filter((host) => !secret.hosts.includes(host))
      return missing.length > 0 ? [`the secret ${name} for ${missing.join(', ')}`] : []
    }),
  ]
}

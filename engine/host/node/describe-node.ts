import type { ChainFamily } from '../../../bricks/kit/chains/chain-id'
import { MAX_HOST_LENGTH, MAX_REPORTED_HOSTS } from '../../adapters/nodes/protocol'
import type { NodeAbout } from '../../interfaces'
import { FEATURES } from '../../protocol/deploy/features'
import { IN_ENCLAVE_FEATURE } from '../../protocol/deploy/node-release'
import { OWN_RUNTIME } from '../../runtime/own-runtime'
import type { Catalogue } from '../../workflow/compile/resolve'
import type { Policy } from './policy'
import type { NodeSecret } from './secrets'

/** The protocol’s limit for the lists of owners and secrets. */
const MAX_ENTRIES = 1_000

/** An installation that was rolled back below its nodes chooses its delivery policy by these names, and must choose the node’s. */
const PROTOCOL_FEATURES = ['call-only-chains', 'state-copies', 'queues', 'pending-writes', 'block-time', 'catch-up', 'failed-events']

/** What a node tells only an installation that it knows. */
interface Offer {
  policy: Policy
  secrets: readonly NodeSecret[]
  allowedHosts: readonly string[]
  sealingKey: NonNullable<NodeAbout['sealingKey']>
  enclave?: NodeAbout['enclave']
  finality?: NodeAbout['finality']
}

const isReportable = (host: string): boolean => host.length > 0 && host.length <= MAX_HOST_LENGTH

/** Describes a node to its installation, which tells owners what it lacks. It holds no RPC URL and no secret’s value. */
export function describeNode(catalogue: Catalogue, chains: string[], offer?: Offer): NodeAbout {
  const bricks: Record<string, number[]> = {}
  for (const { id, version } of catalogue.values()) bricks[id] = [...(bricks[id] ?? []), version]
  const families: ChainFamily[] = ['evm', 'substrate']
  const basics = {
    ...OWN_RUNTIME,
    bricks,
    chains,
    families,
    features: [...PROTOCOL_FEATURES, ...FEATURES],
  }
  if (!offer) return { ...basics, secrets: [], owners: [] }
  const { owners, refusedCalls, refusedHosts, requestsPerDay, totalRequestsPerDay } = offer.policy
  return {
    ...basics,
    sealingKey: offer.sealingKey,
    ...(offer.finality && { finality: offer.finality }),
    ...(offer.enclave && { enclave: offer.enclave, features: [...basics.features, IN_ENCLAVE_FEATURE] }),
    secrets: offer.secrets.slice(0, MAX_ENTRIES).map(({ owner, name, hosts }) => ({ owner, name, hosts })),
    owners: owners === 'any' || owners.length > MAX_ENTRIES ? 'any' : owners,
    ...(refusedCalls ? { refusedCalls } : {}),
    requestsPerDay,
    ...(totalRequestsPerDay === undefined ? {} : { totalRequestsPerDay }),
    refusedHosts: refusedHosts.filter(isReportable).slice(0, MAX_REPORTED_HOSTS),
    // A shortened list would make the installation refuse deployments that the node can run.
    ...(offer.allowedHosts.length > MAX_REPORTED_HOSTS ? {} : { allowedHosts: offer.allowedHosts.filter(isReportable) }),
  }
}

import type { TemplateSummary } from '@/app/_schemas'
import { secretNames } from '@/bricks/kit'
import { LOCAL_SUBSTRATE_CHAIN } from '@/bricks/kit/chains/chain-id'
import { chainName } from '@/bricks/kit/chains/chain-names'
import { DEMO_INBOX_URL } from '@/bricks/kit/http/demo-host'
import { type BundleContent, type BundleStep, type Graph, secretNeeds } from '@/engine/core'
import { DEMO_HOST } from '@/engine/server'
import { catalogue } from '../catalogue'

const LOCAL_CHAINS = ['eip155:31337', LOCAL_SUBSTRATE_CHAIN]
const IPFS_NODE = 'an IPFS node'
const ZERO_ADDRESS_JSON = `"0x${'0'.repeat(40)}"`
const PLACEHOLDER_CONTRACT = `0x${'1'.repeat(40)}`

const isPlaceholder = (host: string): boolean => host.endsWith('.example.com')

function destinationOf({ brick, config }: BundleStep): string {
  if (brick === 'graphql') return 'a GraphQL API'
  if (brick !== 'storage-write') return 'a message destination'
  return config.to === 'ipfs' && config.service === 'kubo' ? IPFS_NODE : 'a bucket'
}

const walletKeyOf = ({ brick, config }: BundleStep): string[] =>
  brick === 'storage-write' && config.to === 'arweave' ? [String(config.walletKey)] : []

/** Returns where a bundle’s data comes from, and what the user must provide before deploying it. */
export function templateNeeds(content: BundleContent, targets: Graph['meta']['targets']): Pick<TemplateSummary, 'data' | 'needs'> {
  const { hosts, chainsRead } = content.permissions
  const chains = chainsRead.filter((chain) => !LOCAL_CHAINS.includes(chain))
  const stepsContaining = (text: string) => content.plan.steps.filter(({ config }) => JSON.stringify(config).includes(text))
  const placeholderHostSteps = [...hosts.filter(isPlaceholder), DEMO_INBOX_URL].flatMap(stepsContaining)
  const walletKeys = secretNames(content.plan.steps.flatMap(walletKeyOf))
  const secrets = secretNeeds(content, catalogue).filter(({ name }) => !walletKeys.includes(name)).length
  // The user’s own IPFS node needs no internet connection.
  const isOwnNode = (host: string) => isPlaceholder(host) && stepsContaining(host).some((step) => destinationOf(step) === IPFS_NODE)
  const isLive = chains.length > 0 || hosts.some((host) => host !== DEMO_HOST && !isOwnNode(host))
  const hasTarget = (node: string) => targets[node]?.some(({ contract }) => contract !== PLACEHOLDER_CONTRACT)
  return {
    data: isLive ? 'internet' : hosts.includes(DEMO_HOST) ? 'demo' : 'local',
    needs: [
      ...chains.map((chain) => `an RPC node for ${chainName(chain)}`),
      ...(chainsRead.includes(LOCAL_SUBSTRATE_CHAIN) ? ['the local Asset Hub started'] : []),
      ...(stepsContaining(ZERO_ADDRESS_JSON).length > 0 ? ['an address to watch'] : []),
      ...new Set(placeholderHostSteps.map(destinationOf)),
      ...(walletKeys.length > 0 ? ['a wallet key'] : []),
      ...(secrets > 0 ? [secrets === 1 ? 'a secret' : `${secrets} secrets`] : []),
      ...(content.settlements.some(({ node, feed, answer, account }) => !feed && !answer && !account && !hasTarget(node))
        ? ['your contract']
        : []),
      ...(content.settlements.some(({ account }) => account) ? ['a Safe'] : []),
    ],
  }
}

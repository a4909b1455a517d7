import type { z } from 'zod'
import type { SimulatedSlot, simulationRequestSchema } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import type { RequestProtocol } from '@/bricks/kit/requests/protocol'
import { type BundleContent, chooseDeliveryMultiplier, type DeploymentTerms, type Graph, maxCallGasOf } from '@/engine/core'
import {
  anchorOf,
  answerGasOn,
  type Chain,
  costWei,
  feedDeployed,
  firstGenerationMultiplier,
  forkGasOf,
  forwarderAddress,
  groupAddress,
  groupWorksOf,
  hasAnchorV2,
  intrinsicGas,
  isGroupCostly,
  NO_SURCHARGES,
  OUT_OF_GAS_REASON,
  phatFeedDeployed,
  readForkRules,
  readGroup,
  requestContractOf,
  resolveTargets,
  shareOfWork,
  surchargesOf,
  symbolOf,
  type Write,
  worksOf,
} from '@/engine/server'
import { catalogue } from '../catalogue'
import { readMetering } from '../chains/read-metering'
import { ANSWER_WORK } from '../estimates/answer-work'
import { scheduleOf } from '../estimates/estimate'
import { compareFeedChoices } from '../estimates/feed-choices/compare-choices'

type Hex = `0x${string}`

/** One write of a dry run’s report. */
export type Slot = z.output<typeof simulationRequestSchema>['slots'][number]

/** What a write is simulated with. */
export interface SimulationContext {
  graph: Graph
  content: BundleContent
  chains: ReadonlyMap<string, Chain>
  /** Null before the workflow is deployed. The addresses of the feeds and the forwarder are then placeholders. */
  deployment: Hex | null
  /** The deployment’s newest terms. Without them a write is judged as a new deployment’s, in the newest generation that its chain has. */
  terms?: Pick<DeploymentTerms, 'chains' | 'targets'> | undefined
  committee: number
}

type ChainTerms = NonNullable<DeploymentTerms['chains']>[string]

/** The zero address. A feed whose code is injected by a state override has run no constructor, so this is its forwarder. */
const ZERO_ADDRESS: Hex = `0x${'00'.repeat(20)}`
const NO_DEPLOYMENT: Hex = `0x${'00'.repeat(32)}`

/** Predicts the outcome of one write, by simulating it from the account that would send it. Never throws. */
export async function simulateSlot(slot: Slot, context: SimulationContext): Promise<SimulatedSlot> {
  const chain = context.chains.get(slot.chain)
  const nativeSymbol = symbolOf(slot.chain, chain?.settings.local ?? false)
  const emptyResult = { slot: slot.slot, gas: null, callGas: null, feeWei: null, nativeSymbol, from: null, to: slot.receiver }
  if (!chain)
    return {
      ...emptyResult,
      state: 'unreachable',
      reason: `This installation has no chain ${slot.chain}.`,
      remedy: 'Choose another target, or add the chain on the Chains page.',
    }
  try {
    const { answer, account } = context.content.settlements.find(({ node }) => node === slot.node) ?? {}
    if (account) return { ...emptyResult, ...(await estimateSafeCalls(slot, chain, context)), to: account.safe, ...UNSIMULATED_SAFE }
    if (answer) return { ...emptyResult, ...(await estimateAnswer(slot, chain, answer.protocol, context)), ...UNSIMULATED_ANSWER }
    return await simulateOnChain(slot, chain, nativeSymbol, context)
  } catch (error) {
    const { message, remedy } = Fault.from(error)
    return { ...emptyResult, state: 'unreachable', reason: message, remedy }
  }
}

const UNSIMULATED_ANSWER = {
  state: 'not_simulated',
  reason: 'Only a real, open request can be answered. The gas is an estimate for a callback that only stores the result.',
  remedy: 'Check the arguments, then deploy the workflow and send a request from a consumer.',
} as const

const UNSIMULATED_SAFE = {
  state: 'not_simulated',
  reason: 'The Safe accepts these calls only from a deployment that it has granted them to. The gas is an upper limit.',
  remedy: 'Check the calls, then deploy the workflow to get the Safe’s setup file.',
} as const

const FROZEN_GROUP = {
  state: 'reverted',
  reason: 'The feed’s group is frozen, so it writes no value.',
  remedy: 'Its controller can unfreeze it on the deployment’s page.',
} as const

/** Wraps a read of a chain, so that all slots of a request share it. */
function oncePerRequest<T>(read: (chain: Chain, context: SimulationContext) => Promise<T>): typeof read {
  const reads = new WeakMap<SimulationContext, Map<Chain, Promise<T>>>()
  return (chain, context) => {
    const byChain = reads.get(context) ?? new Map<Chain, Promise<T>>()
    const result = byChain.get(chain) ?? read(chain, context)
    reads.set(context, byChain.set(chain, result))
    return result
  }
}

const readPrices = oncePerRequest((chain) => Promise.all([chain.gasPriceWei(), surchargesOf(chain), readMetering(chain)]))

/** Reads a chain’s prices, and returns a function that prices a write as a quote does. */
async function readWritePricer(chain: Chain, context: SimulationContext) {
  const n = context.committee
  const [gasPriceWei, surcharges, metering] = await readPrices(chain, context)
  return (write: Omit<Write, 'n'>, group?: ChainTerms & { feeds: number }) => {
    const value = group
      ? shareOfWork(group.feeds, groupWorksOf(metering, { ...group, n }).values)
      : worksOf(metering, { ...write, n }).value
    return { gas: value.gas, feeWei: String(costWei(value, gasPriceWei, surcharges ?? NO_SURCHARGES)) }
  }
}

/** Estimates an answer’s cost. Simulating it would revert, because a dry run’s request is a sample or has usually been answered. */
async function estimateAnswer(slot: Slot, chain: Chain, protocol: RequestProtocol, context: SimulationContext) {
  const { content, terms, deployment } = context
  const priceOf = await readWritePricer(chain, context)
  const deliveryGas = slot.deliveryGas * ((terms?.chains?.[slot.chain] ?? chain.settings.gas).deliveryMultiplier ?? 1)
  const to = requestContractOf(content, terms ?? {}, deployment ?? NO_DEPLOYMENT)
  return { ...priceOf({ generation: 2, isFeed: false, deliveryGas, answer: ANSWER_WORK[protocol] }), ...(to && { to }) }
}

async function estimateSafeCalls(slot: Slot, chain: Chain, context: SimulationContext) {
  const priceOf = await readWritePricer(chain, context)
  const deliveryGas = slot.deliveryGas * ((context.terms?.chains?.[slot.chain] ?? chain.settings.gas).deliveryMultiplier ?? 1)
  return priceOf({ generation: 2, isFeed: false, deliveryGas, safeGas: slot.deliveryGas })
}

async function simulateOnChain(slot: Slot, chain: Chain, nativeSymbol: string, context: SimulationContext): Promise<SimulatedSlot> {
  const { deployment } = context
  const signed = await chainTermsOf(chain, context)
  const terms = signed ? { chains: { [slot.chain]: signed } } : {}
  const { to, isFeed } = receiverOf(slot, terms, context)
  const group = isFeed && signed?.group ? { ...signed, feeds: Math.max(feedNodesOn(slot.chain, context).length, 1) } : undefined
  const key = { deployment: deployment ?? NO_DEPLOYMENT }
  const from = group ? groupAddress({ ...key, ...group }) : forwarderAddress({ ...key, anchor: anchorOf(terms, chain.settings) })
  const priceOf = await readWritePricer(chain, context)
  const baseFields = {
    slot: slot.slot,
    nativeSymbol,
    from: lower(from),
    to: lower(to),
    ...(group && { groupFeeds: group.feeds }),
  }
  const data = slot.payload
  const baseGas = intrinsicGas(data)
  const deliveryGas = slot.deliveryGas * (signed ? (signed.deliveryMultiplier ?? 1) : firstGenerationMultiplier(chain.settings, isFeed))
  const isDeployed = await hasCode(chain, to)
  // The second-generation anchor does not limit the gas of a write to a feed, whether the target is `feed` or the feed’s address.
  const isSecondGenerationFeed = signed !== undefined && (isFeed || (isDeployed && (await chain.code(to)) === feedDeployed.code))
  const write = { generation: signed ? 2 : 1, keepsAll: signed?.keepsAll, isFeed: isFeed || isSecondGenerationFeed, deliveryGas } as const
  const costFields = (callGas: number | null) => ({ ...priceOf({ ...write, callGas }, group), callGas })
  const call = isSecondGenerationFeed ? { to, data } : { to, data, gas: BigInt(deliveryGas + baseGas) }
  if (!isDeployed && !isFeed && !Object.hasOwn(context.graph.meta.targets, slot.node))
    return {
      ...baseFields,
      ...costFields(null),
      state: 'not_deployed',
      reason: 'You choose the contract when you deploy, so the call cannot be simulated yet.',
      remedy: 'Check the arguments that your contract will receive.',
    }
  if (!isDeployed && !isFeed)
    return {
      ...baseFields,
      ...costFields(null),
      state: 'not_deployed',
      reason: `There is no contract at ${to} on ${chain.settings.name}, so the run would fail.`,
      remedy: 'Check the address and the chain, or deploy the contract first.',
    }
  if (group && isDeployed && (await readGroup(chain, from))?.isFrozen) return { ...baseFields, ...costFields(null), ...FROZEN_GROUP }
  const result = isDeployed ? await chain.simulate(call, from) : await simulateUncreated(chain, call)
  if (result === undefined)
    return {
      ...baseFields,
      ...costFields(null),
      state: 'not_deployed',
      reason: `The feed does not exist yet, and ${chain.settings.name} cannot simulate a call to an undeployed contract. The first write creates it.`,
      remedy: 'Deploy the workflow. The feed is created automatically.',
    }
  if (result.ok) {
    const callGas = Math.max(0, Number(result.gas) - baseGas)
    return { ...baseFields, ...costFields(callGas), state: 'accepted', ...(isDeployed ? {} : { created: true }) }
  }
  // A feed rejects a time far ahead of the latest block, which is old on a chain without empty blocks.
  if (isSecondGenerationFeed && result.reason === 'OutOfRange()' && (await chain.tryCall({ ...call, from }, 'pending')).ok)
    return { ...baseFields, ...costFields(null), state: 'accepted' }
  return {
    ...baseFields,
    ...costFields(null),
    state: 'reverted',
    reason: describeRevert(result.reason, deliveryGas),
    remedy: remedyOf(result.reason, deployment, { isFeed, isSecondGenerationFeed }),
    revertData: result.data,
  }
}

/** Returns the second-generation terms that apply on a chain, or undefined in the first generation. */
const chainTermsOf = oncePerRequest(async (chain, context): Promise<ChainTerms | undefined> => {
  const { terms } = context
  const { id, gas } = chain.settings
  if (!(terms ? terms.chains : await hasAnchorV2(chain))) return undefined
  if (terms?.chains?.[id]) return terms.chains[id]
  const [[gasPriceWei, surcharges, metering], rules] = await Promise.all([readPrices(chain, context), readForkRules(chain)])
  const forkGas = rules ? forkGasOf(chain.settings, rules, gasPriceWei) : undefined
  const { content, committee: n } = context
  const nodes = feedNodesOn(id, context)
  const prices = { metering, gasPriceWei, surcharges, groupMultiplier: forkGas?.groupMultiplier ?? gas.deliveryMultiplier }
  const mayGroup = nodes.length > 1 && !isGroupCostly(id, gas.deliveryMultiplier) && !(await chain.isRevive())
  const group =
    mayGroup && compareFeedChoices({ content, nodes, n, ...scheduleOf(content, catalogue, Date.now()), ...prices }).isGroupCheaper
  const writes = { targets: assumedTargets(id, context), group, callGas: maxCallGasOf(context.content, catalogue), signed: undefined }
  const deliveryMultiplier = chooseDeliveryMultiplier({ id, ...gas, forkGas, answerGas: answerGasOn(metering) }, writes)
  return { controller: ZERO_ADDRESS, ...(group && { group }), deliveryMultiplier }
})

/** Returns each write’s targets. A write without one goes to `chain`, which the dry run has assumed. */
function assumedTargets(chain: string, { graph, content, terms }: SimulationContext): DeploymentTerms['targets'] {
  const targetsOf = ({ node, feed }: BundleContent['settlements'][number]): DeploymentTerms['targets'][string] =>
    [terms?.targets ?? {}, graph.meta.targets].find((all) => Object.hasOwn(all, node))?.[node] ?? [
      { chain, contract: feed ? 'feed' : ZERO_ADDRESS },
    ]
  return Object.fromEntries(content.settlements.map((point) => [point.node, targetsOf(point)]))
}

const feedNodesOn = (chain: string, context: SimulationContext): string[] =>
  Object.entries(assumedTargets(chain, context)).flatMap(([node, targets]) =>
    targets.some((target) => target.chain === chain && (target.contract === 'feed' || target.feed)) ? node : [],
  )

/** Returns the address that a slot is written to. A feed’s address is derived from the deployment, and any other comes from the graph. */
function receiverOf(
  { slot, node, chain, receiver }: Slot,
  generation: Pick<DeploymentTerms, 'chains'>,
  { graph, content, chains, deployment, terms: deployed }: SimulationContext,
): { to: Hex; isFeed: boolean } {
  const point = content.settlements.find((each) => each.node === node)
  const targets = Object.hasOwn(graph.meta.targets, node) ? graph.meta.targets[node] : undefined
  const contract = targets?.[slot % 256]?.contract ?? (point?.feed ? 'feed' : receiver)
  const inherited =
    deployed && Object.hasOwn(deployed.targets, node) && deployed.targets[node]?.find((one) => one.feed && one.chain === chain)
  if (point?.feed && inherited && [inherited.contract.toLowerCase(), 'feed'].includes(contract.toLowerCase()))
    return { to: lower(inherited.contract), isFeed: true }
  if (!point?.feed || contract !== 'feed') return { to: lower(contract === 'feed' ? receiver : contract), isFeed: false }
  const terms = { ...generation, targets: { [node]: [{ chain, contract: 'feed' as const }] } }
  const resolved = resolveTargets({ ...content, settlements: [point] }, terms, deployment ?? NO_DEPLOYMENT, chains)[node]
  return { to: resolved?.[0]?.receiver ?? lower(receiver), isFeed: true }
}

/** Simulates a write to a feed that does not exist yet. Returns undefined if the node does not support state overrides. */
async function simulateUncreated(chain: Chain, call: { to: Hex; data: Hex; gas?: bigint }) {
  try {
    return await chain.simulate(call, ZERO_ADDRESS, { [call.to]: phatFeedDeployed.code })
  } catch (error) {
    if (error instanceof Fault && error.code === 'chain_refused') return undefined
    throw error
  }
}

async function hasCode(chain: Chain, to: Hex): Promise<boolean> {
  try {
    return (await chain.call({ to, data: '0x' })) !== null
  } catch (error) {
    // Only an address with code can revert.
    if (error instanceof Fault && error.code === 'call_reverted') return true
    throw error
  }
}

function describeRevert(reason: string, deliveryGas: number): string {
  if (reason === OUT_OF_GAS_REASON) return `The call needs more than its gas limit of ${deliveryGas}.`
  return reason.startsWith('reverted') ? `The call ${reason}.` : `The call reverted: ${reason}.`
}

function remedyOf(
  reason: string,
  deployment: Hex | null,
  { isFeed, isSecondGenerationFeed }: { isFeed: boolean; isSecondGenerationFeed: boolean },
): string {
  if (reason === 'OnlyWriter()' && isSecondGenerationFeed)
    return 'The feed has another writer. Its controller must move it to this deployment, which takes two days.'
  if (reason === OUT_OF_GAS_REASON && isFeed) return 'Ask an admin to raise “Gas multiplier”. The Chains page shows the value to set.'
  if (reason === OUT_OF_GAS_REASON) return 'Raise the gas limit of the Contract write, or reduce the contract’s gas use.'
  if (deployment === null)
    return 'A contract that accepts calls only from its deployment’s forwarder reverts until the workflow is deployed. Otherwise, check the function and its arguments.'
  return 'Check the function, its arguments, and whether the contract lets the forwarder call it.'
}

const lower = (address: string): Hex => `0x${address.slice(2).toLowerCase()}`

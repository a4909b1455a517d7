import { zeroHash } from 'viem'
import type { TargetCheck } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { familyOf, hasSubstrateTarget } from '@/bricks/kit/chains/chain-id'
import { type BundleContent, type DeploymentTerms, generationOf, operatorsOf } from '@/engine/core'
import {
  checkAnswerTerms,
  checkBeacon,
  checkChainTerms,
  checkInheritedFeeds,
  checkSubstrateTerms,
  hasAnchorV2,
  resolveTargets,
} from '@/engine/server'
import { catalogue } from '../catalogue'
import { evmPartOf } from '../deployments/evm-part'
import { installation } from '../installation'

/** The part of a deployment’s terms that a quote depends on. */
export type QuotedTerms = Pick<DeploymentTerms, 'targets' | 'committee' | 'chains' | 'sealed' | 'approvers'>

/**
 * Rejects terms that could not be deployed, because their quote would show addresses that never get a feed.
 * @throws {Fault} `act_unfit`, `anchor_missing`, `chain_unknown`, `chain_not_writable`, `target_no_feed`, `target_unfit`.
 */
export async function checkQuotedTerms(content: BundleContent, terms: QuotedTerms, running: DeploymentTerms | undefined): Promise<void> {
  if (running) checkUpgrade(terms, running)
  checkChainTerms(terms.chains ?? {})
  checkBeacon(content, terms, catalogue)
  await checkSubstrateTerms(installation(), content, terms)
  checkSubstrateTargets(content, terms)
  const targets = Object.values(terms.targets).flat()
  if (!terms.chains) {
    if (terms.approvers)
      throw unfitFault('Approvers need the second generation of contracts.', 'Add chains, with an entry for each target chain.')
    if (hasSubstrateTarget(terms.targets))
      throw unfitFault('A Substrate chain needs a controller.', 'Add chains, with an entry for each target chain.')
    if (content.settlements.some(({ answer }) => answer))
      throw unfitFault(
        'Answering requests needs the second generation of contracts.',
        running ? 'Create a new deployment.' : 'Add chains, with an entry for each target chain.',
      )
    if (content.settlements.some(({ account }) => account))
      throw unfitFault(
        'Calls from a Safe need the second generation of contracts.',
        running ? 'Create a new deployment.' : 'Add chains, with an entry for each target chain.',
      )
    if (!operatorsOf(terms) && !targets.some(({ feed }) => feed)) return
    throw unfitFault(
      'Operators and existing feeds need the second generation of contracts.',
      'Add chains, with an entry for each target chain.',
    )
  }
  const targeted = [...new Set(targets.map(({ chain }) => chain))].sort()
  if (Object.keys(terms.chains).sort().join() !== targeted.join())
    throw unfitFault(
      'chains must have one entry for each target chain, and no other.',
      targeted.length === 0 ? 'Set it to {}.' : `Give it a controller for ${targeted.join(', ')}.`,
    )
  if (targets.some(({ contract, feed }) => feed && contract === 'feed'))
    throw unfitFault('A target with feed: true must name the address of an existing feed.', 'Give the address, or remove the flag.')
  const evm = evmPartOf(content, terms)
  await Promise.all([
    ...targeted.map((chain) => checkAnchor(chain).catch(ignoreOutage)),
    checkInheritedFeeds(installation(), evm.content, evm.terms).catch(ignoreOutage),
  ])
}

/**
 * Applies the deploy-time checks for a workflow that answers requests. A chain that cannot verify drand rounds gives a failed check instead
 * of an error, so that the rest of the quote can still be shown. @throws {Fault} `act_unfit`.
 */
export async function checkQuotedAnswer(
  content: BundleContent,
  terms: QuotedTerms,
  running: Parameters<typeof checkAnswerTerms>[3],
): Promise<TargetCheck | undefined> {
  try {
    await checkAnswerTerms(installation(), content, terms, running)
    return undefined
  } catch (error) {
    if (!(error instanceof Fault) || error.code === 'act_unfit') throw error
    const { code, message, remedy } = error
    if (code === 'randomness_unsupported') return { state: 'failed', code, message: `${message} Deploying will be refused.`, remedy }
    // The fault’s message may name the RPC node’s host, which not every caller may see.
    return { state: 'unknown', message: 'The randomness contract could not be checked, because the chain did not respond.' }
  }
}

/**
 * Resolves the targets of the bricks that involve a Substrate chain or an extrinsic, so that it throws what deploying would throw. The
 * quote resolves the other targets itself.
 */
function checkSubstrateTargets(content: BundleContent, terms: QuotedTerms) {
  const settlements = content.settlements.filter(
    ({ node, call }) =>
      Object.hasOwn(terms.targets, node) &&
      terms.targets[node]?.some(({ chain, contract }) => call || contract === 'call' || familyOf(chain) === 'substrate'),
  )
  resolveTargets({ ...content, settlements }, terms, zeroHash, installation().chains)
}

function checkUpgrade(terms: QuotedTerms, running: DeploymentTerms) {
  if (generationOf(terms) !== generationOf(running))
    throw unfitFault(
      `The deployment uses the ${running.chains ? 'second' : 'first'} generation of contracts, and a new version cannot change that.`,
      running.chains ? 'Add chains, as in the deployment’s current terms.' : 'Remove chains, or create a new deployment.',
    )
  if (operatorsOf(running) && !operatorsOf(terms))
    throw unfitFault('A deployment cannot go back from operators to simulated workers.', 'Name operators, or create a new deployment.')
}

async function checkAnchor(id: string) {
  const chain = installation().chains.get(id)
  if (!chain || (await hasAnchorV2(chain))) return
  throw new Fault('anchor_missing', `${chain.settings.name} does not have the second generation of contracts.`, {
    remedy: 'Ask an admin to deploy it from the chain’s settings, or use the first generation, which has no operators.',
  })
}

/** A quote is still given while a chain does not respond: it shows that chain’s feeds as unknown, and deploying repeats these checks. */
function ignoreOutage(error: unknown) {
  if (!(error instanceof Fault) || error.code === 'anchor_missing' || error.code === 'target_no_feed') throw error
}

const unfitFault = (message: string, remedy: string): Fault => new Fault('act_unfit', message, { remedy })

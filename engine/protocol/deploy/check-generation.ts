import { canonicalJson, Fault } from '../../../bricks/kit'
import { type ChainFamily, familyOf, hasSubstrateTarget } from '../../../bricks/kit/chains/chain-id'
import type { ChainTerms, OwnerAct, TermsAct } from './act'
import { checkApprovers } from './approvers/check-approvers'
import { checkEnclaveTerms } from './enclave-terms'
import { featuresOfTerms } from './features'
import { operatorsOf } from './terms'

/**
 * Checks that an act does not mix fields of both generations. Versions 1 and 2 of the signed text do not show second-generation fields, so
 * a signature over them would not cover those fields. @throws {Fault} `act_unfit`.
 */
export function checkGeneration(act: OwnerAct): void {
  const isTextV3 = act.text?.version === 3
  if (!('terms' in act)) {
    if (isTextV3) throw actUnfitFault(`Text version 3 is for deploy and upgrade, not for ${act.action}.`, 'Set text.version to 2.')
  } else if (isTextV3) checkSecondGeneration(act)
  else if (hasSecondGenerationFields(act))
    throw actUnfitFault(
      'Only text version 3 shows founders, operators, chains, stateFrom, existing feeds and Substrate targets.',
      'Set text.version to 3.',
    )
  else if (featuresOfTerms(act.terms).length > 0 || (act.action === 'upgrade' && (act.replaces || act.lastKeyChange || act.keyChange)))
    throw actUnfitFault(
      `Only text version 3 shows ${featuresOfTerms(act.terms)[0]?.title ?? 'changes under approvers'}.`,
      'Use the second generation of contracts, and set text.version to 3.',
    )
}

function hasSecondGenerationFields(act: TermsAct): boolean {
  const { terms } = act
  const hasFounders = act.action === 'deploy' && act.founders !== undefined
  const needsAccount = hasSubstrateTarget(terms.targets)
  const inheritsFeed = Object.values(terms.targets).some((targets) => targets.some(({ feed }) => feed))
  return (
    hasFounders || needsAccount || inheritsFeed || [terms.chains, terms.stateFrom, operatorsOf(terms)].some((field) => field !== undefined)
  )
}

function checkSecondGeneration(act: TermsAct) {
  const { terms } = act
  const targets = Object.values(terms.targets).flat()
  const targeted = [...new Set(targets.map(({ chain }) => chain))].sort()
  if (!terms.chains || canonicalJson(Object.keys(terms.chains).sort()) !== canonicalJson(targeted))
    throw actUnfitFault(
      'terms.chains must have one entry for each target chain, and no other.',
      targeted.length === 0 ? 'Set it to {}.' : `Give it a controller for ${targeted.join(', ')}.`,
    )
  if (targets.some(({ contract, feed }) => feed && contract === 'feed'))
    throw actUnfitFault('A target with feed: true must name the address of an existing feed.', 'Give the address, or remove the flag.')
  checkChainTerms(terms.chains)
  checkApprovers(act)
  checkEnclaveTerms(terms)
  if (terms.carriesState && (act.action === 'deploy' || !operatorsOf(terms) || terms.stateFrom === 0))
    throw actUnfitFault('Only an upgrade that names operators and keeps the state can carry it over.', 'Remove terms.carriesState.')
  if (act.action !== 'deploy') return
  if (terms.stateFrom !== undefined) throw actUnfitFault('A new deployment has no state to go back to.', 'Remove terms.stateFrom.')
  if (!act.founders)
    throw actUnfitFault('A second-generation deployment needs founders.', 'Copy the founders from the reply of POST quotes.')
  const operators = operatorsOf(terms)?.map(({ address }) => address)
  // Founders other than the operators could register a first signer set of their own choice on a chain.
  if (operators && canonicalJson(operators) !== canonicalJson(act.founders))
    throw actUnfitFault('The founders are not the named operators.', 'Set founders to the operators’ addresses.')
}

/** Checks that each chain’s terms have only its family’s fields, because the signed text shows no others. @throws {Fault} `act_unfit`. */
export function checkChainTerms(chains: Readonly<Record<string, ChainTerms>>): void {
  for (const [chain, terms] of Object.entries(chains)) CHAIN_CHECKS[familyOf(chain)](chain, terms)
}

const CHAIN_CHECKS: Record<ChainFamily, (chain: string, terms: ChainTerms) => void> = {
  evm(chain, { controller, calls }) {
    if (controller.length !== 42) throw actUnfitFault(`The controller on ${chain} is not an EVM address.`, 'Give a 20-byte address.')
    if (calls) throw actUnfitFault(`${chain} is an EVM chain, which has no extrinsics.`, 'Remove calls from its terms.')
  },
  substrate(chain, { controller, keepsAll, group, deliveryMultiplier }) {
    if (controller.length !== 66 || BigInt(controller) === 0n)
      throw actUnfitFault(
        `The deployment’s account on ${chain} holds funds, so it needs a controller.`,
        'Give a 32-byte account that you control.',
      )
    if (keepsAll || deliveryMultiplier)
      throw actUnfitFault(`keepsAll and deliveryMultiplier do not apply to ${chain}.`, 'Remove them from its terms.')
    if (group) throw actUnfitFault(`${chain} has no feed groups. It writes a run’s feeds together anyway.`, 'Remove group from its terms.')
  },
}

const actUnfitFault = (message: string, remedy: string): Fault => new Fault('act_unfit', message, { remedy })

import { isTrialChain } from '@/app/_format/chain-names'
import type { Quote } from '@/app/_schemas'
import { splitByFamily } from '@/bricks/kit/chains/chain-id'
import { countFeedsOn, type OfferedChain, readAccount } from '../chain-terms'
import { readConsumer } from '../consumer/consumer-draft'
import { approversOfForm, type DeployForm, type FormContext, mayRewindState } from '../deploy-form'
import { lacksWorkers, stakeError } from '../sections/policy-sections'
import { controllerText, readController } from '../substrate/substrate-terms'

/**
 * Sorts the chains by where their settings are shown. A controller and a history cannot be changed later, so they come forward where that
 * matters: on a chain that is not local, or if operators could lose their keys. An upgrade has made that choice for the chains that it has.
 * On a Substrate chain that is not local, the warning about custody always stays in view.
 */
export function splitChainSettings(
  form: DeployForm,
  { chains, running, focus }: FormContext,
): Record<'forward' | 'folded', OfferedChain[]> {
  if (focus === 'controller') return { forward: [...chains], folded: [] }
  const { evm, substrate } = splitByFamily(chains)
  const forward = [
    ...evm.filter((chain) => (!isTrialChain(chain) || form.runBy !== 'workers') && !running?.chains?.[chain.id]),
    ...substrate.filter(({ local }) => !local),
  ]
  return { forward, folded: chains.filter((chain) => !forward.includes(chain)) }
}

/** The question about the consumer comes forward when a real chain gets its first feeds. It is not asked without a feed on an EVM chain. */
export function placeOfConsumer({ targets }: DeployForm, { chains, running }: FormContext): 'forward' | 'folded' | undefined {
  const withFeeds = splitByFamily(chains).evm.filter(({ id }) => countFeedsOn(id, targets).all > 0)
  if (withFeeds.length === 0) return undefined
  return withFeeds.some((chain) => !isTrialChain(chain) && countFeedsOn(chain.id, running?.targets ?? {}).all === 0) ? 'forward' : 'folded'
}

/** Whether a setting under Advanced has an error or a warning, or lacks a required value. The section cannot be folded then. */
export function needsAttention(form: DeployForm, quote: Quote | undefined, context: FormContext): boolean {
  const targets = Object.values(form.targets).flat()
  const folded = splitChainSettings(form, context).folded.filter(({ id }) => targets.some(({ chain }) => chain === id))
  const { evm, substrate } = splitByFamily(folded)
  const isWarned = (id: string) =>
    quote?.warnings.some(({ code, chain }) => chain === id && (code === 'no_controller' || code === 'short_history'))
  // Until an account is chosen, an empty Substrate controller is not missing: the account will probably fill it.
  const lacksController = (chain: OfferedChain) =>
    (form.signer !== undefined || chain.id in form.controllers) && !readController(controllerText(form, chain))
  return (
    stakeError(form, quote) !== undefined ||
    lacksWorkers(form, quote) ||
    (placeOfConsumer(form, context) === 'folded' && readConsumer(form.consumer).error !== undefined) ||
    (context.focus !== 'approvers' && !approversOfForm(form, context).ok) ||
    (form.state !== 'keep' && mayRewindState(context.running)) ||
    evm.some(({ id }) => isWarned(id) || readAccount(form.chains[id]?.controller ?? '') === undefined) ||
    substrate.some(lacksController)
  )
}

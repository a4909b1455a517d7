// An answer’s gas limit is part of the brick’s result, and has Ethereum’s prices. Only the terms’ multiplier can adapt it to a chain.

import type { RequestProtocol } from '../../../../bricks/kit/requests/protocol'
import { typicalCallbackGas } from '../../../../bricks/kit/requests/read-log'
import type { BundleContent } from '../../../workflow/bundle/bundle'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import type { Compiled } from '../../../workflow/compile/plan'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import type { DeploymentTerms } from '../../deploy/act'
import { deliveryGasOf } from '../delivery-gas'
import { assumedScheduleOf, gasOf, type Resources } from '../gas-schedule'
import type { Metering } from '../write-cost'

/** What `Requests` and `Randomness` need besides the callback’s gas. Any API’s `Operator` is the owner’s own contract. */
const CONTRACT_WORK = {
  functions: { gas: 18_000, reads: 2, writes: 1 },
  vrf: { gas: 145_000, reads: 1, writes: 1, beaconChecks: 1 },
} satisfies Record<string, Resources>

/** The gas that each protocol’s contract needs on a chain, besides the callback’s. */
export type AnswerGas = Partial<Record<RequestProtocol, number | undefined>>

/** The part of an answer’s gas limit that is for its contract, before any multiplier. */
export interface AnswerAllowance {
  protocol: RequestProtocol
  contractGas: number
}

/**
 * Prices an answer with a chain’s measured schedule, or else with its usual one.
 * @example answerGasOn({ id: 'eip155:137' }).vrf // 363_505
 */
export const answerGasOn = ({ id, schedule = assumedScheduleOf(id) }: Metering): Record<keyof typeof CONTRACT_WORK, number> => ({
  functions: Math.ceil(gasOf(schedule, CONTRACT_WORK.functions)),
  vrf: Math.ceil(gasOf(schedule, CONTRACT_WORK.vrf)),
})

/** Returns the allowance of a settle brick, including its “Extra gas”. Undefined if the brick answers no request. */
export function allowanceOf(content: BundleContent | Compiled, catalogue: Catalogue, node: string): AnswerAllowance | undefined {
  const protocol = content.settlements.find((one) => one.node === node)?.answer?.protocol
  const typicalGas = protocol && deliveryGasOf(content, catalogue, node)
  if (!protocol || !typicalGas) return undefined
  return { protocol, contractGas: typicalGas - Math.ceil((typicalCallbackGas(protocol) * 64) / 63) }
}

/** Returns the least multiplier that covers the contract. The callback’s share does not count, because a request may ask for almost none. */
export const multiplierForAnswer = ({ protocol, contractGas }: AnswerAllowance, needed: AnswerGas): number =>
  Math.max(1, Math.ceil((needed[protocol] ?? 0) / contractGas))

/** Lists the allowances of a version’s answers on a chain. */
export const answersOn = (chain: string, content: BundleContent, { targets }: Pick<DeploymentTerms, 'targets'>, catalogue: Catalogue) =>
  content.settlements.flatMap(({ node }) =>
    ownEntryOf(targets, node)?.some((target) => target.chain === chain) ? (allowanceOf(content, catalogue, node) ?? []) : [],
  )

/** Warns if the multiplier that terms sign for a chain leaves one of their `answers` too little gas there. */
export function answerWarningOf(
  answers: readonly AnswerAllowance[],
  { chains }: Pick<DeploymentTerms, 'chains'>,
  chain: Metering & { id: string; name: string },
): { code: string; message: string; remedy: string } | undefined {
  const needed: AnswerGas = answerGasOn(chain)
  const signed = (chains && ownEntryOf(chains, chain.id)?.deliveryMultiplier) ?? 1
  const [worst] = answers.toSorted((a, b) => multiplierForAnswer(b, needed) - multiplierForAnswer(a, needed))
  const wanted = worst ? multiplierForAnswer(worst, needed) : 1
  if (!worst || wanted <= signed) return undefined
  const [needs, gets] = [needed[worst.protocol] ?? 0, worst.contractGas * signed].map((gas) => gas.toLocaleString('en-US'))
  return {
    code: 'answer_gas_low',
    message: `An answer on ${chain.name} needs about ${needs} gas before it calls the consumer, but gets ${gets}. Requests may go unanswered.`,
    remedy: `Sign a version with a deliveryMultiplier of ${wanted}: choose Deploy in the editor, or run “phat deploy” with --gas-multiplier ${chain.id}=${wanted}. All addresses stay the same.`,
  }
}

import type { DeploymentWarning, Quote } from '@/app/_schemas'
import { splitByFamily } from '@/bricks/kit/chains/chain-id'
import { type Consequence, catalogue, isConsequenceCode, sharedTexts, splitFirstSentence } from '@/engine/analysis/consequences'
import { type Diagnostic, type Graph, harmOf } from '@/engine/core'
import { brickTitle } from '../brick-title'
import type { OfferedChain } from '../chain-terms'
import type { DeployForm } from '../deploy-form'
import { feedTexts } from '../feed-texts'
import { controllerText, readController } from '../substrate/substrate-terms'
import { deployTexts } from '../texts'
import { consequenceTexts as texts } from './texts'

/** The quote’s warnings that the section on approvers or the go-live checklist shows instead. */
const SHOWN_ELSEWHERE = ['approvers_unconfirmed', 'approvers_simulated', 'approvers_shared_secret']

function fromMessage(code: string, message: string): Consequence {
  const [result, cause] = splitFirstSentence(message)
  return { harm: harmOf(code), code, result, cause }
}

/** The compiler’s warnings, each with the brick that it is about. */
export const listDiagnostics = (graph: Graph, diagnostics: readonly Diagnostic[]): Consequence[] =>
  diagnostics.map(({ node, inside, code, message }) => {
    const consequence = fromMessage(code, message)
    const title = brickTitle(graph, catalogue, inside?.node ?? node)
    return title === undefined ? consequence : { ...consequence, result: `${title}: ${consequence.result}` }
  })

/** The quote’s warnings that only the installation can find, and the problems that the quote reports in other fields. */
export function listQuotedWarnings(
  quote: Pick<Quote, 'warnings' | 'secrets' | 'costs' | 'substrateCosts' | 'targets' | 'safeGrants'>,
): Consequence[] {
  const failed = quote.targets.flatMap(({ check }) => (check?.state === 'failed' ? check : []))
  const isListed = ({ code, message }: DeploymentWarning) =>
    !isConsequenceCode(code) && !SHOWN_ELSEWHERE.includes(code) && !failed.some((check) => check.message === message)
  return [
    ...failed.map(
      ({ code, message, remedy }): Consequence => ({
        harm: 'other',
        ...(code && { code }),
        result: texts.targetFailed,
        cause: message,
        remedy,
      }),
    ),
    ...quote.warnings.filter(isListed).map((warning) => fromWarning(warning, quote)),
    ...quote.secrets.flatMap(({ name, state, isOperatorsOwn }): Consequence[] =>
      state === 'ready' || isOperatorsOwn ? [] : [{ harm: 'other', result: deployTexts.secretIs[state](name), fix: { kind: 'secrets' } }],
    ),
    ...quote.costs.flatMap(({ name, relayer }): Consequence[] => (relayer ? [] : [{ harm: 'other', ...texts.noRelayer(name) }])),
  ]
}

/** A throwaway key is soon lost, so it must not be the only way to recover a real account. */
export function listThrowawayControllers(form: DeployForm, chains: readonly OfferedChain[]): Consequence[] {
  const targets = Object.values(form.targets).flat()
  return splitByFamily(chains)
    .substrate.filter(({ id, local }) => !local && targets.some(({ chain }) => chain === id))
    .filter((chain) => form.signer !== undefined && readController(controllerText(form, chain)) === form.signer)
    .map(({ name }) => ({ harm: 'other', ...texts.throwawayController(name) }))
}

function fromWarning(
  warning: DeploymentWarning,
  { costs, substrateCosts, safeGrants = [] }: Pick<Quote, 'costs' | 'substrateCosts' | 'safeGrants'>,
): Consequence {
  const { code, message, remedy, chain, needsConfirmation } = warning
  const consequence = { ...fromMessage(code, message), remedy }
  // The remedies of these two name the CLI’s flags.
  if (code === 'no_controller' || code === 'short_history') {
    const name = costs.find((cost) => cost.chain === chain)?.name ?? chain ?? ''
    return {
      ...consequence,
      remedy: texts.remedies[code],
      ...(needsConfirmation && { confirmation: { label: feedTexts.confirmNone(name), missing: feedTexts.undecided(name) } }),
    }
  }
  const slow =
    code === 'validity_short' ? substrateCosts.find(({ warnings }) => warnings.some((one) => one.message === message)) : undefined
  const [file] = safeGrants.flatMap(({ findings, files }) =>
    files.filter(({ kind }) => findings.some((finding) => finding.message === message && finding.file === kind)),
  )
  return {
    ...consequence,
    // The sheet’s next section lists what is at stake.
    ...(code === 'safe_exposure' && { cause: undefined }),
    ...(file && { fix: { kind: 'safe-file', file } }),
    ...(code === 'demo_data' && { result: sharedTexts.demoData, cause: consequence.result }),
    ...(needsConfirmation && { confirmation: code === 'demo_data' ? texts.confirmDemo : texts.confirmRisk }),
    ...(slow && { fix: { kind: 'validity', minutes: Math.ceil(slow.proposedValidityMs / 60_000) } }),
  }
}

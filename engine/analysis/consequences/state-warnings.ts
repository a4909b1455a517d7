import type { DeploymentTerms } from '../../protocol/deploy/act'
import { dropsSimulatedState } from '../../protocol/deploy/terms'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { findBrick } from '../../workflow/compile/resolve'
import { type DiscardedState, listDiscardedState, type VersionSteps, withAllWrites } from '../../workflow/upgrade/discarded-state'
import type { ConsequenceCode, VersionWarning } from './consequence'
import { brickOf, catalogue } from './version'

const DEDUPLICATION: readonly DiscardedState['cause'][] = ['deduplication', 'job', 'ids']

/** A version of a deployment, signed or not. */
interface StatefulVersion {
  content: Pick<BundleContent, 'plan' | 'types' | 'settlements'>
  terms: Pick<DeploymentTerms, 'targets' | 'committee' | 'stateFrom' | 'carriesState'>
}

/**
 * Warns about each brick whose state an upgrade discards, or hands to other code. `phat deploy` refuses only a loss that may repeat a call
 * or release a held value, so the others have codes of their own. An owner who signs `stateFrom` has accepted the loss of the workflow’s
 * state, which includes neither a trigger’s message keys nor a job’s paid ids.
 */
export function stateWarnings(next: StatefulVersion, running: StatefulVersion | undefined): VersionWarning<ConsequenceCode>[] {
  if (!running) return []
  const { stateFrom } = next.terms
  const isChangeover = dropsSimulatedState(running.terms, next.terms)
  const list = (stepsOf: (version: StatefulVersion) => VersionSteps) =>
    listDiscardedState(stepsOf(running), stepsOf(next), catalogue, { isChangeover }).filter(({ cause }) =>
      cause === 'code' ? stateFrom !== 0 : DEDUPLICATION.includes(cause) || stateFrom === undefined,
    )
  const beforeCalls = list(withCalls).filter(({ cause }) => cause !== 'code')
  // A changeover has a warning of its own for the whole state. A gate such as Deviation at worst lets one more value through.
  const others = list(withAllWrites).filter(
    ({ step, cause }) => cause !== 'changeover' && !brickOf(step)?.flow?.gate && !beforeCalls.some((one) => one.step === step),
  )
  return [...beforeCalls.map(warningOf), ...others.map(noticeOf)]
}

/** A Feed write whose target is a contract of the owner calls that contract. */
export function withCalls({ content, terms }: StatefulVersion) {
  const withContracts = Object.entries(terms.targets).filter(([, targets]) =>
    targets.some(({ contract, feed }) => contract !== 'feed' && !feed),
  )
  const calls = content.settlements.filter(({ node, feed }) => !feed || withContracts.some(([id]) => id === node))
  return { content, calls: calls.map(({ node }) => node) }
}

const titleOf = ({ brick, version }: DiscardedState['step']): string => findBrick(catalogue, brick, version)?.title ?? brick

const quoteIds = (ids: readonly string[]): string => ids.map((id) => `“${id}”`).join(', ')

function warningOf(discarded: DiscardedState): VersionWarning<ConsequenceCode> {
  const { step, calls } = discarded
  const canHold = findBrick(catalogue, step.brick, step.version)?.flow?.hold !== undefined
  const [change, remedy] = explain(discarded, canHold ? CHECK_VALUE : CHECK_WORK)
  const writes = quoteIds(calls)
  const risk = canHold ? `A value that it would hold may then reach ${writes}.` : `Earlier calls of ${writes} may be repeated.`
  return {
    code: DEDUPLICATION.includes(discarded.cause) ? 'deduplication_changed' : 'state_discarded',
    message: `The ${titleOf(step)} brick “${step.id}” ${change}. ${risk}`,
    remedy,
    needsConfirmation: true,
    node: step.id,
    ...(discarded.cause === 'renamed' && { renamed: { id: discarded.newId, formerId: step.id } }),
  }
}

function noticeOf(discarded: DiscardedState): VersionWarning<ConsequenceCode> {
  const { step, calls, cause } = discarded
  const [change, remedy] = explain(discarded, CHECK_RESTART)
  const risk = cause === 'code' ? 'If the new code misreads it, a wrong value may reach' : 'That can change or repeat what reaches'
  return {
    code: cause === 'code' ? 'state_code_changed' : 'state_restarted',
    message: `The ${titleOf(step)} brick “${step.id}” ${change}. ${risk} ${quoteIds(calls)}.`,
    remedy,
    node: step.id,
    ...(cause === 'renamed' && { renamed: { id: discarded.newId, formerId: step.id } }),
  }
}

const CHECK_RESTART = 'check that the workflow is right without what the brick has stored'
const CHECK_WORK = 'make sure that the source no longer offers work that is already done'
const CHECK_VALUE = 'make sure that the source’s current value is right'

function explain(discarded: DiscardedState, checkSource: string): [change: string, remedy: string] {
  switch (discarded.cause) {
    case 'renamed':
      return [
        `is now “${discarded.newId}”, which starts with an empty state`,
        `To keep its state, deploy the brick under its former id “${discarded.step.id}”.`,
      ]
    case 'removed':
      return [
        'is removed, and its state with it',
        `Keep the brick, or ${checkSource}. If it was only renamed, deploy it with --carry-state NEW=${discarded.step.id}.`,
      ]
    case 'replaced':
      return [`is replaced by ${titleOf(discarded.by)}, which cannot use its state`, `Keep the brick, or ${checkSource}.`]
    case 'changeover':
      return [
        'loses its state in the change to operators',
        `To keep it, deploy with the term “carriesState”, as “phat deploy” and the deploy sheet do by default, or else ${checkSource}.`,
      ]
    case 'keys':
      return ['identifies values in another way, so its stored keys no longer match', `Keep its settings and version, or ${checkSource}.`]
    case 'input':
      return [
        'gets another input, so what it has stored may no longer match',
        `Check that the same data still gives the same value, or ${checkSource}.`,
      ]
    case 'capacity':
      return ['stores fewer values, so it forgets the oldest', `Keep its size, or ${checkSource}.`]
    case 'job':
      return ['gets another chain, Safe or job name, under which no id is paid yet', `Keep those three settings, or ${checkSource}.`]
    case 'ids':
      return [
        'takes its ids from somewhere else, so those that are paid may no longer match',
        `Check that the same item still has the same id, or ${checkSource}.`,
      ]
    case 'code':
      return ['gets new code, but keeps the state that the old code stored', 'Check that the new code can read the old state.']
    case 'deduplication':
      return [
        'detects duplicates in another way, so a retry of an earlier message starts a new run, and messages that are still queued become open items',
        'Keep its sender and deduplication settings, or wait until the queue is empty and the sender has stopped retrying.',
      ]
  }
}

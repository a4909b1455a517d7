import { splitReason } from '../../../bricks/kit/warning'
import type { Bundle } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { rewordFault } from '../evaluate/reword-fault'
import type { StepTrace } from '../evaluate/trace'

/** With more feeds than this, a run’s reason only names some of them. Each brick’s trace still has its own reason. */
const MAX_LISTED = 5

const UNCONDITIONAL = {
  send: 'Every run sends.',
  write: 'Every run writes.',
  safe: 'Each run makes the Safe’s calls that are still open.',
}

/** Whether a reason only says that no brick had to decide on the run’s writes and messages. */
export const isUnconditional = (reason: string): boolean => Object.values(UNCONDITIONAL).includes(reason)

/** Explains why a run writes or skips. No signature covers this text. */
export function reasonOf(bundle: Bundle, traces: Record<string, StepTrace>, kind: 'settle' | 'skip', catalogue: Catalogue): string {
  const explained = bundle.content.plan.steps.flatMap(({ id, kind: what, brick, version }) => {
    const trace = what === 'effect' ? undefined : traces[id]
    if (!trace?.reason || (trace.state !== 'ok' && !trace.isNothingDue)) return []
    const isCostOnly = findBrick(catalogue, brick, version)?.flow?.explainsCost && !splitReason(trace.reason).warning
    return isCostOnly ? [] : [trace.reason]
  })
  const feeds = bundle.content.settlements.flatMap(({ node, feed }) => (feed ? { node, name: feed.description } : []))
  if (explained.length > MAX_LISTED && feeds.length > MAX_LISTED) return describeDueFeeds(feeds, traces)
  if (explained.length > 0) return rewordFault(explained.join('; '))
  const { settlements } = bundle.content
  // A Safe skips the items that are paid or marked as done, so a run may send no transaction.
  if (kind === 'settle')
    return UNCONDITIONAL[settlements.length === 0 ? 'send' : settlements.some(({ account }) => account) ? 'safe' : 'write']
  return settlements.length === 0 ? 'The workflow writes nothing.' : 'No branch reached a write.'
}

function describeDueFeeds(feeds: readonly { node: string; name: string }[], traces: Record<string, StepTrace>): string {
  const due = feeds.flatMap(({ node, name }) => (traces[node]?.state === 'ok' ? name : []))
  if (due.length === 0) return `None of the ${feeds.length} feeds is due.`
  if (due.length === feeds.length) return `All ${feeds.length} feeds are due.`
  const names = due.length > MAX_LISTED ? [...due.slice(0, MAX_LISTED - 1), `${due.length - MAX_LISTED + 1} more`] : due
  return `${due.length} of ${feeds.length} feeds ${due.length === 1 ? 'is' : 'are'} due: ${new Intl.ListFormat('en-GB').format(names)}.`
}

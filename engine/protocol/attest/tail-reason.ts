import type { Bundle } from '../../workflow/bundle/bundle'
import type { StepTrace } from '../evaluate/trace'

/** With more feeds than this, a run’s reason only names some of them. Each brick’s trace still has its own reason. */
const MAX_LISTED = 5

/** Explains why a run writes or skips. No signature covers this text. */
export function reasonOf(bundle: Bundle, traces: Record<string, StepTrace>, kind: 'settle' | 'skip'): string {
  const explained = bundle.content.plan.steps.flatMap(({ id, kind: what }) => {
    const trace = what === 'effect' ? undefined : traces[id]
    return (trace?.state === 'ok' || trace?.isNothingDue) && trace.reason ? [trace.reason] : []
  })
  const feeds = bundle.content.settlements.flatMap(({ node, feed }) => (feed ? { node, name: feed.description } : []))
  if (explained.length > MAX_LISTED && feeds.length > MAX_LISTED) return describeDueFeeds(feeds, traces)
  if (explained.length > 0) return explained.join('; ')
  if (kind === 'settle') return bundle.content.settlements.length === 0 ? 'Every run sends.' : 'Every run writes.'
  return bundle.content.settlements.length === 0 ? 'The workflow writes nothing.' : 'No branch reached a write.'
}

function describeDueFeeds(feeds: readonly { node: string; name: string }[], traces: Record<string, StepTrace>): string {
  const due = feeds.flatMap(({ node, name }) => (traces[node]?.state === 'ok' ? name : []))
  if (due.length === 0) return `None of the ${feeds.length} feeds is due.`
  if (due.length === feeds.length) return `All ${feeds.length} feeds are due.`
  const names = due.length > MAX_LISTED ? [...due.slice(0, MAX_LISTED - 1), `${due.length - MAX_LISTED + 1} more`] : due
  return `${due.length} of ${feeds.length} feeds ${due.length === 1 ? 'is' : 'are'} due: ${new Intl.ListFormat('en-GB').format(names)}.`
}

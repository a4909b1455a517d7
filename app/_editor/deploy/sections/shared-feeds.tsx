import type { Quote } from '@/app/_schemas'
import { Mono } from '@/app/_ui/display/mono'
import { ToneText } from '@/app/_ui/display/tone-text'
import { shortenId } from '@/app/_ui/format'
import type { SettlementPoint } from '@/engine/core'
import { feedTexts as texts } from '../feed-texts'
import { deployTexts } from '../texts'
import { CurrentFeedState } from './feed-state'
import { Folded } from './folded'

interface SharedFeedsProps {
  /** The name of their custom brick. */
  name: string
  points: readonly SettlementPoint[]
  chain: string
  /** Undefined while there is no quote for the form. */
  quote: Quote | undefined
}

function listFeeds({ points, chain, quote }: SharedFeedsProps) {
  const evm = quote?.targets.map(({ node, chain, address, feed }) => ({ node, chain, address, now: feed?.now })) ?? []
  const substrate = quote?.substrateTargets.map(({ node, chain, feed }) => ({ node, chain, address: feed?.key, now: feed?.now })) ?? []
  const quoted = new Map([...evm, ...substrate].filter((target) => target.chain === chain).map((target) => [target.node, target]))
  return points.map(({ node, feed }) => {
    const { address, now } = quoted.get(node) ?? {}
    return { node, address, now, description: feed?.description || node }
  })
}

/** Counts the feeds of one custom brick on a chain, and how many of them are new. */
export function SharedFeedsSummary(props: SharedFeedsProps) {
  const feeds = listFeeds(props)
  const countOf = (state: string) => feeds.filter(({ now }) => now?.state === state).length
  return (
    <>
      <span className="flex-1 max-sm:min-w-40">{texts.shared.title(props.name, feeds.length)}</span>
      {countOf('unknown') > 0 ? (
        <ToneText tone="warn">{deployTexts.feedUnknown}</ToneText>
      ) : (
        feeds.every(({ now }) => now) && <span className="text-ink-3">{texts.shared.created(countOf('absent'), feeds.length)}</span>
      )}
    </>
  )
}

/** The folded list of the same feeds, with their addresses and values. */
export function SharedFeedsList({ noAddress, ...props }: SharedFeedsProps & { noAddress: string }) {
  const feeds = listFeeds(props)
  return (
    <Folded summary={texts.shared.show} className="basis-full">
      {feeds.every(({ address }) => !address) && <p className="py-0.5 text-ink-3">{noAddress}</p>}
      <ul>
        {feeds.map(({ node, description, address, now }) => (
          <li key={node} className="flex flex-wrap items-center gap-x-4 py-0.5">
            <span className="min-w-24 [overflow-wrap:anywhere]">{description}</span>
            <span className="flex-1">{address && <Mono title={address}>{shortenId(address, 10, 8)}</Mono>}</span>
            {now && <CurrentFeedState now={now} />}
          </li>
        ))}
      </ul>
    </Folded>
  )
}

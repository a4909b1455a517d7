import { Checkbox } from '@/app/_ui/controls/checkbox'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import type { Generation, SettlementPoint } from '@/engine/core'
import type { OfferedChain } from '../chain-terms'
import { feedTexts as texts } from '../feed-texts'
import { Folded, MAX_LISTED } from '../sections/folded'
import type { PolicyProps } from '../sections/policy-sections'

interface TakeoverSectionProps extends PolicyProps {
  settlements: readonly SettlementPoint[]
  chains: readonly OfferedChain[]
  generation: Generation
}

/** Offers to write an existing feed instead of a new one, for each EVM feed. Its address is then entered under Targets, and starts as the running feed’s. */
export function TakeoverSection({ form: { targets }, change, quote, settlements, chains, generation }: TakeoverSectionProps) {
  const feeds = settlements
    .filter(({ feed }) => feed)
    .flatMap(({ node }) => (targets[node] ?? []).map((draft, index, drafts) => ({ node, draft, index, drafts })))
    .filter(({ draft }) => familyOf(draft.chain) === 'evm' && (generation === 2 || draft.feed))
  if (feeds.length === 0) return null
  const runningAddress = (node: string, chain: string) =>
    quote?.change?.feeds.find((feed) => feed.node === node && feed.chain === chain)?.was?.address ?? ''
  const checkboxes = (
    <div className="flex flex-col gap-1">
      {feeds.map(({ node, draft: { chain, feed }, index, drafts }) => (
        <Checkbox
          key={`${node} ${index}`}
          label={
            <span className="text-xs">
              {texts.takeOver}
              {feeds.length > 1 && ` (${node}, ${chains.find(({ id }) => id === chain)?.name ?? chain})`}
            </span>
          }
          checked={feed === true}
          onCheckedChange={(isOn) =>
            change({
              targets: {
                ...targets,
                [node]: drafts.with(
                  index,
                  isOn ? { chain, contract: runningAddress(node, chain), feed: true } : { chain, contract: 'feed' },
                ),
              },
            })
          }
        />
      ))}
    </div>
  )
  return (
    <SheetSection title={texts.takeOverTitle} hint={texts.takeOverHint}>
      {feeds.length > MAX_LISTED ? <Folded summary={texts.chooseFeeds(feeds.length)}>{checkboxes}</Folded> : checkboxes}
    </SheetSection>
  )
}

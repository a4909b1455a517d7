'use client'
import { useState } from 'react'
import type { SubstrateAccount, SubstrateTarget } from '@/app/_schemas'
import { Tabs } from '@/app/_ui/controls/tabs'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { MonoId } from '@/app/_ui/display/mono'
import { Card } from '@/app/_ui/layout/card'
import { FeedGaps } from '../feed/feed-gaps'
import { deploymentTexts } from '../texts'
import { polkadotApiSnippet, polkadotJsSnippet } from './snippets'
import { substrateTexts } from './texts'

const texts = { ...deploymentTexts.feed, ...substrateTexts.feed }
const SNIPPETS = [
  ['polkadot-api', polkadotApiSnippet],
  ['polkadot-js', polkadotJsSnippet],
] as const

type Feed = NonNullable<SubstrateTarget['feed']>

interface Props {
  feed: Feed
  account: SubstrateAccount
}

/** A feed on a Substrate chain: its key, and the storage query that reads it. */
export function SubstrateFeedCard({ feed, account: { chain, chainName, collection, pallet } }: Props) {
  const [tab, setTab] = useState<(typeof SNIPPETS)[number][0]>('polkadot-api')
  const codeTabs = SNIPPETS.map(([library, snippet]) => ({
    value: library,
    label: library,
    content:
      collection === null || pallet === null ? (
        <p className="mt-2 text-ink-2 text-xs">{collection === null ? texts.unopened : texts.noPallet}</p>
      ) : (
        <CodeBlock text={snippet({ ...feed, chain, collection, pallet })} label={texts.code(library)} className="mt-2" />
      ),
  }))
  return (
    <Card title={texts.title} hint={`${feed.description}, on ${chainName}`}>
      <div className="grid grid-cols-1 gap-4 xl:grid-cols-[15.5rem_minmax(0,1fr)]">
        <div className="flex min-w-0 flex-col gap-3 text-xs">
          {collection !== null && (
            <div>
              <p className="text-ink-3">{texts.collection(pallet)}</p>
              <p className="figures">{collection}</p>
            </div>
          )}
          <div>
            <p className="text-ink-3">{texts.key}</p>
            <MonoId id={feed.key} head={10} tail={8} />
          </div>
          <FeedGaps feed={feed} />
          <p className="text-ink-3">{texts.hint}</p>
        </div>
        <Tabs value={tab} onValueChange={setTab} label={texts.title} tabs={codeTabs} />
      </div>
    </Card>
  )
}

'use client'
import { useState } from 'react'
import { soliditySnippet, viemSnippet } from '@/app/_features/deployments/snippets'
import { polkadotApiSnippet, polkadotJsSnippet } from '@/app/_features/deployments/substrate/snippets'
import type { PublicFeed } from '@/app/_schemas'
import { Tabs } from '@/app/_ui/controls/tabs'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { statusTexts } from './texts'

const texts = statusTexts.feed

/** The samples that read a feed, by language or library. None names an RPC node of this installation. */
function samplesOf({ chain, address, decimals, description, writeGapMs, closedGapMs, substrate }: PublicFeed): Record<string, string> {
  if (!substrate) {
    const snippetFeed = { address, chainId: Number(chain.split(':')[1]), decimals, description, writeGapMs, closedGapMs }
    return { Solidity: soliditySnippet(snippetFeed), viem: viemSnippet(snippetFeed, null) }
  }
  const { collection, pallet } = substrate
  if (collection === null || pallet === null) return {}
  const snippetFeed = { chain, collection, pallet, key: address, description }
  return { 'polkadot-api': polkadotApiSnippet(snippetFeed), 'polkadot-js': polkadotJsSnippet(snippetFeed) }
}

/** Code that reads a feed from its chain. */
export function CodeSample({ feed }: { feed: PublicFeed }) {
  const [chosen, setChosen] = useState<string>()
  const tabs = Object.entries(samplesOf(feed)).map(([name, text]) => ({
    value: name,
    label: name,
    content: <CodeBlock text={text} label={texts.codeIn(name)} className="mt-2" />,
  }))
  const [first] = tabs
  if (!first) return <p className="text-ink-2">{texts.noCode}</p>
  return <Tabs value={chosen ?? first.value} onValueChange={setChosen} label={texts.code} tabs={tabs} />
}

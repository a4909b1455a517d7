'use client'
import { useState } from 'react'
import type { ChainInfo, DeploymentTarget } from '@/app/_schemas'
import { Tabs } from '@/app/_ui/controls/tabs'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { MonoId } from '@/app/_ui/display/mono'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { receiverSnippet, soliditySnippet, viemSnippet } from '../snippets'
import { deploymentTexts } from '../texts'
import { FeedGaps } from './feed-gaps'

const texts = deploymentTexts.feed

const FeedControlPanel = lazyComponent(() => import('./feed-control').then(({ FeedControlPanel }) => FeedControlPanel), { rare: true })

/** A target’s address, and the code that reads its feed or receives its calls. */
export function UseFeedCard({ target, chain }: { target: DeploymentTarget; chain: ChainInfo | undefined }) {
  const [tab, setTab] = useState<'solidity' | 'viem'>('solidity')
  const { feed, address, chainName } = target
  if (!feed) return <ReceiverCard target={target} />
  const { decimals, description, writeGapMs, closedGapMs, control } = feed
  const snippetFeed = { address, chainId: Number(target.chain.split(':')[1]), decimals, description, writeGapMs, closedGapMs }
  return (
    <Card title={texts.title} hint={feed.description}>
      <div className="grid grid-cols-1 gap-4 xl:grid-cols-[15.5rem_minmax(0,1fr)]">
        <div className="flex min-w-0 flex-col gap-3">
          <div className="text-xs">
            <p className="text-ink-3">{texts.address}</p>
            <MonoId id={address} head={10} tail={8} />
            <p className="text-2xs text-ink-3">{chainName}</p>
          </div>
          <FeedGaps feed={feed} />
          <p className="text-ink-3 text-xs">
            {control?.controller || feed.isInherited ? texts.hintMovable : target.group ? texts.hintGrouped : texts.hint}
          </p>
        </div>
        <Tabs
          value={tab}
          onValueChange={setTab}
          label={texts.title}
          tabs={[
            { value: 'solidity', label: texts.solidity, content: <Code language={texts.solidity} text={soliditySnippet(snippetFeed)} /> },
            {
              value: 'viem',
              label: texts.viem,
              content: <Code language={texts.viem} text={viemSnippet(snippetFeed, chain?.publicRpcUrl ?? null)} />,
            },
          ]}
        />
      </div>
      {control && <FeedControlPanel target={target} control={control} rpcUrl={chain?.publicRpcUrl ?? null} />}
    </Card>
  )
}

const Code = ({ language, text }: { language: string; text: string }) => (
  <CodeBlock text={text} label={texts.code(language)} className="mt-2" />
)

function ReceiverCard({ target }: { target: DeploymentTarget }) {
  const { forwarder, interface: call, address, chainName } = target
  const receiverTexts = deploymentTexts.receiver
  return (
    <Card title={receiverTexts.title} hint={receiverTexts.hint}>
      <div className="grid grid-cols-1 gap-4 xl:grid-cols-[15.5rem_minmax(0,1fr)]">
        <dl className="flex flex-col gap-2 text-xs">
          <div>
            <dt className="text-ink-3">{texts.address}</dt>
            <dd>
              <MonoId id={address} head={10} tail={8} />
              <span className="block text-2xs text-ink-3">{chainName}</span>
            </dd>
          </div>
          <div>
            <dt className="text-ink-3">{receiverTexts.interface}</dt>
            <dd className="figures break-all">{call}</dd>
          </div>
          <div>
            <dt className="text-ink-3">{receiverTexts.forwarder}</dt>
            <dd>
              <MonoId id={forwarder} head={10} tail={8} />
            </dd>
          </div>
        </dl>
        <CodeBlock text={receiverSnippet(forwarder)} label={receiverTexts.code} />
      </div>
    </Card>
  )
}

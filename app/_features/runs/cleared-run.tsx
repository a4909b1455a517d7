import { Archive, Lock } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { RunPublications } from '@/app/_features/settings/publishing/lazy'
import { RunGraphCard } from '@/app/_graph/deployed/graph-card'
import type { ChainInfo, Run, SubstrateChainInfo } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { formatUtc } from '@/app/_ui/format'
import { PageBody } from '@/app/_ui/layout/page-body'
import type { RunView, SettlementView } from '@/engine/core'
import { AgreedCard } from './cards/agreed-card'
import type { Confirmations } from './cards/confirmations'
import { EffectsPanel } from './cards/effects-panel'
import { GroupFeeds } from './cards/lazy-group-feeds'
import { SettlementPanel } from './cards/settlement-panel'
import { EndNotice } from './end-notice'
import { FactsStrip } from './facts-strip'
import { firstAmount } from './figures'
import { formatOf, isRunByOperators, readAgreed, readBundleParts } from './read-run'
import { ResultLead, RunPayments } from './result/result-card'
import { mainBrick } from './run-labels'
import { runTexts } from './texts'

/**
 * The summary of a run whose details were pruned or are withheld: its result, the reason, and the state of its transactions and effects.
 */
export function ClearedRun({
  run,
  view: last,
  chains,
  substrateChains,
  confirmationsOf,
  header,
}: {
  run: Run
  view: RunView
  chains: readonly ChainInfo[]
  substrateChains: readonly SubstrateChainInfo[]
  confirmationsOf: (settlement: SettlementView) => Confirmations | undefined
  header: ReactNode
}) {
  const view = { ...last, agreement: readAgreed(run) }
  const texts = run.withheld ? runTexts.withheld : { ...runTexts.cleared, title: runTexts.cleared.title(formatUtc(run.clearedMs ?? 0)) }
  const Icon = run.withheld ? Lock : Archive
  const [chosenBrick, setBrick] = useState<string>()
  const brick = chosenBrick ?? mainBrick(view, (candidate) => firstAmount(view.agreement?.values[candidate]) !== undefined)
  return (
    <PageBody
      facts={
        <>
          <SettlementPanel view={view} run={run} chains={chains} substrateChains={substrateChains} confirmationsOf={confirmationsOf} />
          <EffectsPanel view={view} run={run} />
        </>
      }
    >
      {header}
      <ResultLead run={run} />
      <section role="status" className="flex gap-3 rounded-3 border border-line bg-panel px-4 py-3">
        <Icon size={16} aria-hidden="true" className="mt-px shrink-0 text-ink-3" />
        <div className="min-w-0 flex-1 text-xs">
          <p className="font-strong text-sm">{texts.title}</p>
          <p className="mt-0.5 text-ink-2">
            {texts.text} <TextLink href="/settings">{texts.settings}</TextLink>
          </p>
        </div>
      </section>
      {!run.withheld && <RunPublications run={run} hasEnded />}
      <EndNotice view={view} run={run} />
      <RunPayments run={run} />
      <GroupFeeds run={run} chains={chains} />
      {view.agreement && (
        <section className="overflow-hidden rounded-3 border border-line bg-panel">
          <AgreedCard
            view={view}
            brick={brick}
            format={formatOf(readBundleParts(run.bundle), brick, substrateChains)}
            hasOperators={isRunByOperators(run)}
            onBrickChange={setBrick}
          />
          <FactsStrip view={view} chains={chains} substrateChains={substrateChains} confirmationsOf={confirmationsOf} />
        </section>
      )}
      <RunGraphCard run={run} />
    </PageBody>
  )
}

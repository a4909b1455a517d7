import type { ReactNode } from 'react'
import type { ChainInfo, Run, SubstrateChainInfo } from '@/app/_schemas'
import type { RunView } from '@/engine/core'
import type { RunChecks } from '../evidence/member-checks'
import type { PortFormat } from '../figures'
import { type BundleParts, hasDetails, isRunByOperators, limitOf, writesToNoChain } from '../read-run'
import { AgreementStep } from './agreement-step'
import { ChainStep, EffectsStep } from './delivery-step'
import { HiddenStep } from './hidden-step'
import { Problems } from './problems'
import { sourcesOf, withoutRequestAmounts } from './source-rows'
import { SourcesStep } from './sources-step'
import { pictureTexts } from './texts'
import { TriggerStep } from './trigger-step'
import { observesNonNumber } from './worker-rows'
import { WorkersStep } from './workers-step'

interface Props {
  run: Run
  view: RunView
  bundle: BundleParts | undefined
  /** The agree brick whose value the picture follows. */
  brick: string | undefined
  format: PortFormat
  onBrickChange: (brick: string) => void
  chains: readonly ChainInfo[]
  substrateChains: readonly SubstrateChainInfo[]
  checks: RunChecks | undefined
  /** The band below the steps. */
  proof: ReactNode
}

/** How a run’s result came about, from left to right: sources, workers, agreement and chain. On a narrow screen, the steps are stacked. */
export function RunPicture({ run, view, bundle, brick, format, onBrickChange, chains, substrateChains, checks, proof }: Props) {
  const isDetailed = hasDetails(run)
  const namedChains = [...chains, ...substrateChains]
  const ownSources = sourcesOf(run.sources ?? [], bundle, brick)
  const sources = observesNonNumber(view, brick, format) ? withoutRequestAmounts(ownSources) : ownSources
  const isOffChain = writesToNoChain(bundle)
  const isSent = (isOffChain ? run.effects : view.settlements).length > 0
  const origin =
    sources.length > 0 ? (
      <SourcesStep sources={sources} chains={namedChains} brickNames={run.brickNames} />
    ) : (
      <TriggerStep run={run} bundle={bundle} />
    )
  return (
    <section aria-label={pictureTexts.label} className="overflow-hidden rounded-3 border border-line bg-panel">
      <div className="flex p-4 max-xl:mx-auto max-xl:max-w-2xl max-xl:flex-col xl:px-6 xl:py-5">
        {isDetailed ? origin : <HiddenStep run={run} />}
        {isDetailed && (
          <WorkersStep
            view={view}
            brick={brick}
            format={format}
            limit={limitOf(bundle, brick)}
            checks={checks}
            hasOperators={isRunByOperators(run)}
          />
        )}
        {(isDetailed || view.agreement) && (
          <AgreementStep view={view} brick={brick} format={format} isSent={isSent} onBrickChange={onBrickChange} />
        )}
        {isOffChain ? (
          <EffectsStep run={run} view={view} />
        ) : (
          <ChainStep run={run} view={view} chains={chains} substrateChains={substrateChains} />
        )}
      </div>
      {isDetailed && <Problems run={run} view={view} chains={namedChains} />}
      {isDetailed && proof}
    </section>
  )
}

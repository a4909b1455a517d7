import type { ChainInfo, Run, SubstrateChainInfo } from '@/app/_schemas'
import { formatNumber } from '@/app/_ui/format-number'
import type { RunView } from '@/engine/core'
import { EffectList, effectsHintOf } from '../cards/effects-panel'
import { awaitsUpload, endedByUpload } from '../cards/held-reports'
import { Settlements } from '../cards/settlements'
import { labelOfStage } from '../run-labels'
import { runTexts } from '../texts'
import { type Progress, progressOf } from './progress'
import { Placeholder, Step } from './step'
import { pictureTexts } from './texts'

const texts = runTexts.settlement
const WIDTH = 'xl:flex-[29]'
const FRAME = 'rounded-3 border border-zone-chain-line bg-raised px-4 py-3 xl:max-h-104 xl:overflow-y-auto'

interface Props {
  run: Run
  view: RunView
  chains: readonly ChainInfo[]
  substrateChains: readonly SubstrateChainInfo[]
}

/** What was sent to each chain, or why nothing was. */
export function ChainStep({ run, view, chains, substrateChains }: Props) {
  const { settlements, failedDeliveries } = view
  const hasDeliveries = settlements.length + failedDeliveries.length > 0
  const summary = [labelOfStage('settle', view), ...(settlements.length > 1 ? [labelOfStage('final', view)] : [])].join(', ')
  const progress = progressOf(view, ['settle', 'final'])
  if (view.status.kind === 'gapped' && !hasDeliveries)
    return (
      <Step title={pictureTexts.chain.title} summary={pictureTexts.chain.unknown} progress={{ state: 'waiting' }} className={WIDTH}>
        <Placeholder>{pictureTexts.chain.eventsMissing}</Placeholder>
      </Step>
    )
  return (
    <Step
      title={pictureTexts.chain.title}
      summary={progress.state === 'spared' ? sparedSummaryOf(view) : summary}
      progress={failedDeliveries.length > 0 ? { ...progress, state: 'failed' } : progress}
      className={WIDTH}
    >
      {hasDeliveries ? (
        <div className={FRAME}>
          <Settlements view={view} run={run} chains={chains} substrateChains={substrateChains} />
        </div>
      ) : (
        <Placeholder>
          {nothingSentReason(view, run)}
          <KeptValue view={view} />
        </Placeholder>
      )}
    </Step>
  )
}

function sparedSummaryOf({ status }: RunView): string {
  if (status.kind === 'gapped') return pictureTexts.chain.unknown
  const hasStopped = status.kind === 'ended' && ['refused', 'failed', 'cancelled'].includes(status.end)
  return hasStopped ? pictureTexts.chain.notReached : pictureTexts.chain.nothingDue
}

/** The value that the only feed of a skipped run had, with which the run compared its own. */
function KeptValue({ view: { status, agreement } }: { view: RunView }) {
  const [kept, ...others] = Object.values(agreement?.settled ?? {})
  const isSkipped = status.kind === 'ended' && status.end === 'skipped'
  if (!isSkipped || !kept || others.length > 0) return null
  return (
    <p className="mt-2 text-ink-3">
      {pictureTexts.chain.unchanged}
      <span className="block font-strong text-ink text-lg tabular-nums">{formatNumber(kept.amount)}</span>
    </p>
  )
}

function nothingSentReason(view: RunView, run: Run): string {
  if (endedByUpload(view)) return texts.uploadFailed
  if (awaitsUpload(run)) return texts.awaitsUpload
  return view.status.kind === 'ended' ? texts.skipped : texts.none
}

/** The last step of a workflow that writes to no chain: its messages and uploads. */
export function EffectsStep({ run, view }: Pick<Props, 'run' | 'view'>) {
  const hasEnded = view.status.kind === 'ended'
  const hasEffects = run.effects.length > 0
  return (
    <Step
      title={runTexts.effects.title}
      summary={hasEffects && effectsHintOf(run)}
      progress={{ state: stateOfEffects(run.effects, hasEnded) }}
      className={WIDTH}
    >
      {hasEffects ? (
        <div className={FRAME}>
          <EffectList view={view} run={run} />
        </div>
      ) : (
        <Placeholder>{hasEnded ? pictureTexts.chain.nothingSent : pictureTexts.chain.notSentYet}</Placeholder>
      )}
    </Step>
  )
}

function stateOfEffects(effects: Run['effects'], hasEnded: boolean): Progress['state'] {
  if (effects.length === 0) return hasEnded ? 'spared' : 'waiting'
  if (effects.some(({ status }) => status === 'failed')) return 'failed'
  return effects.some(({ status }) => status === 'pending') ? 'running' : 'done'
}

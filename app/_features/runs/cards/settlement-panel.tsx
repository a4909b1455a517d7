import { TransactionLink } from '@/app/_features/chains/transaction-link'
import { centsOf, formatCents } from '@/app/_format/gas'
import { ZoneMark } from '@/app/_graph/marks/zone-mark'
import type { ChainInfo, Run, RunSettlement, SubstrateChainInfo } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { formatClock, formatCount, shortenId } from '@/app/_ui/format'
import { FactsSection } from '@/app/_ui/layout/page-body'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { formatGwei, truncateDecimals, weiToDecimal } from '@/app/_ui/wei'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import type { RunView, SettlementView } from '@/engine/core'
import { costWei, formatRunSeconds } from '../figures'
import { readBundleParts, writesSecondGenerationFeed } from '../read-run'
import { runTexts } from '../texts'
import type { Confirmations } from './confirmations'
import { awaitsUpload, endedByUpload } from './held-reports'

const texts = runTexts.settlement

const FailedDeliveryFacts = lazyComponent(() => import('./failed-delivery').then(({ FailedDeliveryFacts }) => FailedDeliveryFacts), {
  rare: true,
})

const SubstrateDelivery = lazyComponent(() => import('./substrate-delivery').then(({ SubstrateDelivery }) => SubstrateDelivery), {
  rare: true,
})

type Target = Pick<SettlementView, 'chain' | 'slot'>

/** What was sent to each chain: the transaction, its block, its cost and its confirmations. */
export function SettlementPanel({
  view,
  run,
  chains,
  substrateChains,
  confirmationsOf,
}: {
  view: RunView
  run: Run | undefined
  chains: readonly ChainInfo[]
  substrateChains: readonly SubstrateChainInfo[]
  confirmationsOf: (settlement: SettlementView) => Confirmations | undefined
}) {
  const { settlements, failedDeliveries } = view
  const unsent = failedDeliveries.filter((failure) => !settlements.some(({ slot }) => slot === failure.slot))
  const count = settlements.length + unsent.length
  const [first] = settlements
  const chainOf = ({ chain }: Target) => chains.find(({ id }) => id === chain)
  const substrateChainOf = ({ chain }: Target) => substrateChains.find(({ id }) => id === chain)
  const rowOf = (settlement: Target) => run?.settlements.find(({ slot }) => slot === settlement.slot)
  const isSubstrate = ({ chain = '' }: Target) => familyOf(chain) === 'substrate'
  const nameOf = (settlement: Target) =>
    (chainOf(settlement) ?? substrateChainOf(settlement))?.name ?? settlement.chain ?? texts.slot(settlement.slot)
  const failureOf = (settlement: Target) => failedDeliveries.find(({ slot }) => slot === settlement.slot)
  const stateOf = (settlement: SettlementView) =>
    failureOf(settlement) ? (
      <span className="text-bad">{isSubstrate(settlement) ? texts.failed : texts.reverted}</span>
    ) : (
      <span className="text-accent">{settlementStateLabel(settlement, confirmationsOf(settlement), chainOf(settlement))}</span>
    )
  return (
    <FactsSection
      title={
        <span className="[&>svg]:mr-2 [&>svg]:inline">
          <ZoneMark zone="chain" />
          {texts.title}
        </span>
      }
      end={count === 1 && first && <span className="font-medium">{stateOf(first)}</span>}
    >
      {count === 0 && <p className="text-ink-3 text-xs">{nothingSentReason(view, run)}</p>}
      {settlements.map((settlement) => (
        <div key={settlement.slot} className="not-first:mt-4">
          {count > 1 && (
            <p className="mb-1 flex justify-between gap-3 text-xs">
              <span className="min-w-0 truncate font-medium">{nameOf(settlement)}</span>
              <span className="shrink-0">{stateOf(settlement)}</span>
            </p>
          )}
          <Meter confirmations={confirmationsOf(settlement)} />
          {isSubstrate(settlement) ? (
            <SubstrateDelivery settlement={settlement} row={rowOf(settlement)} chain={substrateChainOf(settlement)} />
          ) : (
            <KeyValue facts={factsOf(settlement, run, rowOf(settlement), chainOf(settlement))} />
          )}
          {failedDeliveries
            .filter(({ slot }) => slot === settlement.slot)
            .map((failure) => (
              <FailedDeliveryFacts key={failure.slot} failure={failure} />
            ))}
          {settlement.reorgs > 0 && <p className="mt-1 text-warn text-xs">{texts.reorged(settlement.reorgs)}</p>}
        </div>
      ))}
      {unsent.map((failure) => (
        <div key={failure.slot} className="not-first:mt-4">
          <p className="mb-1 flex justify-between gap-3 text-xs">
            <span className="min-w-0 truncate font-medium">{nameOf(failure)}</span>
            <span className="shrink-0 text-bad">{texts.notSent}</span>
          </p>
          <FailedDeliveryFacts failure={failure} />
        </div>
      ))}
    </FactsSection>
  )
}

function nothingSentReason(view: RunView, run: Run | undefined): string {
  if (endedByUpload(view)) return texts.uploadFailed
  if (run && awaitsUpload(run)) return texts.awaitsUpload
  const hasWrites = Boolean(run && readBundleParts(run.bundle)?.settlements.length)
  if (view.effects.length > 0 && !hasWrites) return texts.onlyEffects
  return view.status.kind === 'ended' ? texts.skipped : texts.none
}

function settlementStateLabel(settlement: SettlementView, confirmations: Confirmations | undefined, chain: ChainInfo | undefined): string {
  if (settlement.state === 'included' && confirmations) return texts.confirmations(confirmations.have, confirmations.need)
  if (settlement.state === 'included' && chain && chain.finality.tag !== 'latest') return texts.awaits(chain.finality.tag)
  return texts.states[settlement.state]
}

/** A progress meter with one box per confirmation, and at most 24 boxes. */
function Meter({ confirmations }: { confirmations: Confirmations | undefined }) {
  if (!confirmations || confirmations.need < 1) return null
  const boxes = Math.min(confirmations.need, 24)
  const filled = Math.floor((confirmations.have / confirmations.need) * boxes)
  return (
    <div className="mb-2 flex gap-0.5">
      <meter className="sr-only" min={0} max={confirmations.need} value={confirmations.have}>
        {texts.confirmations(confirmations.have, confirmations.need)}
      </meter>
      {Array.from({ length: boxes }, (_, box) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the boxes are alike and never move
        <span key={box} className={cx('h-2 flex-1 rounded-1', box < filled ? 'bg-accent' : 'bg-press')} />
      ))}
    </div>
  )
}

function factsOf(settlement: SettlementView, run: Run | undefined, row: RunSettlement | undefined, chain: ChainInfo | undefined): Fact[] {
  const inclusion = 'inclusion' in settlement ? settlement.inclusion : undefined
  const facts: (Fact | undefined)[] = [
    { id: 'tx', name: texts.transaction, value: <TransactionLink chainId={settlement.chain ?? ''} chain={chain} hash={settlement.hash} /> },
    { id: 'block', name: texts.block, value: inclusion ? formatCount(inclusion.block) : texts.pending, mono: true },
    settlement.receiver === undefined
      ? undefined
      : {
          id: 'to',
          name: row?.feeds ? texts.group : inclusion?.delivered === false ? texts.called : texts.receiver,
          value: <MonoId id={settlement.receiver} head={6} tail={4} />,
        },
    row?.feeds && inclusion?.delivered ? feedsFact(row.feeds.length, inclusion.unwritten?.length ?? 0) : undefined,
    ...(row?.answer ?? []).map(({ name, type, value }) => ({
      id: `answer:${name}`,
      name: texts.answer(name, type),
      value: <span className="wrap-anywhere">{value}</span>,
      mono: true,
    })),
    ...(row?.calls ?? []).map((call, index) => ({
      id: `call:${index}`,
      name: texts.listedCall(index + 1),
      value: <span className="wrap-anywhere">{call}</span>,
    })),
    run && !row?.feeds && writesSecondGenerationFeed(run, settlement.slot)
      ? { id: 'mark', name: texts.mark, value: texts.newerOnly }
      : {
          id: 'mark',
          name: texts.mark,
          value: `${run ? run.number : shortenId(row?.report.run ?? '')} · slot ${settlement.slot}`,
          mono: true,
        },
    row && { id: 'valid', name: texts.validUntil, value: formatClock(row.validUntilMs), mono: true },
    inclusion && {
      id: 'gas',
      name: texts.gas,
      value: texts.gasAt(formatCount(inclusion.gasUsed), truncateDecimals(formatGwei(inclusion.gasPriceWei))),
      mono: true,
    },
    inclusion && {
      id: 'cost',
      name: texts.cost,
      value: <Cost wei={costWei(inclusion.gasUsed, inclusion.gasPriceWei)} chain={chain} />,
      mono: true,
    },
    inclusion && settlement.signedMs !== undefined
      ? { id: 'time', name: texts.time, value: formatRunSeconds(inclusion.atMs - settlement.signedMs), mono: true }
      : undefined,
    inclusion && !inclusion.delivered
      ? { id: 'delivered', name: texts.delivered, value: <span className="text-bad">{texts.no}</span> }
      : undefined,
    row?.feeds
      ? undefined
      : inclusion?.superseded && { id: 'superseded', name: texts.stored, value: <span className="text-warn">{texts.superseded}</span> },
  ]
  return facts.filter((fact) => fact !== undefined)
}

const feedsFact = (count: number, unwritten: number): Fact => ({
  id: 'feeds',
  name: texts.feeds,
  value: <span className={unwritten > 0 ? 'text-warn' : undefined}>{texts.of(count - unwritten, count)}</span>,
  mono: true,
})

/** A transaction’s cost to five significant digits, with all digits in a tooltip, and in dollars at the coin’s current price. */
function Cost({ wei, chain }: { wei: bigint; chain: ChainInfo | undefined }) {
  const { symbol = '', coinUsd = null } = chain ?? {}
  const whole = weiToDecimal(wei)
  return (
    <span title={`${whole} ${symbol}`}>
      {truncateDecimals(whole)} {symbol}
      {coinUsd !== null && <span className="text-ink-3"> {formatCents(centsOf(wei.toString(), coinUsd))}</span>}
    </span>
  )
}

import type { ReactNode } from 'react'
import { TransactionLink } from '@/app/_features/chains/transaction-link'
import { centsOf, formatCents } from '@/app/_format/gas'
import { withTokenSymbol } from '@/app/_format/results/payments'
import type { ChainInfo, Run, RunSettlement, SubstrateChainInfo } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { Badge } from '@/app/_ui/display/badge'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { formatClock, formatCount, shortenId } from '@/app/_ui/format'
import { Fold } from '@/app/_ui/layout/fold'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { formatGwei, truncateDecimals, weiToDecimal } from '@/app/_ui/wei'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import type { RunView, SettlementView } from '@/engine/core'
import { costWei, formatRunSeconds } from '../figures'
import { writesSecondGenerationFeed } from '../read-run'
import type { StatusLabel } from '../run-labels'
import { runTexts } from '../texts'
import { type Confirmations, countConfirmations } from './confirmations'

const texts = runTexts.settlement

const FailedDeliveryFacts = lazyComponent(() => import('./failed-delivery').then(({ FailedDeliveryFacts }) => FailedDeliveryFacts), {
  rare: true,
})

const SubstrateDelivery = lazyComponent(() => import('./substrate-delivery').then(({ SubstrateDelivery }) => SubstrateDelivery), {
  rare: true,
})

type Target = Pick<SettlementView, 'chain' | 'slot'>

interface Props {
  view: RunView
  run: Run
  chains: readonly ChainInfo[]
  substrateChains: readonly SubstrateChainInfo[]
}

/** What was sent to each chain: the transaction, its block, its cost and its confirmations. */
export function Settlements({ view: { settlements, failedDeliveries }, run, chains, substrateChains }: Props) {
  const unsent = failedDeliveries.filter((failure) => !settlements.some(({ slot }) => slot === failure.slot))
  const hasSeveral = settlements.length + unsent.length > 1
  const chainOf = ({ chain }: Target) => chains.find(({ id }) => id === chain)
  const substrateChainOf = ({ chain }: Target) => substrateChains.find(({ id }) => id === chain)
  const nameOf = (target: Target) => (chainOf(target) ?? substrateChainOf(target))?.name ?? target.chain ?? texts.slot(target.slot)
  return (
    <>
      {settlements.map((settlement) => {
        const chain = chainOf(settlement)
        const row = run.settlements.find(({ slot }) => slot === settlement.slot)
        const isSubstrate = familyOf(settlement.chain ?? '') === 'substrate'
        const failures = failedDeliveries.filter(({ slot }) => slot === settlement.slot)
        const confirmations = countConfirmations(settlement, chain)
        const state: StatusLabel =
          failures.length > 0
            ? { text: isSubstrate ? texts.failed : texts.reverted, tone: 'bad' }
            : { text: settlementStateLabel(settlement, confirmations, chain), tone: settlement.state === 'final' ? 'ok' : 'run' }
        return (
          <Delivery key={settlement.slot} name={nameOf(settlement)} state={state}>
            {settlement.state !== 'final' && <Meter confirmations={confirmations} />}
            {failures.map((failure) => (
              <FailedDeliveryFacts key={failure.slot} failure={failure} />
            ))}
            {settlement.reorgs > 0 && <p className="mb-1 text-warn text-xs">{texts.reorged(settlement.reorgs)}</p>}
            {isSubstrate ? (
              <SubstrateDelivery settlement={settlement} row={row} chain={substrateChainOf(settlement)} />
            ) : (
              <Facts facts={factsOf(settlement, run, row, chain)} isBrief={hasSeveral} />
            )}
          </Delivery>
        )
      })}
      {unsent.map((failure) => (
        <Delivery key={failure.slot} name={nameOf(failure)} state={{ text: texts.notSent, tone: 'bad' }}>
          <FailedDeliveryFacts failure={failure} />
        </Delivery>
      ))}
    </>
  )
}

const Delivery = ({ name, state, children }: { name: string; state: StatusLabel; children: ReactNode }) => (
  <div className="not-first:mt-3 border-line not-first:border-t not-first:pt-3">
    <p className="mb-2 flex flex-wrap items-center justify-between gap-x-3 gap-y-1">
      <span className="min-w-0 truncate font-strong text-sm">{name}</span>
      <Badge tone={state.tone}>{state.text}</Badge>
    </p>
    {children}
  </div>
)

const RAW_FACTS = ['mark', 'valid', 'gas', 'time']

/** A transaction’s facts. If `isBrief`, the raw ones fold, so that several transactions fit. */
function Facts({ facts, isBrief }: { facts: readonly Fact[]; isBrief: boolean }) {
  if (!isBrief) return <KeyValue facts={facts} />
  return (
    <>
      <KeyValue dense facts={facts.filter(({ id }) => !RAW_FACTS.includes(id))} />
      <Fold title={texts.details}>
        <KeyValue dense facts={facts.filter(({ id }) => RAW_FACTS.includes(id))} />
      </Fold>
    </>
  )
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

function factsOf(settlement: SettlementView, run: Run, row: RunSettlement | undefined, chain: ChainInfo | undefined): Fact[] {
  const inclusion = 'inclusion' in settlement ? settlement.inclusion : undefined
  const receiverName = inclusion?.delivered ? texts.receiver : texts.called
  const facts: (Fact | undefined)[] = [
    { id: 'tx', name: texts.transaction, value: <TransactionLink chainId={settlement.chain ?? ''} chain={chain} hash={settlement.hash} /> },
    { id: 'block', name: texts.block, value: inclusion ? formatCount(inclusion.block) : texts.pending, mono: true },
    settlement.receiver === undefined
      ? undefined
      : {
          id: 'to',
          name: row?.feeds ? texts.group : receiverName,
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
      value: <Call call={call} payments={run.payments ?? []} />,
    })),
    !row?.feeds && writesSecondGenerationFeed(run, settlement.slot)
      ? { id: 'mark', name: texts.mark, value: texts.newerOnly }
      : {
          id: 'mark',
          name: texts.mark,
          value: `${run.number} · slot ${settlement.slot}`,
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

/** One of a report’s calls. In the picture’s narrow column, a recipient is shortened if the table of payments shows it in full. */
function Call({ call, payments }: { call: string; payments: NonNullable<Run['payments']> }) {
  const text = withTokenSymbol(call, payments)
  const isListed = (address: string) => payments.some(({ recipient }) => recipient?.toLowerCase() === address.toLowerCase())
  const short = text.replace(/0x[0-9a-f]{40}$/i, (address) => (isListed(address) ? shortenId(address, 6, 4) : address))
  if (short === text) return <span className="wrap-anywhere">{text}</span>
  return (
    <span title={text} className="wrap-anywhere">
      <span className="xl:hidden">{text}</span>
      <span className="max-xl:hidden">{short}</span>
    </span>
  )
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

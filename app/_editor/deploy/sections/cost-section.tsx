import { centsOf, formatCents, formatWei, sumWei } from '@/app/_format/gas'
import type { ChainCost, Quote } from '@/app/_schemas'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { type Column, Table } from '@/app/_ui/display/table'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { answerTexts } from '../answer-texts'
import { feedTexts } from '../feed-texts'
import { operatorTexts } from '../operator-texts'
import { deployTexts as texts } from '../texts'

/** The gas cost of a month, of the first write and of each later one, and the address of a relayer that needs funds. */
export function CostSection({ quote: { costs, operators, substrateCosts, settlements } }: { quote: Quote }) {
  const isAnswer = settlements.map(({ answer }) => answer !== undefined)
  const labels = isAnswer.includes(false) ? { first: texts.firstWrite, next: texts.nextWrite } : answerTexts.cost
  const [only] = costs
  const lists = costs.flatMap((cost) => cost.lists ?? [])
  const { costHint } = operators.some(({ isNamed }) => isNamed) ? operatorTexts : texts
  return (
    <SheetSection
      title={substrateCosts.length > 0 ? texts.evmCost : texts.cost}
      hint={costs.every(({ local }) => local) ? texts.localCost : costHint}
    >
      <MonthlyCost costs={costs} />
      {only && costs.length === 1 ? (
        <KeyValue dense facts={factsOf(only, labels)} />
      ) : (
        <div className="-mx-4 md:-mx-5">
          <Table caption={texts.cost} columns={columns} rows={costs} rowKey={({ chain }) => chain} />
        </div>
      )}
      {costs.some(({ group }) => group && group.feeds > 1) && (
        <p className="mt-2 text-2xs text-ink-3">{costs.length === 1 ? feedTexts.group.cost.most : feedTexts.group.cost.share}</p>
      )}
      {lists.map(({ node, payments, itemsPerWrite, writes }) => (
        <p key={node} className="mt-2 text-2xs text-ink-3">
          {payments === null ? texts.list.unknown(itemsPerWrite) : texts.list.confirmed(payments, writes, itemsPerWrite)}
        </p>
      ))}
      {/* A consumer chooses its callback’s gas, so the estimate gives no maximum for answers. */}
      {isAnswer.includes(true) ? <p className="mt-2 text-2xs text-ink-3">{answerTexts.cost.callback}</p> : <MaxDailyCost costs={costs} />}
      {costs.map(
        ({ chain, name, relayer }) =>
          relayer?.low && (
            <KeyValue
              key={chain}
              dense
              facts={[{ id: chain, name: `${texts.relayer}, ${name}`, value: <MonoId id={relayer.address} head={8} tail={6} /> }]}
            />
          ),
      )}
    </SheetSection>
  )
}

/** The monthly cost of all chains together, if their coins can be added up. */
function MonthlyCost({ costs }: { costs: readonly ChainCost[] }) {
  const months = costs.flatMap(({ weiPerMonthAtMost: wei, coinUsd, symbol }) => (wei === null ? [] : [{ wei, coinUsd, symbol }]))
  const [first] = months
  if (!first || months.length < costs.length) return null
  const cents = months.flatMap(({ wei, coinUsd }) => (coinUsd === null ? [] : [centsOf(wei, coinUsd)]))
  const inDollars = cents.length === months.length
  if (!inDollars && months.some(({ symbol }) => symbol !== first.symbol)) return null
  return (
    <p className="mb-3 flex min-h-8 flex-wrap items-baseline gap-x-2">
      <span className="font-strong text-xl tabular-nums">
        {inDollars
          ? formatCents(cents.reduce((sum, one) => sum + one, 0n))
          : `${formatWei(sumWei(months.map(({ wei }) => wei)))} ${first.symbol}`}
      </span>
      <span className="text-xs">{texts.aMonth}</span>
    </p>
  )
}

/** The maximum daily cost. For a chain trigger, only the rate limit is known, and not how often it will fire. */
function MaxDailyCost({ costs }: { costs: readonly ChainCost[] }) {
  const facts = costs
    .filter(({ weiPerDayAtMost, weiPerMonthAtMost }) => weiPerDayAtMost !== null && weiPerMonthAtMost === null)
    .map((cost) => ({
      id: cost.chain,
      name: costs.length === 1 ? texts.dayMost : `${texts.dayMost}, ${cost.name}`,
      value: <Amount wei={cost.weiPerDayAtMost} cost={cost} />,
      mono: true,
    }))
  return facts.length > 0 && <KeyValue dense facts={facts} />
}

/** An amount in the chain’s coin, and in dollars where the coin has a price. */
function Amount({ wei, cost: { symbol, coinUsd } }: { wei: string | null; cost: ChainCost }) {
  if (wei === null) return '–'
  return (
    <span className="inline-flex flex-wrap justify-end gap-x-2">
      <span className="whitespace-nowrap">
        {formatWei(wei)} {symbol}
      </span>
      {coinUsd !== null && <span className="whitespace-nowrap text-ink-3">{formatCents(centsOf(wei, coinUsd))}</span>}
    </span>
  )
}

function factsOf(cost: ChainCost, labels: { first: string; next: string }): Fact[] {
  if (cost.weiPerWrite === null) return [{ id: 'price', name: cost.name, value: texts.noPrice }]
  const amount = (id: string, name: string, wei: string | null): Fact => ({ id, name, value: <Amount wei={wei} cost={cost} />, mono: true })
  const { group, writesPerRun, weiPerFirstWrite, weiPerWrite } = cost
  const { first, oneDue, allDue } = feedTexts.group.cost
  const hasLongList = cost.lists?.some(({ writes }) => writes > 1)
  if (hasLongList && !group)
    return [amount('first', texts.list.first(writesPerRun), weiPerFirstWrite), amount('next', texts.list.next, weiPerWrite)]
  if (!group || writesPerRun === 1) return [amount('first', labels.first, weiPerFirstWrite), amount('next', labels.next, weiPerWrite)]
  return [
    amount('first', first, weiPerFirstWrite),
    amount('one', oneDue, group.oneDue.weiPerWrite),
    ...(group.feeds > 1 ? [amount('all', allDue(group.feeds), group.allDue.weiPerWrite)] : []),
    ...(writesPerRun > group.feeds ? [amount('next', labels.next, weiPerWrite)] : []),
  ]
}

/** A table cell with an amount above its dollar value. The coin’s symbol is shown with the chain’s name instead. */
function CostAmounts({ wei, coinUsd }: { wei: string | null; coinUsd: string | null }) {
  if (wei === null) return '–'
  return (
    <>
      <span className="block">{formatWei(wei)}</span>
      {coinUsd !== null && <span className="block text-ink-3">{formatCents(centsOf(wei, coinUsd))}</span>}
    </>
  )
}

const columns: Column<ChainCost>[] = [
  {
    id: 'chain',
    head: texts.chain,
    cell: ({ name, symbol }) => (
      <>
        <span className="block">{name}</span>
        <span className="block text-ink-3">{symbol}</span>
      </>
    ),
  },
  {
    id: 'first',
    head: texts.first,
    numeric: true,
    cell: ({ weiPerFirstWrite, coinUsd }) => <CostAmounts wei={weiPerFirstWrite} coinUsd={coinUsd} />,
  },
  { id: 'next', head: texts.next, numeric: true, cell: ({ weiPerWrite, coinUsd }) => <CostAmounts wei={weiPerWrite} coinUsd={coinUsd} /> },
  {
    id: 'month',
    head: texts.most,
    numeric: true,
    cell: ({ weiPerMonthAtMost, coinUsd }) => <CostAmounts wei={weiPerMonthAtMost} coinUsd={coinUsd} />,
  },
]

import { useRef } from 'react'
import { flushSync } from 'react-dom'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { NumberInput } from '@/app/_ui/controls/number-input'
import { KeyValue } from '@/app/_ui/display/key-value'
import { ToneText } from '@/app/_ui/display/tone-text'
import { formatCount } from '@/app/_ui/format'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { LOCAL_CHAIN, LOCAL_SUBSTRATE_CHAIN } from '@/bricks/kit/chains/chain-id'
import { type ChainPrice, formatEstimate, formatGap, formatLength, formatMoment, formatUsd, type MonthlyCost } from '@/engine/core'
import { type CostUnit, formatCost, type PricedPoint, readPrice, type TypedPrices } from './price-points'
import { backtestTexts as texts } from './texts'

/** Lists the facts that have a value. */
const Facts = ({ facts }: { facts: [name: string, value: string | null | false][] }) => (
  <KeyValue dense facts={facts.flatMap(([name, value]) => (value ? [{ id: name, name, value, mono: true }] : []))} />
)

/** The figures of one setting. */
export function SettingFacts({ point, unit }: { point: PricedPoint; unit: CostUnit }) {
  const { setting, cost, count, accuracy, longestSilenceMs } = point
  const { facts } = texts
  return (
    <SheetSection title={setting ? texts.selected : texts.result}>
      <p className="mb-3 flex flex-wrap items-baseline gap-x-2">
        <span className="font-strong text-xl tabular-nums">{formatCost(cost, unit)}</span>
        <span className="text-xs">{texts.perMonth[unit]}</span>
      </p>
      {count === 0 && (
        <ToneText tone="warn" className="mb-2 text-xs">
          {texts.neverWritten}
        </ToneText>
      )}
      <Facts
        facts={[
          [facts.deviation, setting && `${setting.percent}\u00a0%`],
          [facts.heartbeat, setting && formatLength(setting.heartbeatMs)],
          [facts.writes, formatCount(count)],
          [facts.worst, accuracy && formatGap(accuracy.worstGapPercent)],
          [facts.worstAt, accuracy && formatMoment(accuracy.worstGapAtMs)],
          [facts.average, accuracy && formatGap(accuracy.averageGapPercent)],
          [facts.silence, formatLength(longestSilenceMs)],
        ]}
      />
    </SheetSection>
  )
}

interface ChainProps {
  cost: MonthlyCost
  price: ChainPrice
  typed: TypedPrices
  onType: (typed: TypedPrices) => void
}

/** A month’s cost on one chain, with the prices that it assumes, which the user can change. A free local chain has them on request. */
export function ChainCost({ cost: { name, symbol, writes, gas, coins, usd }, price, typed, onType }: ChainProps) {
  const { chain } = texts
  const hasGas = price.write.gas > 0
  const isLocal = price.chain === LOCAL_CHAIN || price.chain === LOCAL_SUBSTRATE_CHAIN
  const isEstimating = isLocal && typed.coinUsd !== undefined
  const firstField = useRef<HTMLInputElement>(null)
  // The fields replace the button, so they take its focus.
  function estimate() {
    flushSync(() => onType({ coinUsd: '' }))
    firstField.current?.focus()
  }
  const field = (key: keyof TypedPrices, label: string, unit: string) => {
    const quoted = price[key]
    const text =
      typed[key] ??
      (quoted === null
        ? ''
        : Number(quoted.toPrecision(5))
            .toFixed(9)
            .replace(/\.?0+$/, ''))
    return (
      <Field
        label={label}
        reserveError={false}
        error={text !== '' && readPrice(text) === null ? texts.badPrice : undefined}
        className="flex-1"
      >
        <NumberInput
          ref={key === (hasGas ? 'gasPriceGwei' : 'coinUsd') ? firstField : null}
          value={text}
          unit={unit}
          onValueChange={(next) => onType({ ...typed, [key]: next })}
        />
      </Field>
    )
  }
  const fields = (
    <>
      <div className="mt-3 flex gap-3">
        {hasGas && field('gasPriceGwei', chain.gasPrice, 'gwei')}
        {field('coinUsd', chain.coinPrice(isLocal ? '' : symbol), 'USD')}
      </div>
      {usd === null && <p className="mt-2 text-2xs text-ink-3">{texts.enterPrices}</p>}
    </>
  )
  return (
    <SheetSection title={isEstimating ? chain.estimated : name} hint={chain.hint}>
      <Facts
        facts={[
          [chain.writes, formatCount(writes)],
          [chain.gas, hasGas && formatEstimate(gas)],
          [chain.fees, coins !== null && !isEstimating && `${formatEstimate(coins)} ${symbol}`],
          [chain.cost, usd !== null && formatUsd(usd)],
        ]}
      />
      {isLocal && !isEstimating ? (
        <Button size="sm" className="mt-3" onClick={estimate}>
          {chain.estimate}
        </Button>
      ) : (
        fields
      )}
    </SheetSection>
  )
}

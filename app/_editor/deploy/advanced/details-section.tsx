import { formatWei } from '@/app/_format/gas'
import { formatPlanck } from '@/app/_format/planck'
import type { Quote } from '@/app/_schemas'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { formatCount } from '@/app/_ui/format'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { deployTexts as texts } from '../texts'

/** What is deployed, and for each chain the gas per write and the relayer that pays it. */
export function DetailsSection({
  quote: { bundleId, generation, costs, substrateCosts },
  revision,
}: {
  quote: Quote
  revision: number | undefined
}) {
  const fact = (name: string, value: Fact['value']): Fact => ({ id: name, name, value, mono: true })
  const relayerFacts = (chain: string, address: string, balance: string | null) => [
    fact(`${texts.relayer}, ${chain}`, <MonoId id={address} head={8} tail={6} />),
    fact(`${texts.relayerBalance}, ${chain}`, balance ?? '–'),
  ]
  const facts = [
    fact(texts.bundle, <MonoId id={bundleId} />),
    ...(revision === undefined ? [] : [fact(texts.revision, `r${revision}`)]),
    fact(texts.generation, generation),
    ...costs.flatMap(({ name, symbol, gasPerFirstWrite, gasPerWrite, group, weiPerMonthAtLeast, relayer }) => [
      fact(`${texts.gas}, ${name}`, texts.gasOf(formatCount(gasPerFirstWrite), formatCount(group?.allDue.gasPerWrite ?? gasPerWrite))),
      ...(weiPerMonthAtLeast === null ? [] : [fact(`${texts.monthLeast}, ${name}`, `${formatWei(weiPerMonthAtLeast)} ${symbol}`)]),
      ...(relayer ? relayerFacts(name, relayer.address, relayer.balanceWei && `${formatWei(relayer.balanceWei)} ${symbol}`) : []),
    ]),
    ...substrateCosts.flatMap(({ name, token, relayer }) =>
      relayer ? relayerFacts(name, relayer.address, relayer.balancePlanck && formatPlanck(relayer.balancePlanck, token)) : [],
    ),
  ]
  return (
    <SheetSection title={texts.details}>
      <KeyValue dense facts={facts} />
    </SheetSection>
  )
}

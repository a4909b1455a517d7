import { formatPlanck } from '@/app/_format/planck'
import type { SubstrateCost } from '@/app/_schemas'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { formatSpan } from '@/app/_ui/format'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { substrateTexts } from './substrate-texts'

const texts = substrateTexts.cost

/** A deployment’s costs on one Substrate chain: its fees, deposits and time. */
export function SubstrateCostSection({ cost }: { cost: SubstrateCost }) {
  return (
    <SheetSection title={texts.title(cost.name)} hint={texts.hint}>
      <KeyValue dense facts={factsOf(cost)} />
      {cost.relayer && cost.warnings.length > 0 && (
        <KeyValue dense facts={[{ id: 'relayer', name: texts.relayer, value: <MonoId id={cost.relayer.address} head={8} tail={6} /> }]} />
      )}
      <p className="mt-2 text-2xs text-ink-3">{cost.fees ? texts.note : texts.unknown}</p>
    </SheetSection>
  )
}

function factsOf({ token, fees, deliveryFeePlanck, updateMs }: SubstrateCost): Fact[] {
  const amount = (id: string, name: string, planck: string | null, none = '–'): Fact =>
    planck === null ? { id, name, value: none } : { id, name, value: formatPlanck(planck, token), mono: true }
  const unlessZero = (id: string, name: string, planck: string) => (planck === '0' ? [] : [amount(id, name, planck)])
  return [
    ...(fees
      ? [
          ...unlessZero('opening', texts.opening, fees.openingPlanck),
          amount('deposits', texts.deposits, fees.depositPlanck),
          amount('update', texts.update, fees.updatePlanck),
          ...unlessZero('rotation', texts.rotation, fees.rotationPlanck),
          amount('day', texts.day, fees.perDayAtMostPlanck, texts.whenTriggered),
        ]
      : []),
    ...(deliveryFeePlanck === undefined ? [] : [amount('xcm', texts.delivery, deliveryFeePlanck, texts.deliveryUnknown)]),
    { id: 'time', name: texts.time, value: texts.about(formatSpan(updateMs)) },
  ]
}

import { formatPlanck } from '@/app/_format/planck'
import type { SubstrateCost } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { MonoId } from '@/app/_ui/display/mono'
import { ToneText } from '@/app/_ui/display/tone-text'
import { formatSpan } from '@/app/_ui/format'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { substrateTexts } from './substrate-texts'

const texts = substrateTexts.cost

/** A deployment’s costs on one Substrate chain: its fees, deposits and time, and what could make its runs fail. */
export function SubstrateCostSection({ cost, onValidity }: { cost: SubstrateCost; onValidity: (minutes: number) => void }) {
  const minutes = Math.ceil(cost.proposedValidityMs / 60_000)
  return (
    <SheetSection title={texts.title(cost.name)} hint={texts.hint}>
      {cost.warnings.map(({ code, message, remedy }) => (
        <div key={code} role="status" className="mb-3 text-xs [overflow-wrap:anywhere]">
          <ToneText tone="warn">{message}</ToneText> <span className="text-ink-2">{remedy}</span>
          {code === 'validity_short' && (
            <Button size="sm" className="mt-1.5 flex" onClick={() => onValidity(minutes)}>
              {substrateTexts.setValidity(minutes)}
            </Button>
          )}
        </div>
      ))}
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

import { Select } from '@/app/_ui/controls/select'
import type { RunView } from '@/engine/core'
import { priceUnit } from '../figures'
import { agreeBricksOf } from '../run-labels'
import { runTexts } from '../texts'

/** Chooses which of a run’s agreed values the page shows. A price is named by its pair, unless another has the same. */
export function BrickSelect({ view, brick, onChange }: { view: RunView; brick: string | undefined; onChange: (brick: string) => void }) {
  const { agreement, members } = view
  const observed = (id: string) => members.map(({ sight }) => ('observation' in sight ? sight.observation?.values[id] : undefined))
  const units = agreeBricksOf(view).map((id) => ({ id, unit: [agreement?.values[id], ...observed(id)].map(priceUnit).find(Boolean) }))
  const options = units.map(({ id, unit }) => ({
    value: id,
    label: unit !== undefined && units.every((other) => other.id === id || other.unit !== unit) ? unit : id,
    note: agreement && Object.keys(agreement.values[id] ?? {}).length === 0 ? runTexts.agreed.noValue : undefined,
  }))
  return (
    <Select
      size="sm"
      label={runTexts.agreed.choose}
      value={brick}
      onValueChange={onChange}
      options={options.sort((a, b) => a.label.localeCompare(b.label))}
    />
  )
}

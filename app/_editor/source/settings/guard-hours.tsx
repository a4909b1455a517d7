'use client'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextArea } from '@/app/_ui/controls/text-input'
import { MAX_HOURS_LENGTH } from '@/bricks/kit/sources/limits'
import { sourceTexts } from '../texts'
import type { GuardEdits, HoursForm } from './guard-form'

const texts = sourceTexts.guards.hours

/** A zone and a week. They have no holidays, which would be out of date within a year. */
const PRESETS = [
  { label: texts.presets.stocks, value: `America/New_York;${'0930-1600,'.repeat(5)}C,C` },
  { label: texts.presets.currencies, value: 'America/New_York;O,O,O,O,0000-1700,C,1700-2400' },
  { label: texts.presets.metals, value: `America/New_York;${'0000-1700&1800-2400,'.repeat(4)}0000-1700,C,1800-2400` },
  { label: texts.presets.weekdays, value: 'UTC;O,O,O,O,O,C,C' },
]

/** A source’s opening hours, read back in words. Choosing a preset keeps the holidays. */
export function GuardHours({ form, onEdit }: { form: HoursForm; onEdit: (edits: GuardEdits) => void }) {
  const { isOn, text, error, warning, words } = form
  const [zone, week, holidays = ''] = text.split(';')
  return (
    <>
      <Checkbox label={texts.toggle} checked={isOn} onCheckedChange={(hasHours) => onEdit({ hasHours })} />
      {isOn && (
        <div className="flex flex-col gap-2 pl-5.5">
          <Select
            label={texts.preset}
            placeholder={texts.choose}
            value={PRESETS.find(({ value }) => value === `${zone};${week}`)?.value}
            options={PRESETS}
            onValueChange={(preset) => onEdit({ hours: `${preset};${holidays}` })}
          />
          <Field label={texts.label} help={texts.help} error={text ? error : undefined} warning={warning} reserveError={false}>
            <TextArea mono rows={3} maxLength={MAX_HOURS_LENGTH} value={text} onChange={(event) => onEdit({ hours: event.target.value })} />
          </Field>
          <p aria-live="polite" className="text-2xs text-ink-2">
            {words}
          </p>
        </div>
      )}
    </>
  )
}

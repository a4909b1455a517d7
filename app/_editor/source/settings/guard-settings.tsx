'use client'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { Field } from '@/app/_ui/controls/field'
import { NumberInput } from '@/app/_ui/controls/number-input'
import { Select } from '@/app/_ui/controls/select'
import { sourceListTexts } from '../list/texts'
import { sourceTexts } from '../texts'
import type { GuardEdits, GuardForm } from './guard-form'
import { GuardHours } from './guard-hours'

const texts = sourceTexts.guards
const UNITS = (['s', 'min', 'h', 'd'] as const).map((value) => ({ value, label: texts.units[value] }))

/** The guards that are added after the source. */
export function GuardSettings({ form, onEdit }: { form: GuardForm; onEdit: (edits: GuardEdits) => void }) {
  const { age, range, hours, hasAge, hasRange, ageError, rangeError, rangeWarning } = form
  if (!age && !range && !hours) return null
  return (
    <section aria-label={texts.title} className="flex flex-col gap-1 border-line border-t pt-3">
      <h3 className="font-medium text-ink-2 text-xs">{texts.heading}</h3>
      {age && <Checkbox label={texts.age} checked={hasAge} onCheckedChange={(on) => onEdit({ hasAge: on })} />}
      {age && hasAge && (
        <Field label={texts.maxAge} error={ageError} reserveError={false} className="mb-1 pl-5.5">
          <div className="grid grid-cols-2 gap-2">
            <NumberInput value={age.text} onValueChange={(text) => onEdit({ age: { ...age, text } })} />
            <Select label={texts.ageUnit} value={age.unit} options={UNITS} onValueChange={(unit) => onEdit({ age: { ...age, unit } })} />
          </div>
        </Field>
      )}
      {range && <Checkbox label={texts.range} checked={hasRange} onCheckedChange={(on) => onEdit({ hasRange: on })} />}
      {range && hasRange && (
        <div className="grid grid-cols-2 gap-x-2 pl-5.5">
          {(['min', 'max'] as const).map((end) => (
            <Field key={end} label={texts[end]} reserveError={false}>
              <NumberInput
                aria-invalid={rangeError !== undefined || undefined}
                value={range[end]}
                onValueChange={(text) => onEdit({ range: { ...range, [end]: text } })}
              />
            </Field>
          ))}
          {!rangeError && (
            <p className="col-span-2 mt-1 text-2xs text-ink-2">
              {sourceListTexts.ranges[form.guards.proposedRange ? 'proposedRange' : 'range']}
            </p>
          )}
          <p aria-live="polite" className={`col-span-2 mt-1 text-2xs empty:mt-0 ${rangeError ? 'text-bad' : 'text-warn'}`}>
            {rangeError ?? rangeWarning}
          </p>
        </div>
      )}
      {hours && <GuardHours form={hours} onEdit={onEdit} />}
    </section>
  )
}

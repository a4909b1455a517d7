'use client'
import { Segmented } from '@/app/_ui/controls/segmented'
import { Select } from '@/app/_ui/controls/select'
import { Switch } from '@/app/_ui/controls/switch'
import { choiceLabel } from './choice-label'
import { WidgetFrame } from './frame'
import { nameOf, shownValue, textOf, type WidgetProps } from './widget'

/** If the labels have more characters than this in total, they do not fit in one row. */
const MAX_ROW_LABELS = 30

/** Chooses one of several options. A few short ones are shown side by side, and others in a dropdown. */
export function SelectWidget(props: WidgetProps) {
  const { field, onChange } = props
  const choices = field.schema.enum ?? []
  const { placeholder, names } = field.schema
  const labelOf = (choice: string) => names?.[choice] ?? choiceLabel(choice)
  const options = (field.offered ?? choices).map((choice) => ({ value: choice, label: labelOf(choice) }))
  // A setting that was added to its brick in a later release is unset until it is chosen. Its placeholder is the value that applies until
  // then.
  const value = textOf(shownValue(props)) || (placeholder !== undefined && choices.includes(placeholder) ? placeholder : '')
  const fitsRow = choices.map(labelOf).join('').length <= MAX_ROW_LABELS
  const short = choices.length <= 4 && choices.join('').length <= 18 && fitsRow && choices.includes(value)
  return (
    <WidgetFrame props={props} group={short}>
      {short ? (
        <Segmented label={nameOf(field)} value={value} onValueChange={onChange} options={options} className="w-full" />
      ) : (
        <Select
          value={value === '' ? undefined : value}
          onValueChange={onChange}
          options={options}
          {...(placeholder === undefined ? {} : { placeholder })}
        />
      )}
    </WidgetFrame>
  )
}

/** A switch for a boolean setting. */
export function ToggleWidget(props: WidgetProps) {
  const { field, error, action, onChange } = props
  return (
    <div className="col-span-2 py-1">
      <div className="flex items-center justify-between gap-2">
        <Switch checked={shownValue(props) === true} onCheckedChange={onChange} label={nameOf(field)} />
        {action}
      </div>
      {field.schema.description && <p className="text-2xs text-ink-3">{field.schema.description}</p>}
      {error !== undefined && <p className="text-2xs text-bad">{error}</p>}
    </div>
  )
}

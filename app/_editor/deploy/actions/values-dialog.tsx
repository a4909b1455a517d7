'use client'
import { type FormEvent, Fragment, type ReactNode, useState } from 'react'
import type { Deployment } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { Window } from '@/app/_ui/overlays/window'
import { Fault } from '@/bricks/kit/fault'
import { type FormField, type TypedValue, unitOfField } from '@/bricks/kit/types/form-field'
import { toSignedValue, withStandardSpelling } from '@/bricks/kit/types/standard-spelling'
import { type CurrentValues, describeChange } from '@/bricks/kit/types/value-change'
import { proposalTexts } from '../approvers/proposal-texts'
import { deployTexts } from '../texts'

/** What a field’s control gets from the form. */
export interface FieldControl {
  text: string
  error: string | undefined
  onChange: (text: string) => void
}

/** A field with a control of its own. `check` throws a `Fault` for a value that it cannot have. */
interface CustomField {
  check: (value: string) => unknown
  render: (control: FieldControl) => ReactNode
}

interface FormProps {
  fields: readonly FormField[]
  current: CurrentValues | undefined
  /** The values of an attempt that failed or was cancelled. */
  unsent: readonly TypedValue[] | undefined
  customFields?: ReadonlyMap<string, CustomField>
  submitLabel: string
  onConfirm: (values: TypedValue[]) => void
}

type Props = Omit<FormProps, 'submitLabel'> & { approvers: Deployment['approvers']; onClose: () => void }

const BOOLEANS = ['true', 'false'].map((value) => ({ value, label: value }))

function errorOf(typed: TypedValue, custom: CustomField | undefined): string | undefined {
  try {
    custom?.check(typed.value)
    toSignedValue(typed)
    return undefined
  } catch (error) {
    const { message, remedy } = Fault.from(error)
    return typed.value === '' ? remedy : `${message} ${remedy}`
  }
}

/** Asks for the values of a Form trigger, and has them signed. */
export function ValuesDialog({ approvers, onClose, ...form }: Props) {
  return (
    <Window title={deployTexts.valuesTitle} text={approvers ? proposalTexts.note(approvers) : undefined} onClose={onClose}>
      <ValuesForm {...form} submitLabel={approvers ? proposalTexts.propose : deployTexts.signAndRun} />
    </Window>
  )
}

/** The fields of a Form trigger. A large change must be confirmed with a checkbox, which a double click cannot pass. */
export function ValuesForm({ fields, current, unsent = [], customFields, submitLabel, onConfirm }: FormProps) {
  const [texts, setTexts] = useState(() => new Map(unsent.map(({ name, value }) => [name, value])))
  const [isSubmitted, setSubmitted] = useState(false)
  const values = fields.map(({ name, type }) => withStandardSpelling({ name, type, value: texts.get(name)?.trim() ?? '' }))
  const [isConfirmed, setConfirmed] = useState(false)
  const large = values.filter((typed) => describeChange(typed, current)?.isLarge)
  const asksAgain = isSubmitted && large.length > 0

  function submit(event: FormEvent) {
    event.preventDefault()
    setSubmitted(true)
    const isValid = values.every((typed) => errorOf(typed, customFields?.get(typed.name)) === undefined)
    if (isValid && (large.length === 0 || isConfirmed)) onConfirm(values)
  }

  return (
    <form onSubmit={submit} className="flex flex-col gap-2">
      {values.map((typed, at) => {
        const { name, type } = typed
        const isRewritten = typed.value !== (texts.get(name)?.trim() ?? '')
        const help = [isRewritten && deployTexts.signedAs(typed.value), describeChange(typed, current)?.text].filter(Boolean).join(' ')
        const set = (text: string) => {
          setTexts(new Map(texts).set(name, text))
          setConfirmed(false)
        }
        const custom = customFields?.get(name)
        const error = isSubmitted ? errorOf(typed, custom) : undefined
        if (custom) return <Fragment key={name}>{custom.render({ text: texts.get(name) ?? '', error, onChange: set })}</Fragment>
        return (
          <Field key={name} label={name} help={help || undefined} error={error}>
            {type === 'bool' ? (
              <Select value={texts.get(name)} options={BOOLEANS} onValueChange={set} />
            ) : (
              <TextInput
                autoFocus={at === 0}
                mono={type !== 'text'}
                unit={unitOfField(typed)}
                placeholder={type === 'time' ? 'YYYY-MM-DD' : undefined}
                value={texts.get(name) ?? ''}
                onChange={(event) => set(event.target.value)}
              />
            )}
          </Field>
        )
      })}
      {asksAgain && (
        <div role="alert" className="wrap-anywhere rounded-3 bg-warn-soft px-3 py-2 text-sm">
          <p>{deployTexts.largeChange}</p>
          <Checkbox
            label={deployTexts.confirmValues(large.map(({ name, value }) => `${name} is ${value}`))}
            checked={isConfirmed}
            onCheckedChange={setConfirmed}
          />
        </div>
      )}
      <Button
        type="submit"
        disabledReason={asksAgain && !isConfirmed ? deployTexts.largeChange : undefined}
        variant="primary"
        className="self-end"
      >
        {submitLabel}
      </Button>
    </form>
  )
}

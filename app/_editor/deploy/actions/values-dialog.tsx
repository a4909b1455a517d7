'use client'
import { type FormEvent, useState } from 'react'
import type { Deployment } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { Window } from '@/app/_ui/overlays/window'
import { Fault } from '@/bricks/kit/fault'
import { type FormField, type TypedValue, unitOfField } from '@/bricks/kit/types/form-field'
import { readTypedValue } from '@/bricks/kit/types/typed-value'
import { proposalTexts } from '../approvers/proposal-texts'
import { deployTexts } from '../texts'

interface Props {
  fields: readonly FormField[]
  /** The values of an attempt that failed or was cancelled. */
  unsent: readonly TypedValue[] | undefined
  approvers: Deployment['approvers']
  onClose: () => void
  onConfirm: (values: TypedValue[]) => void
}

const BOOLEANS = ['true', 'false'].map((value) => ({ value, label: value }))

function errorOf(typed: TypedValue): string | undefined {
  try {
    readTypedValue(typed)
    return undefined
  } catch (error) {
    return Fault.from(error).remedy
  }
}

/** Asks for the values of a Form trigger. */
export function ValuesDialog({ fields, unsent = [], approvers, onClose, onConfirm }: Props) {
  const [texts, setTexts] = useState(() => new Map(unsent.map(({ name, value }) => [name, value])))
  const [isSubmitted, setSubmitted] = useState(false)
  const values = fields.map(({ name, type }) => ({ name, type, value: texts.get(name)?.trim() ?? '' }))

  function submit(event: FormEvent) {
    event.preventDefault()
    setSubmitted(true)
    if (!values.some(errorOf)) onConfirm(values)
  }

  return (
    <Window title={deployTexts.valuesTitle} text={approvers ? proposalTexts.note(approvers) : undefined} onClose={onClose}>
      <form onSubmit={submit} className="flex flex-col gap-2">
        {values.map((typed, at) => {
          const { name, type } = typed
          const set = (text: string) => setTexts(new Map(texts).set(name, text))
          return (
            <Field key={name} label={name} error={isSubmitted ? errorOf(typed) : undefined}>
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
        <Button type="submit" variant="primary" className="self-end">
          {approvers ? proposalTexts.propose : deployTexts.signAndRun}
        </Button>
      </form>
    </Window>
  )
}

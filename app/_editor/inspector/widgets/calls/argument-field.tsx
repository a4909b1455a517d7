'use client'
import { useState } from 'react'
import { Combo } from '@/app/_ui/controls/combo'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { type ArgumentSource, readSource } from '@/bricks/kit/safe/argument-source'
import { callTexts as texts } from './texts'

type From = ArgumentSource['from']

interface ArgumentFieldProps {
  label: string
  /** The parameter’s name, by which an argument that is left out is taken. */
  name: string
  hint?: string | undefined
  placeholder?: string | undefined
  value: string | undefined
  /** The fields of the list’s items, as far as a dry run has shown them. Undefined if the brick takes no list. */
  itemFields: readonly string[] | undefined
  error: string | undefined
  warning: string | undefined
  onChange: (value: string) => void
}

const textOf = (source: ArgumentSource): string =>
  source.from === 'fixed' ? source.text : source.from === 'input' ? source.port : source.field || 'item'

function writeSource(from: From, text: string): string {
  if (from === 'fixed') return text
  const name = text.replace(/[{}]/g, '').trim()
  return from === 'input' || /^item(?:\.|$)/.test(name) ? `{{${name}}}` : `{{item.${name}}}`
}

/** One argument of a call: a fixed value, an input of the brick, or a field of the list’s item. */
export function ArgumentField({ label, name, hint, placeholder, value, itemFields, error, warning, onChange }: ArgumentFieldProps) {
  const source = readSource(value, name, itemFields !== undefined)
  // A name that is being typed, such as an empty one, is shown as typed until the setting changes in another way.
  const [draft, setDraft] = useState<{ text: string; value: string }>()
  const { from } = source
  const choices: From[] = itemFields || from === 'item' ? ['item', 'fixed', 'input'] : ['fixed', 'input']
  function type(text: string) {
    // An address is never a name, so pasting one makes the value fixed.
    const next = writeSource(/^0x[0-9a-f]{40}$/i.test(text.trim()) ? 'fixed' : from, text)
    setDraft({ text, value: next })
    onChange(next)
  }
  return (
    <Field label={label} hint={hint && <span className="figures">{hint}</span>} error={error} warning={warning} reserveError={false} group>
      <div className="grid grid-cols-[6.25rem_minmax(0,1fr)] gap-1.5">
        <Select
          label={texts.sourceOf(label)}
          value={from}
          onValueChange={(next) => onChange(writeSource(next, next === 'fixed' ? '' : name))}
          options={choices.map((choice) => ({ value: choice, label: texts.sources[choice] }))}
        />
        <Combo
          mono
          id={undefined}
          aria-label={label}
          value={draft && draft.value === value ? draft.text : textOf(source)}
          placeholder={from === 'fixed' ? placeholder : from === 'input' ? texts.inputName : undefined}
          options={from === 'item' ? (itemFields ?? []).map((field) => ({ value: field })) : []}
          onChange={type}
        />
      </div>
    </Field>
  )
}

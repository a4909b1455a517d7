'use client'
import * as z from 'zod'
import { ConcealedInput } from '@/app/_ui/controls/concealed-input'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextArea, TextInput } from '@/app/_ui/controls/text-input'
import { namesSecret } from '@/bricks/kit'
import { certificateSettings, hmacSettings, oauthSettings, redirectSettings } from '@/bricks/kit/access/settings'
import { sourceTexts } from '../texts'
import type { FieldName } from './request-fields'
import type { SourceRequestState } from './use-source-request'

const texts = sourceTexts.request
const SETTINGS = { ...oauthSettings, ...hmacSettings, ...certificateSettings, ...redirectSettings }

interface SecretFieldProps {
  state: SourceRequestState
  name: FieldName
  label: string
  help?: string | undefined
  optional?: boolean
}

/** A field for a pasted key or a reference to a secret. */
export function SecretField({ state: { fields, errors, change }, name, label, help, optional = false }: SecretFieldProps) {
  const value = fields[name] ?? ''
  return (
    <Field label={label} help={help} optional={optional} error={errors?.[name]} reserveError={false}>
      <ConcealedInput
        mono
        placeholder={name === 'authValue' ? texts.keyPlaceholder : texts.pemPlaceholder}
        revealed={namesSecret(value)}
        value={value}
        onFocus={(event) => event.target.select()}
        onChange={(event) => change({ [name]: event.target.value })}
      />
    </Field>
  )
}

/** The fields of some access settings, with the titles and choices that they have in the inspector. */
export function AccessFields({ state, names }: { state: SourceRequestState; names: readonly (keyof typeof SETTINGS)[] }) {
  return names.map((name) => {
    const { title = name, description, placeholder = '', widget, names: labels } = SETTINGS[name].meta() ?? {}
    if (widget === 'secret') return <SecretField key={name} state={state} name={name} label={title} help={description} />
    const schema = SETTINGS[name].unwrap()
    const choices: readonly string[] = schema instanceof z.ZodEnum ? schema.options : []
    const value = state.fields[name] ?? choices[0] ?? ''
    const change = (text: string) => state.change({ [name]: text })
    return (
      <Field key={name} label={title} help={description} error={state.errors?.[name]} reserveError={false}>
        {choices.length > 0 ? (
          <Select value={value} options={choices.map((one) => ({ value: one, label: labels?.[one] ?? one }))} onValueChange={change} />
        ) : name === 'tokenFields' || name === 'hmacHeaders' ? (
          <TextArea mono rows={3} placeholder={texts.examples[name]} value={value} onChange={(event) => change(event.target.value)} />
        ) : (
          <TextInput mono placeholder={String(placeholder)} value={value} onChange={(event) => change(event.target.value)} />
        )}
      </Field>
    )
  })
}

'use client'
import { Combo } from '@/app/_ui/controls/combo'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { explainInvalidAccount, parseAccount } from '@/bricks/kit/chains/accounts'
import { encodeSs58 } from '@/bricks/kit/chains/ss58'
import type { Field as EntryField } from '@/bricks/kit/substrate/fields'
import { argumentText } from '@/bricks/kit/substrate/settings'
import type { SubstrateFacts } from '../../../show/substrate-facts'
import { substrateTexts } from '../../../texts/substrate'
import { useFormEnvironment } from '../../form-environment'
import { WidgetFrame } from '../frame'
import type { WidgetProps } from '../widget'
import { textFieldsOf, useEntrySettings } from './entry-settings'
import { RemoveUnused } from './unused'
import { useSubstrateChain } from './use-substrate-chain'

const texts = substrateTexts.arguments

/** Shows a field for each argument of the chosen entry, or for each field that an event can be filtered by. */
export function ArgumentsWidget(props: WidgetProps) {
  const { field: setting, onChange } = props
  const settings = useEntrySettings(props)
  const { entry } = settings
  const { facts } = useSubstrateChain(settings.chain)
  const errors = useFormEnvironment().diagnostics.filter(
    ({ severity, path }) => severity === 'error' && path?.split('.')[0] === setting.name,
  )
  const fields = entry ? textFieldsOf(entry, settings.amounts) : []
  // An error without the field’s path is a `bad_argument` message, which quotes the field’s name.
  const errorOf = ({ name }: EntryField) =>
    errors.find(({ path, message }) => path === `${setting.name}.${name}` || /“(\w+)/.exec(message)?.[1] === name)?.message
  return (
    <WidgetFrame
      group
      props={{ ...props, value: undefined, error: fields.some(errorOf) ? undefined : props.error }}
      help={!entry ? texts.chooseEntry : fields.length === 0 ? texts.none : undefined}
    >
      {fields.map((field) => (
        <Argument
          key={field.name}
          field={field}
          text={argumentText(settings, field) ?? ''}
          error={errorOf(field)}
          facts={facts}
          whenEmpty={entry?.kind === 'event' ? texts.any : texts.input}
          onChange={(text) => onChange(text === '' ? undefined : text, [field.name])}
        />
      ))}
      <RemoveUnused rows={settings.arguments} known={fields.map(({ name }) => name)} onChange={onChange} />
    </WidgetFrame>
  )
}

interface ArgumentProps {
  field: EntryField
  text: string
  error: string | undefined
  facts: SubstrateFacts | undefined
  whenEmpty: string
  onChange: (text: string) => void
}

function Argument({ field, text, error, facts, whenEmpty, onChange }: ArgumentProps) {
  const wire = field.wire.kind === 'optional' ? field.wire.of : field.wire
  const isAccount = wire.kind === 'address' && wire.chain === 'substrate'
  const account = isAccount ? parseAccount(text) : undefined
  const address = account && facts && encodeSs58(account, facts.ss58Prefix)
  const choices = wire.kind === 'bool' ? ['true', 'false'] : field.variants
  const placeholder = isAccount ? `${texts.account}; ${whenEmpty}` : whenEmpty
  return (
    <Field
      className="mb-1.5 border-line border-l-2 pl-2"
      label={field.title}
      reserveError={false}
      hint={
        <span className="figures block max-w-40 truncate" title={field.type}>
          {field.type}
        </span>
      }
      error={error !== undefined && isAccount && !account && !/[,=]/.test(text) ? `This ${explainInvalidAccount(text)}.` : error}
      help={address && address !== text.trim() ? <span className="break-all">{texts.onChain(facts.name, address)}</span> : helpOf(field)}
    >
      {choices.length > 0 ? (
        <Combo
          mono
          aria-label={field.title}
          value={text}
          placeholder={placeholder}
          options={choices.map((value) => ({ value }))}
          onChange={onChange}
        />
      ) : (
        <TextInput mono value={text} placeholder={placeholder} onChange={(event) => onChange(event.target.value)} />
      )}
    </Field>
  )
}

/** Says how a value of a field’s type is written, where that is not obvious. */
function helpOf({ wire: outer, variants: [variant] }: EntryField): string | undefined {
  const wire = outer.kind === 'optional' ? outer.of : outer
  const hints = [
    wire.kind === 'bytes' && texts.bytes,
    wire.kind === 'decimal' && wire.unit !== undefined && texts.inUnit(wire.unit),
    ['json', 'list', 'record'].includes(wire.kind) && (variant === undefined ? texts.json : texts.variant(variant)),
    outer.kind === 'optional' && texts.optional,
  ]
  return hints.filter(Boolean).join(' ') || undefined
}

import { channelWarning } from '@/app/_format/plain-http'
import { ConcealedInput } from '@/app/_ui/controls/concealed-input'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { type AlertChannelForm, type Channel, FIELDS } from './alert-channel-form'
import { alertChannelTexts as texts } from './alert-channel-texts'

const CHANNELS = (['email', 'slack', 'discord', 'telegram', 'webhook'] as const).map((value) => ({ value, label: texts.channels[value] }))
const SECURITIES = (['starttls', 'tls', 'none'] as const).map((value) => ({ value, label: texts.securities[value] }))

interface AlertChannelFieldsProps {
  form: AlertChannelForm
  /** The field to mark as missing. */
  missing: keyof AlertChannelForm | undefined
  onChange: (part: Partial<AlertChannelForm>) => void
}

/** The kind of an alert channel, and the fields of that kind. */
export function AlertChannelFields({ form, missing, onChange }: AlertChannelFieldsProps) {
  return (
    <>
      <Field label={texts.channel} reserveError={false}>
        <Select<Channel> value={form.channel} options={CHANNELS} onValueChange={(channel) => onChange({ channel })} />
      </Field>
      {FIELDS[form.channel].map((name) => {
        const Input = name === 'password' || name === 'token' ? ConcealedInput : TextInput
        return (
          <Field
            key={name}
            label={texts.fields[name]}
            error={missing === name ? texts.missing : undefined}
            warning={name === 'url' ? channelWarning(form) : undefined}
          >
            <Input
              mono
              maxLength={2_000}
              placeholder={texts.examples[name]}
              value={form[name]}
              onChange={(event) => onChange({ [name]: event.target.value })}
            />
          </Field>
        )
      })}
      {form.channel === 'email' && (
        <Field label={texts.security} warning={channelWarning(form)} reserveError={false}>
          <Select value={form.security} options={SECURITIES} onValueChange={(security) => onChange({ security })} />
        </Field>
      )}
    </>
  )
}

import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { deployTexts as texts } from '../texts'

/** Asks for the name of an untitled workflow. */
export function NameSection({ name, onChange }: { name: string; onChange: (name: string) => void }) {
  return (
    <div className="border-line border-t px-4 py-4 first:border-t-0 md:px-6">
      <Field label={texts.name} hint={texts.nameHint} reserveError={false}>
        <TextInput maxLength={120} placeholder={texts.nameExample} value={name} onChange={(event) => onChange(event.target.value)} />
      </Field>
    </div>
  )
}

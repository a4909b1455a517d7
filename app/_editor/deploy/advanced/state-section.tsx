import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import type { DeployForm } from '../deploy-form'
import { operatorTexts } from '../operator-texts'
import type { PolicyProps } from '../sections/policy-sections'

const texts = operatorTexts.state

/** Lets an upgrade roll the workflow’s state back once, for example after a restore. */
export function StateSection({ form, change, quote }: PolicyProps) {
  const newest = quote?.stateVersion ?? 0
  const options: { value: DeployForm['state']; label: string }[] = [
    { value: 'keep', label: texts.keep },
    ...(newest > 0 ? [{ value: 'newest' as const, label: texts.newest(newest) }] : []),
    { value: 'empty', label: texts.empty },
  ]
  return (
    <SheetSection title={texts.title} hint={texts.hint}>
      <Field label={texts.label} help={texts.when}>
        <Select label={texts.label} value={form.state} options={options} onValueChange={(state) => change({ state })} />
      </Field>
    </SheetSection>
  )
}

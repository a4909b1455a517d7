import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextArea } from '@/app/_ui/controls/text-input'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { APPROVER_LIMITS } from '@/engine/core'
import { approversOfForm, type FormContext } from '../deploy-form'
import type { PolicyProps } from '../sections/policy-sections'
import { ConfirmationList } from './confirmation-list'
import { thresholdOf, typedAddresses } from './read-approvers'
import { approverTexts as texts } from './texts'

/** The accounts that must approve the owner’s actions, and how many of them. */
export function ApproversSection({ form, change, context }: PolicyProps & { context: FormContext }) {
  const read = approversOfForm(form, context)
  const errorOf = (field: string) => (!read.ok && read.field === field ? read.missing : undefined)
  const count = Math.min(typedAddresses(form).length, APPROVER_LIMITS.keys)
  const threshold = thresholdOf(form)
  const choices = new Set([...Array.from({ length: count }, (_, at) => at + 1), threshold])
  return (
    <SheetSection title={texts.title} hint={texts.hint}>
      <div className="flex flex-col gap-3">
        <Field label={texts.addresses} optional help={texts.help} error={errorOf('approvers')}>
          <TextArea
            mono
            className="field-sizing-content min-h-14"
            rows={Math.max(2, count + 1)}
            placeholder={texts.placeholder}
            value={form.approvers}
            onChange={(event) => change({ approvers: event.target.value })}
          />
        </Field>
        <ConfirmationList addresses={typedAddresses(form)} read={read} running={context.running?.approvers} />
        {count > 0 && (
          <Field label={texts.threshold} warning={threshold === count ? texts.allNeeded : undefined} error={errorOf('threshold')}>
            <div className="w-32">
              <Select
                label={texts.threshold}
                value={String(threshold)}
                options={[...choices].map((choice) => ({ value: String(choice), label: texts.outOf(choice, count) }))}
                onValueChange={(choice) => change({ threshold: Number(choice) })}
              />
            </div>
          </Field>
        )}
      </div>
    </SheetSection>
  )
}

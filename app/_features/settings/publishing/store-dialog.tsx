'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { FormDialog } from '@/app/_client/form-dialog'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { useWallet, type WalletAccount } from '@/app/_features/wallet'
import { asOwner } from '@/app/_features/wallet/as-owner'
import { uploadWarning } from '@/app/_format/plain-http'
import type { PublishingStore } from '@/app/_schemas'
import { ConcealedInput } from '@/app/_ui/controls/concealed-input'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { TextInput } from '@/app/_ui/controls/text-input'
import { kindOf, requestOf, STORE_FIELDS, type StoreKind, type StoreValues } from './store-form'
import { publishingTexts } from './texts'

const texts = publishingTexts.store
const KINDS = (['pinata', 'kubo', 's3', 'filecoin', 'arweave'] as const).map((value) => ({ value, label: publishingTexts.stores[value] }))

/** Sets the store to which the owner publishes, replacing `current` as a whole. */
export function StoreDialog({ current, onClose }: { current: PublishingStore | null; onClose: () => void }) {
  const { account } = useWallet()
  const [kind, setKind] = useState<StoreKind>(current ? kindOf(current) : 'pinata')
  const [values, setValues] = useState<StoreValues>({ gateway: current?.gateway ?? '' })
  const [isSubmitted, setSubmitted] = useState(false)
  const missing = STORE_FIELDS[kind].filter(({ name, isOptional }) => !isOptional && !values[name]?.trim())
  const save = useMutation(async (owner: WalletAccount) => {
    await asOwner(owner, () => callApi(routes.putPublishingStore, { body: requestOf(kind, values) }))
    await refreshQueries('publishing')
    onClose()
  })

  function choose(next: StoreKind) {
    // An IPFS gateway does not serve Arweave, nor the other way round.
    if ((next === 'arweave') !== (kind === 'arweave')) setValues({ ...values, gateway: '' })
    setKind(next)
    setSubmitted(false)
    save.reset()
  }

  function submit() {
    setSubmitted(true)
    if (missing.length === 0 && account) save.run(account)
  }

  return (
    <FormDialog
      title={texts.dialog}
      text={texts.text}
      mutation={save}
      failed={texts.notSaved}
      submit={{ label: texts.save, disabledReason: account ? undefined : texts.noAccount }}
      onSubmit={submit}
      onClose={onClose}
    >
      <Field label={texts.service} reserveError={false}>
        <Select<StoreKind> value={kind} options={KINDS} onValueChange={choose} />
      </Field>
      {STORE_FIELDS[kind].map((field) => {
        const { name, label, placeholder, help, isKey, isOptional = false } = field
        const Input = isKey ? ConcealedInput : TextInput
        const error = isSubmitted && missing.includes(field) ? texts.missing : undefined
        return (
          <Field
            key={name}
            label={label}
            help={help}
            optional={isOptional}
            error={error}
            warning={uploadWarning(name, values[name])}
            reserveError={false}
          >
            <Input
              mono
              placeholder={placeholder}
              value={values[name] ?? ''}
              onChange={(event) => setValues({ ...values, [name]: event.target.value })}
            />
          </Field>
        )
      })}
    </FormDialog>
  )
}

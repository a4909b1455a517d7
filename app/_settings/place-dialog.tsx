'use client'
import { useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '../_client/api'
import { refreshQueries } from '../_client/use-query'
import { Button } from '../_ui/button'
import { ConcealedInput } from '../_ui/concealed-input'
import { ErrorState } from '../_ui/error-state'
import { Field } from '../_ui/field'
import { Select } from '../_ui/select'
import { TextInput } from '../_ui/text-input'
import { uiTexts } from '../_ui/texts'
import { toast } from '../_ui/toast'
import { Window } from '../_ui/window'
import { useWallet } from '../_wallet'
import { asOwner } from './as-owner'
import { type Channel, emptyPlace, FIELDS, missingIn, type PlaceForm, settingsOf } from './place-form'
import { placeTexts as texts } from './place-texts'

const CHANNELS = (['email', 'slack', 'discord', 'telegram', 'webhook'] as const).map((value) => ({ value, label: texts.channels[value] }))
const SECURITIES = (['starttls', 'tls', 'none'] as const).map((value) => ({ value, label: texts.securities[value] }))

/** Names where the owner is told of trouble: with one deployment, or with all that have no place of their own. */
export function PlaceDialog({ of, onClose }: { of: 'all' | `0x${string}`; onClose: () => void }) {
  const { account } = useWallet()
  const [form, setForm] = useState<PlaceForm>(emptyPlace)
  const [tried, setTried] = useState(false)
  const [busy, setBusy] = useState(false)
  const [problem, setProblem] = useState<Problem>()
  const missing = missingIn(form)
  const change = (part: Partial<PlaceForm>) => setForm((before) => ({ ...before, ...part }))

  async function save() {
    setTried(true)
    if (missing !== undefined || busy || !account) return
    setBusy(true)
    setProblem(undefined)
    try {
      await asOwner(account, () => callApi(routes.putNoticePlace, { params: { of }, body: settingsOf(form) }))
      toast.ok(texts.saved)
      void refreshQueries('notices')
      onClose()
    } catch (error) {
      setProblem(toProblem(error))
      setBusy(false)
    }
  }

  return (
    <Window title={of === 'all' ? texts.forAll : texts.forOne} text={texts.text} onClose={onClose}>
      <form
        noValidate
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault()
          void save()
        }}
      >
        <Field label={texts.channel} reserveError={false}>
          <Select<Channel> value={form.channel} options={CHANNELS} onValueChange={(channel) => change({ channel })} />
        </Field>
        {FIELDS[form.channel].map((name) => {
          const Input = name === 'password' || name === 'token' ? ConcealedInput : TextInput
          return (
            <Field key={name} label={texts.fields[name]} error={tried && missing === name ? texts.missing : undefined}>
              <Input
                mono
                maxLength={2_000}
                placeholder={texts.examples[name]}
                value={form[name]}
                onChange={(event) => change({ [name]: event.target.value })}
              />
            </Field>
          )
        })}
        {form.channel === 'email' && (
          <Field label={texts.security} reserveError={false}>
            <Select value={form.security} options={SECURITIES} onValueChange={(security) => change({ security })} />
          </Field>
        )}
        {problem && <ErrorState title={texts.saveFailed} what={problem.detail} remedy={problem.remedy} code={problem.code} />}
        <div className="flex justify-end gap-2">
          <Button variant="ghost" onClick={onClose}>
            {uiTexts.cancel}
          </Button>
          <Button type="submit" variant="primary" busy={busy} disabledReason={account ? undefined : texts.noAccount}>
            {texts.save}
          </Button>
        </div>
      </form>
    </Window>
  )
}

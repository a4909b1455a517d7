'use client'
import { type ClipboardEvent, useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '../_client/api'
import { refreshQueries } from '../_client/use-query'
import type { SecretInfo } from '../_schemas'
import { Button } from '../_ui/button'
import { ConcealedInput, notALogin } from '../_ui/concealed-input'
import { ErrorState } from '../_ui/error-state'
import { Field } from '../_ui/field'
import { TextInput } from '../_ui/text-input'
import { TextLink } from '../_ui/text-link'
import { uiTexts } from '../_ui/texts'
import { toast } from '../_ui/toast'
import { Window } from '../_ui/window'
import { readForm, type SecretForm } from './read-form'
import { holdsKey } from './stray-key'
import { settingsTexts as texts } from './texts'

/** Adds a secret, or gives one a new value and hosts. What is typed leaves this dialog only to be sealed; `onSaved` is told the name. */
export function SecretDialog({
  secret,
  given = {},
  text,
  onSaved,
  onClose,
}: {
  secret: SecretInfo | undefined
  /** What is known of a new one, such as where it will most likely go. */
  given?: Partial<SecretForm>
  text?: string
  onSaved?: (name: string) => void
  onClose: () => void
}) {
  const [form, setForm] = useState<SecretForm>({ name: secret?.name ?? '', hosts: secret?.hosts.join(', ') ?? '', value: '', ...given })
  const [tried, setTried] = useState(false)
  const [taken, setTaken] = useState<string>()
  const [busy, setBusy] = useState(false)
  const [problem, setProblem] = useState<Problem>()
  const [refused, setRefused] = useState<Partial<SecretForm>>({})
  const read = readForm(form, !secret)
  const errors = { ...(tried && !read.ok ? read.errors : {}), ...refused }

  function change(part: Partial<SecretForm>) {
    setRefused({})
    setForm((before) => ({ ...before, ...part }))
  }

  /** A field that shows what it holds takes no key, not even for a moment. */
  const open = (field: 'name' | 'hosts') => ({
    ...notALogin,
    onPaste(event: ClipboardEvent) {
      if (!holdsKey(field, event.clipboardData.getData('text'), form.value)) return
      event.preventDefault()
      setRefused({ [field]: texts.notPasted })
    },
  })

  async function save() {
    setTried(true)
    if (!read.ok || busy) return
    setBusy(true)
    setProblem(undefined)
    try {
      if (!secret && (await isTaken(read.name))) {
        setTaken(read.name)
        setBusy(false)
        return
      }
      await callApi(routes.putSecret, { params: { name: read.name }, body: read.body })
      toast.ok(texts.saved(read.name))
      void refreshQueries('secrets')
      onSaved?.(read.name)
      onClose()
    } catch (error) {
      setProblem(toProblem(error))
      setBusy(false)
    }
  }

  return (
    <Window
      title={secret ? texts.replaceTitle(secret.name) : texts.addTitle}
      text={text ?? (secret ? texts.replaceText : texts.addText)}
      onClose={onClose}
    >
      <form
        noValidate
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault()
          void save()
        }}
      >
        {!secret && (
          <Field label={texts.name} help={texts.nameHelp} error={errors.name ?? (taken === form.name ? texts.taken(taken) : undefined)}>
            <TextInput
              mono
              autoFocus
              {...open('name')}
              maxLength={64}
              placeholder="API_KEY"
              value={form.name}
              onChange={(event) => change({ name: event.target.value.toUpperCase().replace(/[\s-]/g, '_') })}
            />
          </Field>
        )}
        <Field label={texts.value} help={texts.valueHelp} error={errors.value}>
          <ConcealedInput
            mono
            autoFocus={secret !== undefined}
            maxLength={4096}
            value={form.value}
            onChange={(event) => change({ value: event.target.value })}
          />
        </Field>
        <Field label={texts.hosts} help={texts.hostsHelp} error={errors.hosts}>
          <TextInput
            mono
            {...open('hosts')}
            placeholder="api.example.com"
            value={form.hosts}
            onChange={(event) => change({ hosts: event.target.value })}
          />
        </Field>
        {problem && (
          <ErrorState
            title={texts.saveFailed}
            what={problem.detail}
            remedy={problem.remedy}
            code={problem.code}
            action={
              problem.code === 'owner_session_missing' && (
                <TextLink href="/settings" target="_blank">
                  {texts.toSignIn}
                </TextLink>
              )
            }
          />
        )}
        <div className="flex justify-end gap-2">
          <Button variant="ghost" onClick={onClose}>
            {uiTexts.cancel}
          </Button>
          <Button type="submit" variant="primary" busy={busy}>
            {texts.save}
          </Button>
        </div>
      </form>
    </Window>
  )
}

/** Saving under a name that is taken would replace a value that other workflows send. */
async function isTaken(name: string): Promise<boolean> {
  const { secrets } = await callApi(routes.listSecrets, {})
  return secrets.some((known) => known.name === name)
}

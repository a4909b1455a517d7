'use client'
import { useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '../_client/api'
import { refreshQueries } from '../_client/use-query'
import { Button } from '../_ui/button'
import { ConcealedInput } from '../_ui/concealed-input'
import { ErrorState } from '../_ui/error-state'
import { Field } from '../_ui/field'
import { TextInput } from '../_ui/text-input'
import { uiTexts } from '../_ui/texts'
import { toast } from '../_ui/toast'
import { Window } from '../_ui/window'
import { modelTexts as texts } from './model-texts'

/** Takes a model’s address, name and key. */
export function ModelDialog({ before, onClose }: { before: { url: string; model: string; hasKey: boolean } | null; onClose: () => void }) {
  const [url, setUrl] = useState(before?.url ?? '')
  const [model, setModel] = useState(before?.model ?? '')
  const [key, setKey] = useState('')
  const [busy, setBusy] = useState(false)
  const [problem, setProblem] = useState<Problem>()

  async function save() {
    setBusy(true)
    setProblem(undefined)
    try {
      await callApi(routes.saveModel, { body: { url: url.trim(), model, ...(key ? { key } : {}) } })
      toast.ok(texts.saved)
      void refreshQueries('model')
      onClose()
    } catch (error) {
      setProblem(toProblem(error))
      setBusy(false)
    }
  }

  return (
    <Window title={texts.title} text={texts.text} onClose={onClose}>
      <form
        noValidate
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault()
          if (!busy) void save()
        }}
      >
        <Field label={texts.url} reserveError={false}>
          <TextInput mono placeholder={texts.urlExample} value={url} onChange={(event) => setUrl(event.target.value)} />
        </Field>
        <Field label={texts.model} reserveError={false}>
          <TextInput mono value={model} onChange={(event) => setModel(event.target.value)} />
        </Field>
        <Field label={texts.key} help={before?.hasKey ? texts.keyKept : texts.keyHelp} reserveError={false}>
          <ConcealedInput mono value={key} onChange={(event) => setKey(event.target.value)} />
        </Field>
        {problem && (
          <ErrorState
            title={texts.saveFailed}
            what={problem.detail}
            remedy={problem.code === 'bad_request' ? texts.mend : problem.remedy}
            code={problem.code}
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

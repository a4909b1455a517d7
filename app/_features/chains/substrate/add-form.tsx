'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { DialogForm } from '@/app/_client/form-dialog'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import type { SubstrateSurvey } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { TextArea, TextInput } from '@/app/_ui/controls/text-input'
import { KeyValue } from '@/app/_ui/display/key-value'
import { toast } from '@/app/_ui/overlays/toast'
import { PresetPicker } from '../preset-picker'
import { readRpcUrls } from '../read-settings'
import { settingTexts } from '../setting-texts'
import { type ProbeResult, surveyAll } from '../survey-all'
import { substrateFacts } from './facts'
import { LocalSubstrateCard } from './local-card'
import { substrateTexts } from './texts'
import { WritesField } from './writes-field'

const texts = { ...settingTexts.add, ...substrateTexts.add }

/** Adds a Substrate chain from a preset or from RPC URLs, or starts the local one. */
export function AddSubstrateForm({ onAdded, onClose }: { onAdded: (id: string) => void; onClose: () => void }) {
  const presets = useQuery(routes.listChainPresets, {})
  const chains = useQuery(routes.listChains, {})
  const [urls, setUrls] = useState('')
  const [urlError, setUrlError] = useState<string>()
  const [found, setFound] = useState<ProbeResult<SubstrateSurvey>>()
  const [name, setName] = useState('')
  const [isWritable, setWritable] = useState(false)
  const parsedUrls = readRpcUrls(urls, { allowsWebSocket: true })
  const mutation = useMutation((step: () => Promise<void>) => step())

  function changeUrls(text: string) {
    setUrls(text)
    setUrlError(undefined)
  }

  function finish(id: string) {
    onAdded(id)
    onClose()
  }

  const look = (rpcUrls: readonly string[], presetName?: string) =>
    mutation.run(async () => {
      const next = await surveyAll(rpcUrls, (rpcUrl) => callApi(routes.surveySubstrateChain, { body: { rpcUrl } }))
      setFound(next)
      setName(presetName ?? next.survey.name)
      setWritable(false)
    })

  const add = (rpcUrls: string[]) =>
    mutation.run(async () => {
      const { id } = await callApi(routes.addSubstrateChain, { body: { name: name.trim(), rpcUrls, isWritable } })
      await refreshQueries('chain')
      toast.ok(texts.added(name.trim()))
      finish(id)
    })

  function disabledReason() {
    if (!found) return parsedUrls.urls.length === 0 ? texts.none : undefined
    if (found.survey.isAdded) return texts.known
    return name.trim() === '' ? texts.name : undefined
  }

  return (
    <DialogForm
      spacing="loose"
      mutation={mutation}
      failed={texts.failed}
      submit={{ label: found ? texts.add : texts.look, disabledReason: disabledReason() }}
      secondary={
        found ? (
          <Button variant="ghost" onClick={() => setFound(undefined)}>
            {texts.other}
          </Button>
        ) : null
      }
      onSubmit={() => {
        if (disabledReason() !== undefined) return
        if (found) return add(found.rpcUrls)
        setUrlError(parsedUrls.error)
        if (parsedUrls.error === undefined) look(parsedUrls.urls)
        else mutation.reset()
      }}
      onClose={onClose}
    >
      {found ? (
        <>
          <section aria-label={texts.found}>
            <KeyValue
              facts={[
                ...substrateFacts(found.survey),
                {
                  id: 'state',
                  name: settingTexts.keptState.title,
                  value: settingTexts.keptState.of(found.survey.keptState, found.survey.blockTimeMs),
                },
              ]}
            />
          </section>
          {found.survey.isAdded && <p className="text-warn text-xs">{texts.known}.</p>}
          {found.silent.length > 0 && <p className="text-warn text-xs">{texts.silent(found.silent.join(', '))}</p>}
          <Field label={texts.name} reserveError={false}>
            <TextInput value={name} maxLength={60} onChange={(event) => setName(event.target.value)} />
          </Field>
          <WritesField chain={found.survey} checked={isWritable} onChange={setWritable} />
        </>
      ) : (
        <>
          <PresetPicker
            presets={presets.state === 'ready' ? presets.data.substratePresets.map((one) => ({ ...one, symbol: one.token.symbol })) : []}
            disabled={mutation.busy}
            onChoose={(preset) => {
              changeUrls(preset.rpcUrls.join('\n'))
              look(preset.rpcUrls, preset.name)
            }}
          />
          {chains.state === 'ready' && chains.data.localSubstrate !== 'running' && (
            <LocalSubstrateCard state={chains.data.localSubstrate} onStarted={finish} />
          )}
          <Field label={texts.urls} hint={texts.urlsHint} help={texts.urlsHelp} error={urlError}>
            <TextArea mono rows={2} placeholder="https://… or wss://…" value={urls} onChange={(event) => changeUrls(event.target.value)} />
          </Field>
        </>
      )}
    </DialogForm>
  )
}

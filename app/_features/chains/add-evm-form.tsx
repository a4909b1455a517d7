'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { DialogForm } from '@/app/_client/form-dialog'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import type { ChainSurvey } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { TextArea, TextInput } from '@/app/_ui/controls/text-input'
import { TextLink } from '@/app/_ui/controls/text-link'
import { KeyValue } from '@/app/_ui/display/key-value'
import { formatCount, formatSpan } from '@/app/_ui/format'
import { formatGwei, weiToDecimal } from '@/app/_ui/wei'
import { PresetPicker } from './preset-picker'
import { readRpcUrls } from './read-settings'
import { settingTexts } from './setting-texts'
import { type ProbeResult, surveyAll } from './survey-all'
import { chainTexts } from './texts'

const texts = settingTexts.add
const FEATURES = ['contracts', 'secondGeneration', 'requests', 'randomness'] as const

/** Adds an EVM chain, either from a preset or from RPC URLs that the user enters. */
export function AddEvmForm({ onClose }: { onClose: () => void }) {
  const presets = useQuery(routes.listChainPresets, {})
  const [urls, setUrls] = useState('')
  const [found, setFound] = useState<ProbeResult<ChainSurvey>>()
  const [name, setName] = useState('')
  const [urlError, setUrlError] = useState<string>()
  const { urls: parsedUrls, error: parseError } = readRpcUrls(urls)

  const isUnsupported = found?.survey.features.contracts === 'unsupported'
  const addDisabledReason = isUnsupported ? texts.unsupported : name.trim() === '' ? texts.name : undefined

  const mutation = useMutation((step: () => Promise<void>) => step())

  function changeUrls(text: string) {
    setUrls(text)
    setUrlError(undefined)
  }

  const look = (rpcUrls: readonly string[], presetName?: string) =>
    mutation.run(async () => {
      const next = await surveyAll(rpcUrls, (rpcUrl) => callApi(routes.surveyChain, { body: { rpcUrl } }))
      setFound(next)
      setName(presetName ?? next.survey.name)
    })

  const add = ({ rpcUrls }: ProbeResult<ChainSurvey>) =>
    mutation.run(async () => {
      await callApi(routes.addChain, { body: { name: name.trim(), rpcUrls } })
      await refreshQueries('chain-settings')
      onClose()
    })

  return (
    <DialogForm
      spacing="loose"
      mutation={mutation}
      failed={texts.failed}
      submit={{
        label: found ? texts.add : texts.look,
        disabledReason: found ? addDisabledReason : parsedUrls.length === 0 ? texts.none : undefined,
      }}
      secondary={
        found ? (
          <Button variant="ghost" onClick={() => setFound(undefined)}>
            {texts.other}
          </Button>
        ) : null
      }
      onSubmit={() => {
        if (found) return add(found)
        setUrlError(parseError)
        if (parseError !== undefined) mutation.reset()
        else if (parsedUrls.length > 0) look(parsedUrls)
      }}
      onClose={onClose}
    >
      {found ? (
        <>
          <Facts survey={found.survey} />
          <Profile survey={found.survey} />
          {found.survey.warnings.map((warning) => (
            <p key={warning} className={`wrap-anywhere text-xs ${isUnsupported ? 'text-bad' : 'text-warn'}`}>
              {warning}
            </p>
          ))}
          {found.silent.length > 0 && <p className="text-warn text-xs">{texts.silent(found.silent.join(', '))}</p>}
          {!isUnsupported && (
            <>
              <Field label={texts.name} reserveError={false}>
                <TextInput value={name} maxLength={60} onChange={(event) => setName(event.target.value)} />
              </Field>
              <p className="text-ink-2 text-xs">{texts.next}</p>
            </>
          )}
        </>
      ) : (
        <>
          <PresetPicker
            presets={presets.state === 'ready' ? presets.data.presets : []}
            disabled={mutation.busy}
            onChoose={(preset) => {
              changeUrls(preset.rpcUrls.join('\n'))
              look(preset.rpcUrls, preset.name)
            }}
          />
          <p className="text-ink-2 text-xs">{texts.untested}</p>
          <Field label={texts.urls} hint={texts.urlsHint} help={texts.urlsHelp} error={urlError}>
            <TextArea mono rows={2} placeholder="https://…" value={urls} onChange={(event) => changeUrls(event.target.value)} />
          </Field>
        </>
      )}
    </DialogForm>
  )
}

function Facts({ survey }: { survey: ChainSurvey }) {
  const { facts } = texts
  return (
    <section aria-label={texts.found}>
      <KeyValue
        facts={[
          { id: 'id', name: facts.id, value: survey.id, mono: true },
          { id: 'time', name: facts.blockTime, value: formatSpan(survey.blockTimeMs) },
          { id: 'fees', name: facts.fees, value: facts[survey.feeKind] },
          { id: 'price', name: facts.gasPrice, value: chainTexts.one.gwei(formatGwei(survey.gasPriceWei)), mono: true },
          {
            id: 'final',
            name: facts.finality,
            value: chainTexts.facts.finalityOf(survey.finality.tag, survey.finality.confirmations),
          },
          { id: 'logs', name: facts.logs, value: survey.logRange === 0 ? facts.noLogs : facts.logsOf(formatCount(survey.logRange)) },
          { id: 'state', name: settingTexts.keptState.title, value: settingTexts.keptState.of(survey.keptState, survey.blockTimeMs) },
          ...FEATURES.map((id) => ({ id, name: texts.features[id], value: texts.support[survey.features[id]] })),
        ]}
      />
    </section>
  )
}

/** The fees in a preset’s profile, which a node cannot be asked for. */
function Profile({ survey: { profile, symbol } }: { survey: ChainSurvey }) {
  if (!profile) return null
  const { usualBaseFeeWei, peakBaseFeeWei, minTipWei, feeCapWei, minChargedShare } = profile
  const labels = texts.profile
  return (
    <section aria-label={labels.title} className="flex flex-col gap-1">
      <p className="text-warn text-xs">
        {labels.untested} <TextLink href="/docs/chain-presets#preset-profiles">{labels.sources}</TextLink>
      </p>
      <KeyValue
        dense
        facts={[
          { id: 'base', name: labels.baseFee, value: labels.baseFeeOf(formatGwei(usualBaseFeeWei), formatGwei(peakBaseFeeWei)) },
          { id: 'tip', name: labels.minTip, value: minTipWei === '1' ? labels.oneWei : chainTexts.one.gwei(formatGwei(minTipWei)) },
          {
            id: 'cap',
            name: labels.feeCap,
            value: feeCapWei === null ? labels.none : labels.feeCapOf(`${weiToDecimal(BigInt(feeCapWei))} ${symbol}`),
          },
          { id: 'unused', name: labels.unusedGas, value: minChargedShare === 0 ? labels.free : labels.charged(100 * minChargedShare) },
        ]}
      />
    </section>
  )
}

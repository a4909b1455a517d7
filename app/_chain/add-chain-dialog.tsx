'use client'
import { useState } from 'react'
import { callApi, localProblem, type Problem, ProblemError, routes, toProblem } from '../_client/api'
import { refreshQueries, useQuery } from '../_client/use-query'
import { showGwei } from '../_runs/figures'
import type { ChainPreset, ChainSurvey } from '../_schemas'
import { Button } from '../_ui/button'
import { ErrorState } from '../_ui/error-state'
import { Field } from '../_ui/field'
import { formatCount, formatSpan } from '../_ui/format'
import { KeyValue } from '../_ui/key-value'
import { Segmented } from '../_ui/segmented'
import { TextArea, TextInput } from '../_ui/text-input'
import { Window } from '../_ui/window'
import { settingTexts } from './setting-texts'
import { chainTexts } from './texts'

const texts = settingTexts.add

/** What was found at the addresses of one chain. */
interface Found {
  survey: ChainSurvey
  rpcUrls: string[]
  silent: string[]
}

/** Adds a chain: one that is known by name, or any at its RPC addresses. */
export function AddChainDialog({ onClose }: { onClose: () => void }) {
  const [urls, setUrls] = useState('')
  const [found, setFound] = useState<Found>()
  const [name, setName] = useState('')
  const [busy, setBusy] = useState(false)
  const [problem, setProblem] = useState<Problem>()
  const typed = urls.split(/\s+/).filter(Boolean)

  async function attempt(work: () => Promise<void>) {
    if (busy) return
    setBusy(true)
    setProblem(undefined)
    try {
      await work()
    } catch (error) {
      setProblem(toProblem(error))
    }
    setBusy(false)
  }

  const look = (rpcUrls: readonly string[], preset?: ChainPreset) =>
    attempt(async () => {
      const next = await surveyAll(rpcUrls)
      setFound(next)
      setName(preset?.name ?? next.survey.name)
    })

  const add = ({ rpcUrls }: Found) =>
    attempt(async () => {
      await callApi(routes.addChain, { body: { name: name.trim(), rpcUrls } })
      await refreshQueries('chain-settings')
      onClose()
    })

  return (
    <Window title={texts.title} text={found ? undefined : texts.text} onClose={onClose}>
      <form
        noValidate
        className="flex flex-col gap-4"
        onSubmit={(event) => {
          event.preventDefault()
          void (found ? add(found) : typed.length > 0 && look(typed))
        }}
      >
        {found ? (
          <>
            <Facts survey={found.survey} />
            {found.silent.length > 0 && <p className="text-warn text-xs">{texts.silent(found.silent.join(', '))}</p>}
            <Field label={texts.name} reserveError={false}>
              <TextInput value={name} maxLength={60} onChange={(event) => setName(event.target.value)} />
            </Field>
            <p className="text-ink-2 text-xs">{texts.next}</p>
          </>
        ) : (
          <>
            <Presets
              disabled={busy}
              onChoose={(preset) => {
                setUrls(preset.rpcUrls.join('\n'))
                void look(preset.rpcUrls, preset)
              }}
            />
            <Field label={texts.urls} hint={texts.urlsHint} help={texts.urlsHelp}>
              <TextArea mono rows={2} placeholder="https://…" value={urls} onChange={(event) => setUrls(event.target.value)} />
            </Field>
          </>
        )}
        {problem && <ErrorState title={texts.failed} what={problem.detail} remedy={problem.remedy} code={problem.code} />}
        <div className="flex flex-wrap justify-end gap-2">
          {found && (
            <Button variant="ghost" onClick={() => setFound(undefined)}>
              {texts.other}
            </Button>
          )}
          <Button
            type="submit"
            variant="primary"
            busy={busy}
            disabledReason={!found && typed.length === 0 ? texts.none : found && name.trim() === '' ? texts.name : undefined}
          >
            {found ? texts.add : texts.look}
          </Button>
        </div>
      </form>
    </Window>
  )
}

/** Asks all addresses at once. Those that do not answer are left out, as long as one does. */
async function surveyAll(rpcUrls: readonly string[]): Promise<Found> {
  const asked = await Promise.allSettled(rpcUrls.map((rpcUrl) => callApi(routes.surveyChain, { body: { rpcUrl } })))
  const answers = asked.flatMap((answer, index) =>
    answer.status === 'fulfilled' ? [{ survey: answer.value, url: rpcUrls[index] ?? '' }] : [],
  )
  const [first] = answers
  if (!first) throw asked.find((answer) => answer.status === 'rejected')?.reason
  if (answers.some(({ survey }) => survey.id !== first.survey.id))
    throw new ProblemError(localProblem('chain_id_mismatch', 422, texts.differ, texts.differRemedy))
  const silent = rpcUrls
    .filter((_, index) => asked[index]?.status === 'rejected')
    .map((url) => (URL.canParse(url) && new URL(url).host) || texts.noAddress)
  return { survey: first.survey, rpcUrls: answers.map(({ url }) => url), silent }
}

function Presets({ disabled, onChoose }: { disabled: boolean; onChoose: (preset: ChainPreset) => void }) {
  const query = useQuery(routes.listChainPresets, {})
  const [kind, setKind] = useState<'main' | 'tests'>('main')
  const presets = query.state === 'ready' ? query.data.presets.filter(({ isTest }) => isTest === (kind === 'tests')) : []
  return (
    <div className="flex flex-col gap-2">
      <Segmented
        label={texts.networks}
        size="sm"
        className="self-start"
        value={kind}
        onValueChange={setKind}
        options={[
          { value: 'main', label: texts.main },
          { value: 'tests', label: <span className="whitespace-nowrap">{texts.tests}</span> },
        ]}
      />
      <ul className="grid min-h-28 grid-cols-2 gap-2 sm:grid-cols-3">
        {presets.map((preset) => (
          <li key={preset.id}>
            <button
              type="button"
              disabled={disabled || preset.isAdded}
              className="flex h-full w-full flex-col items-start rounded-2 border border-line px-2.5 py-1.5 text-left transition-colors duration-hover hover:border-line-field hover:bg-hover disabled:opacity-60 pointer-coarse:min-h-11"
              onClick={() => onChoose(preset)}
            >
              <span className="font-medium text-xs leading-tight">{preset.name}</span>
              <span className="text-2xs text-ink-3">{preset.isAdded ? texts.isAdded : preset.symbol}</span>
            </button>
          </li>
        ))}
      </ul>
    </div>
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
          { id: 'price', name: facts.gasPrice, value: chainTexts.one.gwei(showGwei(survey.gasPriceWei)), mono: true },
          {
            id: 'final',
            name: facts.finality,
            value: chainTexts.facts.finalityOf(survey.finality.tag, survey.finality.confirmations),
          },
          { id: 'logs', name: facts.logs, value: survey.logRange === 0 ? facts.noLogs : facts.logsOf(formatCount(survey.logRange)) },
        ]}
      />
    </section>
  )
}

'use client'
import { useState } from 'react'
import { Window } from '@/app/_ui/overlays/window'
import type { ConfirmedSource } from '@/engine/workflow/source'
import type { Earlier } from './compare/compare-responses'
import { type ConfirmDetails, ConfirmStep } from './confirm-step'
import type { SourceRequest } from './request/fetch-response'
import { RequestForm } from './request/request-form'
import { RequestStatus } from './request/request-status'
import { useSourceRequest } from './request/use-source-request'
import { LinkButton } from './settings/controls'
import { sourceTexts as texts } from './texts'
import type { StepOptions } from './use-step'

interface Props extends StepOptions {
  title?: string | undefined
  /** The settings of HTTP fetch. With a URL, the response is loaded at once. */
  request?: SourceRequest | undefined
  /** The version of HTTP fetch that sends the request. The default is the newest. */
  fetchVersion?: number | undefined
  /** A response that a run has received, which is shown instead of a new one. Without a `request`, it is the only one. */
  response?: string | undefined
  earlier?: Earlier | undefined
  /** A URL of the demo market, for a user who has none. */
  example?: string | undefined
  /** Returns why a source cannot be used, if it cannot. The reason is shown, and prevents confirming. */
  check?: ((source: ConfirmedSource, sample: string) => string | undefined) | undefined
  /** `sample` is the response that was confirmed. After `another`, the dialog starts again from its props. */
  onConfirm: (source: ConfirmedSource, sample: string, next: 'done' | 'another', details: ConfirmDetails) => void
  /** If set, the dialog asks what the value is, and starts with this answer. */
  name?: string | undefined
  offersAnother?: boolean | undefined
  onClose: () => void
}

/** The step in which a person looks at a source’s real response, and confirms what runs read from it. */
export function ConfirmSourceDialog({ onConfirm, ...props }: Props) {
  const [round, setRound] = useState(0)
  return (
    <SourceWindow
      key={round}
      {...props}
      onConfirm={(source, sample, next, details) => {
        onConfirm(source, sample, next, details)
        if (next === 'another') setRound(round + 1)
      }}
    />
  )
}

function SourceWindow({ title = texts.title, request, fetchVersion, response, example, check, onConfirm, ...options }: Props) {
  const state = useSourceRequest(request ?? {}, response, fetchVersion)
  const { fetched, busy, isEdited } = state
  const [received] = useState(fetched)
  const [name, setName] = useState<string>()
  const loaded = fetched?.ok ? fetched : undefined
  const hasForm = request !== undefined || response === undefined
  const intro = !loaded ? texts.intro : !hasForm ? texts.reader.lastInput : loaded === received ? texts.compare.recorded : undefined
  return (
    <Window wide full={loaded !== undefined} title={title} text={intro} onClose={options.onClose}>
      {hasForm && <RequestForm state={state} />}
      {example !== undefined && !fetched && !busy && (
        <LinkButton onClick={() => state.load({ url: example })}>{texts.request.example}</LinkButton>
      )}
      <RequestStatus state={state} />
      {loaded && (
        <ConfirmStep
          {...options}
          key={String(loaded.request.url)}
          text={loaded.text}
          name={options.name === undefined ? undefined : (name ?? options.name)}
          onNameChange={setName}
          blockedReason={busy ? texts.blocked.pending : isEdited ? texts.blocked.edited : undefined}
          check={check && ((source) => check({ ...source, request: loaded.request }, loaded.text))}
          onConfirm={(source, next, details) => onConfirm({ ...source, request: loaded.request }, loaded.text, next, details)}
        />
      )}
    </Window>
  )
}

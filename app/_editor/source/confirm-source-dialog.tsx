'use client'
import { useEffect, useState } from 'react'
import { InnerAnswerScope, useAnswer } from '@/app/_client/reload/use-kept-state'
import { Window } from '@/app/_ui/overlays/window'
import { DEMO_CONTRACTS, SAMPLE_CONSUMERS_CHAIN } from '@/engine/core'
import type { ConfirmedSource } from '@/engine/workflow/source'
import { AddressStep } from './address/address-step'
import type { AddressTarget } from './address/choose-candidates'
import { addressTexts } from './address/texts'
import { useAddress } from './address/use-address'
import type { Earlier } from './compare/compare-responses'
import { type ConfirmDetails, ConfirmStep } from './confirm-step'
import type { ChosenPrices } from './list/put-prices'
import type { SourceRequest } from './request/fetch-response'
import { RequestForm } from './request/request-form'
import { RequestStatus } from './request/request-status'
import { useSourceRequest } from './request/use-source-request'
import { LinkButton } from './settings/controls'
import { sourceTexts as texts } from './texts'
import type { StepOptions } from './use-step'

interface Props extends StepOptions {
  title?: string | undefined
  /** Replaces the sentence above a `response` that has no request. */
  origin?: string | undefined
  /** The settings of HTTP fetch. With a URL, the response is loaded at once. */
  request?: SourceRequest | undefined
  /** A response that a run has received, which is shown instead of a new one. Without a `request`, it is the only one. */
  response?: string | undefined
  earlier?: Earlier | undefined
  /** A URL of the demo market, for a user who has none. */
  example?: string | undefined
  /** A URL or address that the user has entered elsewhere. It is submitted as if it had been typed here, so a key in it becomes a secret. */
  entered?: string | undefined
  /** If set, the URL field also takes a contract’s address, whose sources then join this Sources brick. */
  addresses?: { target: AddressTarget; onAdd: (chosen: ChosenPrices) => void } | undefined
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

function SourceWindow(props: Props) {
  const { title = texts.title, request, response, example, entered, addresses, check, onConfirm, ...options } = props
  const state = useSourceRequest(request ?? {}, response)
  const { fetched, busy, isEdited } = state
  const address = useAddress(state.fields.url ?? '', addresses?.target)
  // biome-ignore lint/correctness/useExhaustiveDependencies: it is submitted once, when the dialog opens
  useEffect(() => {
    if (entered === undefined) return
    state.change({ url: entered })
    // An address is looked up as soon as it is in the field.
    if (URL.canParse(entered)) state.load({ url: entered })
  }, [entered])
  const [received] = useState(fetched)
  const [name, setName] = useAnswer<string | undefined>('name', undefined)
  const loaded = fetched?.ok && !address.isActive ? fetched : undefined
  const hasForm = request !== undefined || response === undefined
  const demoChain = address.chains.find(({ id }) => id === SAMPLE_CONSUMERS_CHAIN)
  const prompt = addresses ? addressTexts.intro : texts.intro
  const intro = !loaded
    ? prompt
    : !hasForm
      ? (options.origin ?? texts.reader.lastInput)
      : loaded === received
        ? texts.compare.recorded
        : undefined
  return (
    <Window wide full={loaded !== undefined} title={title} text={intro} onClose={options.onClose}>
      {hasForm && <RequestForm state={state} address={addresses && address} />}
      {example !== undefined && !fetched && !busy && !address.isActive && (
        <div className="flex flex-wrap gap-x-5">
          <LinkButton onClick={() => state.load({ url: example })}>{texts.request.example}</LinkButton>
          {addresses && demoChain && (
            <LinkButton
              onClick={() => {
                address.setChain(demoChain.id)
                state.change({ url: DEMO_CONTRACTS.token })
              }}
            >
              {addressTexts.example}
            </LinkButton>
          )}
        </div>
      )}
      {addresses && address.isActive ? (
        <AddressStep key={address.contract} {...addresses} state={address} onClose={options.onClose} />
      ) : (
        <RequestStatus state={state} />
      )}
      {loaded && (
        <InnerAnswerScope key={String(loaded.request.url)} name={String(loaded.request.url)}>
          <ConfirmStep
            {...options}
            text={loaded.text}
            url={loaded.request.url}
            name={options.name === undefined ? undefined : (name ?? options.name)}
            onNameChange={setName}
            blockedReason={busy ? texts.blocked.pending : isEdited ? texts.blocked.edited : undefined}
            check={check && ((source) => check({ ...source, request: loaded.request }, loaded.text))}
            onConfirm={(source, next, details) => onConfirm({ ...source, request: loaded.request }, loaded.text, next, details)}
          />
        </InnerAnswerScope>
      )}
    </Window>
  )
}

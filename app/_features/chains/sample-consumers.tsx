'use client'
import { type ReactNode, useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { toastProblem, useMutation } from '@/app/_client/use-mutation'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import type { ChainInfo, SampleConsumers as Consumers, SampleRequest } from '@/app/_schemas'
import { Combo } from '@/app/_ui/controls/combo'
import { Field } from '@/app/_ui/controls/field'
import { Switch } from '@/app/_ui/controls/switch'
import { TextInput } from '@/app/_ui/controls/text-input'
import { MonoId } from '@/app/_ui/display/mono'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { shortenId } from '@/app/_ui/format'
import { SampleRequestButton } from './sample-request-button'
import { consumerTexts as texts } from './sample-texts'

const REFRESH_MS = 2000

type SampleChain = Pick<ChainInfo, 'id' | 'samples'>
type Requester = Exclude<SampleRequest['kind'], 'upkeep'>

/** The sample consumers that `chain.samples` lists, each with its last result and its controls. */
export function SampleConsumers({ chain }: { chain: SampleChain }) {
  const query = useQuery(routes.listSampleConsumers, { params: { chain: chain.id } }, { refreshMs: REFRESH_MS })
  return (
    <QueryView query={query} failed={texts.failed} loading={<SkeletonRows rows={5} />}>
      {(consumers) => <ConsumerRows chain={chain} consumers={consumers} />}
    </QueryView>
  )
}

/** The rows of `SampleConsumers`, for a reply that has loaded. */
export function ConsumerRows({ chain, consumers }: { chain: SampleChain; consumers: Consumers }) {
  const { upkeep, functions, anyApi, vrf, cre, payout, routers } = consumers
  return (
    <>
      <Row chain={chain} address={payout.address} status={texts.payouts(payout.payoutCount)} results={{}} />
      <Row chain={chain} address={upkeep.address} status={texts.upkeep(upkeep.isDue, upkeep.dueCount, upkeep.performCount)} results={{}}>
        <SampleRequestButton chain={chain.id} kind="upkeep" />
      </Row>
      <Row chain={chain} address={functions.address} status={statusOf(functions)} results={functionsResults(functions)}>
        <PriceRequest chain={chain.id} kind="functions" routers={routers} />
        <FailingSwitch chain={chain.id} kind="functions" isFailing={functions.isFailing} />
      </Row>
      <Row chain={chain} address={anyApi.address} operator={anyApi.operator} status={statusOf(anyApi)} results={{ price: anyApi.price }}>
        <PriceRequest chain={chain.id} kind="any-api" />
        <FailingSwitch chain={chain.id} kind="any-api" isFailing={anyApi.isFailing} />
      </Row>
      <Row chain={chain} address={vrf.address} status={statusOf(vrf)} results={{ words: vrf.words.join('\n') || null }}>
        <SampleRequestButton chain={chain.id} kind="vrf" />
        <FailingSwitch chain={chain.id} kind="vrf" isFailing={vrf.isFailing} />
      </Row>
      <Row
        chain={chain}
        address={cre.address}
        status={texts.reports(cre.reportCount)}
        results={cre.price === null ? { report: cre.report } : { price: cre.price }}
      />
    </>
  )
}

type Results = Partial<Record<keyof typeof texts.results, string | null>>

const statusOf = ({ answerCount, requestCount }: Consumers['vrf' | 'anyApi' | 'functions']) => texts.answered(answerCount, requestCount)

function functionsResults({ price, response, error }: Consumers['functions']): Results {
  if (error !== null) return { error }
  return price === null ? { response } : { price }
}

interface RowProps {
  chain: SampleChain
  address: string
  operator?: string
  status: string
  results: Results
  children?: ReactNode
}

function Row({ chain, address, operator, status, results, children }: RowProps) {
  const name = chain.samples.find((sample) => sample.address === address)?.name
  if (name === undefined) return null
  const values: Partial<Record<string, string | null>> = results
  return (
    <section aria-label={name} className="flex flex-col gap-2 border-line border-t pt-4 text-xs first:border-t-0 first:pt-0">
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1">
        <span className="font-medium">{name}</span>
        <MonoId id={address} className="text-ink-3" />
        {operator && (
          <span className="flex items-center gap-2 text-ink-3">
            {texts.operator} <MonoId id={operator} />
          </span>
        )}
        <span aria-live="polite" className="ml-auto text-ink-2">
          {status}
        </span>
      </div>
      {Object.entries(texts.results).map(
        ([key, label]) =>
          values[key] && (
            <dl key={key} className="flex gap-x-3 max-sm:flex-col">
              <dt className="shrink-0 text-ink-3">{label}</dt>
              <dd className="figures max-h-24 min-w-0 overflow-y-auto whitespace-pre-line break-all">{values[key]}</dd>
            </dl>
          ),
      )}
      {children && <div className="flex flex-wrap gap-2 max-sm:flex-col sm:items-end">{children}</div>}
    </section>
  )
}

/** The fields and the button of a price request. With `routers`, it also has the router, which is the newest one until it is edited. */
function PriceRequest({ chain, kind, routers }: { chain: string; kind: Requester; routers?: Consumers['routers'] }) {
  const [symbol, setSymbol] = useState('ETH')
  const [routerInput, setRouterInput] = useState<string>()
  const router = routers && (routerInput ?? routers[0]?.address ?? '')
  return (
    <>
      <Field label={texts.symbol} reserveError={false} className="sm:w-24">
        <TextInput mono value={symbol} maxLength={100} onChange={(event) => setSymbol(event.target.value)} />
      </Field>
      {routers && (
        <Field
          label={texts.router}
          hint={routers.find(({ address }) => address === router?.toLowerCase())?.deployment.name}
          reserveError={false}
          className="sm:w-88"
        >
          <Combo
            mono
            value={router ?? ''}
            placeholder="0x…"
            options={routers.map(({ address, deployment: { name } }) => ({
              value: address,
              label: name,
              words: name,
              note: shortenId(address),
            }))}
            onChange={(next) => setRouterInput(next.trim())}
          />
        </Field>
      )}
      <SampleRequestButton
        chain={chain}
        kind={kind}
        router={router}
        argument={symbol.trim()}
        disabledReason={router === undefined || /^0x[0-9a-fA-F]{40}$/.test(router) ? undefined : texts.noRouter}
      />
    </>
  )
}

function FailingSwitch({ chain, kind, isFailing }: { chain: string; kind: Requester; isFailing: boolean }) {
  const { run, busy } = useMutation(
    (next: boolean) => callApi(routes.changeSampleConsumer, { params: { chain, kind }, body: { isFailing: next } }),
    { onError: toastProblem(texts.notChanged), onSettled: () => refreshQueries('chains') },
  )
  return (
    <span className="flex min-h-control items-center sm:ml-auto">
      <Switch label={texts.failing} checked={isFailing} onCheckedChange={(next) => busy || run(next)} />
    </span>
  )
}

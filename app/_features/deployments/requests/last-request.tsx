'use client'
import { QueryView } from '@/app/_client/query-view'
import { SampleRequestButton } from '@/app/_features/chains/sample-request-button'
import type { ChainInfo, ConsumerRequest, Deployment, RequestContract, RequestList } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Badge, SimulatedBadge } from '@/app/_ui/display/badge'
import { MonoId } from '@/app/_ui/display/mono'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { ToneText } from '@/app/_ui/display/tone-text'
import { formatCount } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { PendingMove } from '../feed/pending-move'
import { leadTexts } from '../lead/texts'
import { TabLink } from '../tabs/tab-link'
import { explainRequest, reasonTexts, requestTexts as texts } from './texts'
import { useRequests } from './use-requests'

/** Leads the page of a deployment that answers requests. */
export function LastRequest({ deployment, chains }: { deployment: Deployment; chains: readonly ChainInfo[] }) {
  const query = useRequests(deployment.id)
  return (
    <Card>
      <QueryView query={query} failed={texts.failed} loading={<Skeleton className="h-24" />}>
        {({ contract, ...list }) =>
          contract && <RequestSummary deployment={deployment} contract={contract} list={list} chains={chains} onSent={query.retry} />
        }
      </QueryView>
    </Card>
  )
}

interface Props {
  deployment: Pick<Deployment, 'status' | 'role'>
  contract: RequestContract
  list: Pick<RequestList, 'requests' | 'problem'>
  chains: readonly ChainInfo[]
  onSent: () => void
}

/** The newest request and its outcome, the contract that receives requests, and whatever keeps a consumer from being served. */
export function RequestSummary({ deployment: { status, role }, contract, list, chains, onSent }: Props) {
  const { protocol, chain, address, exists, forwarder, acceptsForwarder, control, consumers, beacon } = contract
  const [newest] = list.requests
  const none = list.problem || status !== 'running' ? texts.noneKnown : texts.waiting
  return (
    <div className="flex flex-col gap-3 text-xs">
      <div className="flex justify-between gap-x-8 gap-y-3 max-md:flex-col">
        {newest ? <Newest request={newest} /> : <p className="font-strong text-lg leading-tight tracking-tight">{none}</p>}
        <dl className="shrink-0">
          <dt className="text-ink-3">{`${texts.protocols[protocol].contract}, ${chains.find(({ id }) => id === chain)?.name ?? chain}`}</dt>
          <dd className="flex flex-wrap items-center gap-x-2 gap-y-1">
            <MonoId id={address} head={10} tail={8} />
            <Badge tone={exists ? 'ok' : 'warn'}>{exists ? texts.exists : exists === null ? texts.unknown : texts.absent}</Badge>
            {beacon?.isSimulated && <SimulatedBadge title={texts.demoWarning}>{texts.demoBeacon}</SimulatedBadge>}
          </dd>
        </dl>
      </div>
      {exists === false && <ToneText tone="warn">{contract.isCreatedByEngine ? texts.creating : texts.missing}</ToneText>}
      {acceptsForwarder === false && <ToneText tone="bad">{texts.rejects}</ToneText>}
      {consumers.length === 0 && <ToneText tone="warn">{texts.noConsumers}</ToneText>}
      {control && <PendingMove control={control} forwarder={forwarder} />}
      {beacon && <ToneText tone="warn">{texts.publicWords}</ToneText>}
      <div className="flex flex-wrap items-center gap-3">
        {contract.hasSampleConsumer && exists && status === 'running' && role !== 'viewer' && (
          <SampleRequestButton chain={chain} kind={protocol} {...(protocol === 'functions' && { router: address })} onSent={onSent} />
        )}
        <TabLink tab="integration">{texts.connect}</TabLink>
      </div>
    </div>
  )
}

function Newest({ request }: { request: ConsumerRequest }) {
  const { reason, timeMs, block, runs } = request
  const run = runs.toSorted((a, b) => b.number - a.number)[0]
  return (
    <div className="flex min-w-0 flex-col gap-1">
      <h2 className="font-strong text-sm">{texts.last}</h2>
      <p className="flex flex-wrap items-center gap-3">
        <span className="font-strong text-xl leading-tight tracking-tight">
          {timeMs === null ? texts.block(formatCount(block)) : <TimeAgo atMs={timeMs} />}
        </span>
        <Badge tone={reasonTexts[reason].tone}>{reasonTexts[reason].label}</Badge>
      </p>
      <p className="wrap-anywhere text-ink-2">
        {explainRequest(request)} {run && <TextLink href={`/runs/${run.id}`}>{leadTexts.run(formatCount(run.number))}</TextLink>}
      </p>
    </div>
  )
}

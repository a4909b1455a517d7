'use client'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { capitaliseReason, repeatsResult } from '@/app/_features/runs/reason-text'
import { describeAllowances } from '@/app/_format/results/allowances'
import type { Deployment, RunSummary } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Mono, MonoId } from '@/app/_ui/display/mono'
import { NumberValue } from '@/app/_ui/display/number-value'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatCount } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { leadTexts as texts } from './texts'
import { Waiting } from './waiting'

const REFRESH_MS = 4000
const LARGE = 'wrap-anywhere font-strong text-lg leading-tight tracking-tight sm:text-xl'

/** The last call or message of a deployment without a feed. The list of runs cannot tell, because any number of skipped runs may follow it. */
export function LastResult({ deployment }: { deployment: Deployment }) {
  const filter = { deployment: deployment.id, limit: 1 }
  const settled = useQuery(routes.listRuns, { query: { ...filter, status: 'settled' } }, { refreshMs: REFRESH_MS })
  const partly = useQuery(routes.listRuns, { query: { ...filter, status: 'partly_settled' } }, { refreshMs: REFRESH_MS })
  const partlySettled = partly.state === 'ready' ? partly.data.runs : []
  return (
    <Card>
      <QueryView query={settled} failed={texts.failed} loading={<Skeleton className="h-16" />}>
        {({ runs }) => (
          <Result
            deployment={deployment}
            nowMs={settled.state === 'ready' ? settled.atMs : 0}
            run={[...runs, ...partlySettled].sort((a, b) => b.number - a.number)[0]}
          />
        )}
      </QueryView>
    </Card>
  )
}

/** What `run` delivered and when, or what the deployment waits for, beside the calls that it makes. */
export function Result({ deployment, run, nowMs = 0 }: { deployment: Deployment; run: RunSummary | undefined; nowMs?: number }) {
  const calls = [...deployment.targets, ...deployment.substrateTargets]
  const allowance = run?.version === deployment.version ? describeAllowances(run.allowances, nowMs) : undefined
  const kind = calls.length === 0 || run?.offChain ? 'message' : 'call'
  return (
    <div className="flex justify-between gap-x-8 gap-y-3 text-xs max-md:flex-col">
      {run ? (
        <div className="flex min-w-0 flex-col gap-1">
          <h2 className="font-strong text-sm">{texts.last[kind]}</h2>
          {run.result !== undefined && <p className={LARGE}>{run.result}</p>}
          <TimeAgo atMs={run.endedMs ?? run.dueMs} className={run.result === undefined ? LARGE : 'text-ink-2'} />
          {allowance && <p className="wrap-anywhere text-ink-2">{allowance}</p>}
          {run.amount !== undefined && (
            <p className="wrap-anywhere text-ink-2">
              {texts.agreed}{' '}
              <Mono className="text-ink">
                <NumberValue value={run.amount} />
              </Mono>
            </p>
          )}
          {!repeatsResult(run.reason, run.result) && (
            <p className="wrap-anywhere text-ink-2">{capitaliseReason(run.titledReason ?? run.reason)}</p>
          )}
          <TextLink href={`/runs/${run.id}`} className="w-fit">
            {texts.run(formatCount(run.number))}
          </TextLink>
        </div>
      ) : (
        <Waiting deployment={deployment} kind={kind} />
      )}
      {kind === 'call' && (
        <ul className="flex min-w-0 flex-col gap-2 md:max-w-1/2">
          {calls.map((target) => (
            <li key={`${target.node}/${target.slot}/${target.chain}`}>
              {'address' in target && target.safe ? (
                <p>{texts.safe}</p>
              ) : (
                <Mono className="wrap-anywhere block">{'address' in target ? target.interface : target.call}</Mono>
              )}
              {'address' in target && <MonoId id={target.safe ?? target.address} head={10} tail={8} />}{' '}
              <span className="text-ink-3">{target.chainName}</span>
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}

'use client'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import type { ChainInfo, OwnerWork } from '@/app/_schemas'
import { KeyFigures } from '@/app/_ui/display/key-figures'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { formatCount, formatSpan, formatUtc } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { truncateDecimals, weiToDecimal } from '@/app/_ui/wei'
import { settingsTexts } from './texts'

const texts = settingsTexts.work

/** Statistics of what an owner has built and run. */
export function WorkCard({ owner }: { owner: string }) {
  const query = useQuery(routes.getOwnerWork, { params: { key: owner } })
  const chains = useQuery(routes.listChains, {})
  return (
    <QueryView
      query={query}
      failed={texts.failed}
      loading={
        <Card title={texts.title} flush>
          <SkeletonRows rows={2} />
        </Card>
      }
      isEmpty={({ deployments }) => deployments === 0}
      empty={null}
    >
      {(work) => <Work work={work} chains={chains.state === 'ready' ? chains.data.chains : []} />}
    </QueryView>
  )
}

/** An owner’s totals, each with its breakdown below. */
export function Work({ work, chains }: { work: OwnerWork; chains: readonly ChainInfo[] }) {
  const { workflows, deployments, running, settled, refused, failed, skipped, workerMs, writes, sinceMs } = work
  const values = writes.reduce((sum, write) => sum + write.values, 0)
  return (
    <Card title={texts.title} hint={sinceMs !== null && texts.since(formatUtc(sinceMs).slice(0, 10))}>
      <KeyFigures
        facts={[
          { id: 'workflows', name: texts.workflows, value: formatCount(workflows) },
          { id: 'deployments', name: texts.deployments, value: formatCount(deployments) },
          { id: 'settled', name: texts.settled, value: formatCount(settled) },
          { id: 'values', name: texts.values, value: formatCount(values) },
          { id: 'time', name: texts.workerTime, value: formatSpan(workerMs) },
        ]}
      />
      <div className="mt-3 flex flex-col gap-1 text-ink-2 text-xs">
        <p>
          {texts.running(formatCount(running))} {texts.ended(formatCount(skipped), formatCount(refused), formatCount(failed))}
        </p>
        {writes.map(({ chain, gas, wei }) => {
          const known = chains.find(({ id }) => id === chain)
          const amount = `${truncateDecimals(weiToDecimal(BigInt(wei)), 4)} ${known?.symbol ?? ''}`.trim()
          return <p key={chain}>{texts.spent(amount, known?.name ?? chain, formatCount(BigInt(gas)))}</p>
        })}
      </div>
    </Card>
  )
}

'use client'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import type { routes as apiRoutes, RouteReply } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import { TextLink } from '@/app/_ui/controls/text-link'
import { SimulatedBadge } from '@/app/_ui/display/badge'
import { KeyFigures } from '@/app/_ui/display/key-figures'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { Table } from '@/app/_ui/display/table'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatCount, formatDecimal, formatSignedPercent } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { PageBody } from '@/app/_ui/layout/page-body'
import { PageHeader } from '@/app/_ui/layout/page-header'
import { truncateDecimals } from '@/app/_ui/wei'
import { FaultsCard } from './faults-card'
import { formatFraction, formatPhaCompact } from './figures'
import { workerPath } from './people/paths'
import { networkTexts } from './texts'

const texts = networkTexts.strikes
const REFRESH_MS = 10_000

type Offence = RouteReply<typeof apiRoutes.listOffences>['offences'][number]

/** Lists the workers that gave wrong answers in this installation’s runs, and their penalties. */
export function StrikesPage() {
  const network = useQuery(routes.getNetwork, {}, { refreshMs: REFRESH_MS })
  const strikes = useQuery(routes.listOffences, {}, { refreshMs: REFRESH_MS })
  const now = network.state === 'ready' ? network.data.now : null
  return (
    <PageBody>
      <PageHeader
        crumbs={[{ label: networkTexts.title, href: '/network' }, { label: texts.title }]}
        title={texts.title}
        text={texts.lead}
        badge={<SimulatedBadge title={texts.simulatedTitle}>{texts.simulated}</SimulatedBadge>}
      />
      {now && (
        <KeyFigures
          facts={[
            { id: 'block', name: networkTexts.head.block, value: formatCount(now.block) },
            { id: 'workers', name: networkTexts.head.workers, value: formatCount(now.workers) },
            { id: 'online', name: networkTexts.head.online, value: now.workers === 0 ? '–' : formatFraction(now.online / now.workers) },
            { id: 'paid', name: texts.paid, value: formatPhaCompact(now.paid) },
            { id: 'slashed', name: texts.slashed, value: formatPhaCompact(now.slashed) },
          ]}
        />
      )}
      <FaultsCard />
      <QueryView query={strikes} failed={texts.failed} loading={<Loading />}>
        {({ offences }) => <Strikes offences={offences} />}
      </QueryView>
    </PageBody>
  )
}

const Loading = () => (
  <Card flush>
    <SkeletonRows rows={6} />
  </Card>
)

function describeOffence({ level, offPercent, node }: Offence): string {
  if (level === 4) return texts.twice(node)
  if (offPercent === null) return texts.other(node)
  const sign = offPercent.startsWith('-') ? '-' : ''
  return texts.off(formatSignedPercent(sign + truncateDecimals(offPercent.slice(sign.length), 2)), node)
}

/** Wrong answers, each with the run that shows it. */
export function Strikes({ offences }: { offences: readonly Offence[] }) {
  return (
    <Card flush title={texts.list} hint={texts.listHint}>
      <Table
        caption={texts.list}
        rows={offences}
        rowKey={({ run, worker, level }) => `${run} ${worker} ${level}`}
        empty={texts.none}
        columns={[
          {
            id: 'worker',
            head: texts.columns.worker,
            cell: ({ worker }) => (
              <TextLink href={workerPath('server', worker)} className="figures font-normal">
                {worker}
              </TextLink>
            ),
          },
          {
            id: 'what',
            head: texts.columns.what,
            cell: describeOffence,
          },
          {
            id: 'run',
            head: texts.columns.run,
            className: 'whitespace-nowrap',
            cell: ({ run }) => <TextLink href={`/runs/${run}`}>{texts.open}</TextLink>,
          },
          {
            id: 'proof',
            head: texts.columns.proof,
            wideOnly: true,
            cell: ({ run, worker, level }) => (
              <a
                className="rounded-1 font-medium text-accent underline-offset-2 hover:underline"
                href={withBasePath(`/api/v1/network/offences/${run}/${worker}?level=${level}`)}
                download
              >
                {texts.download}
              </a>
            ),
          },
          { id: 'when', head: texts.columns.when, wideOnly: true, cell: ({ atMs }) => <TimeAgo atMs={atMs} /> },
          {
            id: 'lost',
            head: texts.columns.lost,
            numeric: true,
            cell: ({ slashedPha }) => (slashedPha === null ? texts.soon : formatDecimal(slashedPha.toFixed(2))),
          },
        ]}
      />
    </Card>
  )
}

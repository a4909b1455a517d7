import { formatShare } from '@/app/_format/format-share'
import { DemoDataBadge } from '@/app/_graph/marks/demo-data-badge'
import type { DeploymentStatistics } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { type Column, Table } from '@/app/_ui/display/table'
import { docsHref } from '@/app/_ui/docs-href'
import { formatCount, formatUtc } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { chainName, type LabelledChains } from './gas-amount'
import { statisticsTexts } from './statistics-texts'

const texts = statisticsTexts.sources

type Source = DeploymentStatistics['sources']['list'][number]

const none = <span className="text-ink-3">–</span>
const percent = (value: number) => value.toFixed(value < 10 ? 3 : 0)
const latencyOf = ({ latencyMs }: Source) => latencyMs && `${formatCount(latencyMs.median)} / ${formatCount(latencyMs.p95)}\u00a0ms`
const distanceOf = ({ distancePercent: distance }: Source) => distance && `${percent(distance.median)} / ${percent(distance.max)}\u00a0%`

/** Each source’s success rate, latency and distance from the agreed value. Nothing is shown for a workflow without sources. */
export function SourcesCard({ sources: { window, list }, chains }: Pick<DeploymentStatistics, 'sources'> & { chains: LabelledChains }) {
  if (list.length === 0) return null
  const columns: Column<Source>[] = [
    {
      id: 'name',
      head: texts.columns.name,
      cell: (source) => <Name source={source} chains={chains} isAmbiguous={list.some((other) => looksSame(source, other))} />,
    },
    {
      id: 'success',
      head: <span className="max-sm:pr-2">{texts.columns.success}</span>,
      numeric: true,
      cell: (source) => <Success source={source} />,
    },
    { id: 'latency', head: texts.columns.latency, numeric: true, wideOnly: true, cell: (source) => latencyOf(source) ?? none },
    { id: 'distance', head: texts.columns.distance, numeric: true, wideOnly: true, cell: (source) => distanceOf(source) ?? none },
  ]
  const hint = window
    ? texts.window(window.runs, formatUtc(window.fromMs).slice(0, 16), `${formatUtc(window.toMs).slice(0, 16)} UTC`)
    : texts.noWindow
  return (
    <Card flush title={texts.title} hint={hint} end={<TextLink href="/docs/statistics#deployment-statistics">{texts.method}</TextLink>}>
      <Table caption={texts.title} columns={columns} rows={list} rowKey={({ node, name, symbol }) => `${node} ${name} ${symbol}`} />
    </Card>
  )
}

/** Two bricks may request URLs that differ only in their hidden query. Only their ids then tell them apart. */
const looksSame = (a: Source, b: Source) => a.node !== b.node && a.name === b.name && a.path === b.path && a.symbol === b.symbol

function Name({ source, chains, isAmbiguous }: { source: Source; chains: LabelledChains; isAmbiguous: boolean }) {
  const details = [
    [texts.columns.latency, latencyOf(source)],
    [texts.columns.distance, distanceOf(source)],
  ].filter(([, value]) => value)
  return (
    <span className="wrap-anywhere block max-sm:py-1">
      <span className="font-medium">{chainName(source.name, chains) + (source.path ?? '')}</span>{' '}
      <span className="mr-1 text-2xs text-ink-3">
        {source.symbol ?? source.title}
        {isAmbiguous && ` (${source.node})`}
      </span>{' '}
      {source.usesDemoData && (
        <span className="inline-flex align-middle">
          <DemoDataBadge />
        </span>
      )}
      {details.map(([name, value]) => (
        <span key={name} className="block text-2xs text-ink-3 sm:hidden">
          {name}: <span className="whitespace-nowrap text-ink-2">{value}</span>
        </span>
      ))}
    </span>
  )
}

function Success({ source: { attempts, successes, topError } }: { source: Source }) {
  if (attempts === 0) return none
  return (
    <span className="flex flex-wrap items-baseline justify-end gap-x-2 max-sm:flex-col-reverse max-sm:items-end max-sm:pr-2">
      {topError && (
        <TextLink href={docsHref(topError)} className="font-normal text-2xs">
          {topError}
        </TextLink>
      )}
      <span className="text-2xs text-ink-3">{texts.attempts(successes, attempts)}</span>
      <span className={successes < 0.95 * attempts ? 'min-w-14 text-bad' : 'min-w-14'}>{formatShare(successes, attempts)}</span>
    </span>
  )
}

'use client'
import { useState } from 'react'
import { Segmented } from '@/app/_ui/controls/segmented'
import { TextLink } from '@/app/_ui/controls/text-link'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { Controls } from './controls'
import { GridCard } from './grid-card'
import { Headline } from './headline'
import { Leaders } from './leaders'
import { LineChart } from './line-chart'
import { MarketChart } from './market-chart'
import { Numbers } from './numbers'
import { SERIES, seriesOf, showSeries } from './series'
import type { SimulationView } from './simulation'
import { networkTexts as texts } from './texts'
import { getSimulation, useSimulation } from './use-simulation'
import { WorldMap } from './world-map'

/** The live view of the simulated network: every worker, their locations, and statistics. */
export function NetworkPage() {
  const view = useSimulation()
  const [displayMode, show] = useState<'pictures' | 'numbers'>('pictures')
  return (
    <>
      <Controls view={view} />
      {view.problem !== undefined && (
        <div className="p-4 md:px-6">
          <ErrorState
            title={texts.failed}
            what={view.problem}
            remedy={texts.failedRemedy}
            retryLabel={texts.again}
            onRetry={() => getSimulation().restart({})}
          />
        </div>
      )}
      <div className="flex flex-1 flex-col lg:flex-row">
        <div className="flex min-w-0 flex-1 flex-col gap-5 p-4 md:p-6 lg:w-[55%] lg:flex-none">
          <p className="text-ink-2 text-sm">
            {texts.lead}{' '}
            <TextLink href="/docs/simulator#what-v-and-p-mean" className="underline">
              {texts.terms}
            </TextLink>
          </p>
          <Headline view={view} />
          <GridCard view={view} />
          <Leaders view={view} />
        </div>
        <aside aria-label={texts.view.label} className="min-w-0 flex-1 border-line bg-panel max-lg:border-t lg:border-l">
          <div className="flex justify-end border-line border-b px-4 py-2">
            <Segmented
              size="sm"
              label={texts.view.label}
              value={displayMode}
              onValueChange={show}
              options={(['pictures', 'numbers'] as const).map((value) => ({ value, label: texts.view[value] }))}
            />
          </div>
          {displayMode === 'pictures' ? <NetworkCharts view={view} /> : <Numbers view={view} />}
        </aside>
      </div>
    </>
  )
}

const hints: Partial<Record<(typeof SERIES)[number], string>> = { gini: texts.charts.giniTitle, yield: texts.charts.yieldTitle }

function NetworkCharts({ view }: { view: SimulationView }) {
  const series = seriesOf(view.figures?.samples ?? [], view.blockSeconds)
  return (
    <>
      <WorldMap view={view} />
      <MarketChart series={series} />
      <div className="grid gap-px border-line border-y bg-line sm:grid-cols-2">
        {SERIES.map((name) => (
          <div key={name} className="min-w-0 bg-panel">
            <LineChart title={texts.charts[name]} hint={hints[name]} points={series[name]} show={showSeries[name]} />
          </div>
        ))}
      </div>
    </>
  )
}

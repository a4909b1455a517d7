'use client'
import { Segmented } from '@/app/_ui/controls/segmented'
import { Select } from '@/app/_ui/controls/select'
import { Slider } from '@/app/_ui/controls/slider'
import { TextLink } from '@/app/_ui/controls/text-link'
import { SimulatedBadge } from '@/app/_ui/display/badge'
import { formatCount } from '@/app/_ui/format'
import { FaultControls } from './fault-controls'
import { governanceTexts } from './governance/texts'
import { peopleTexts } from './people/texts'
import { PlaybackControls } from './playback-controls'
import type { SimulationView } from './simulation'
import { networkTexts as texts } from './texts'
import { getSimulation } from './use-simulation'

/** The simulation speeds, in blocks per animation frame. */
const SPEEDS = [1, 2, 5, 10, 20, 30, 60]
const SIZES = [1000, 5000, 23_000, 50_000, 100_000]

/** The simulation’s toolbar: speed, network size, rule and injected faults. */
export function Controls({ view }: { view: SimulationView }) {
  const { running, speed, options } = view
  const simulation = () => getSimulation()
  return (
    <div className="flex flex-wrap items-center gap-x-6 gap-y-2 border-line border-b bg-panel px-4 py-2 md:px-6">
      <div className="flex items-center gap-2">
        <h1 className="font-strong text-lg leading-tight tracking-tight">{texts.title}</h1>
        <SimulatedBadge title={texts.simulatedTitle}>{texts.simulated}</SimulatedBadge>
      </div>
      <PlaybackControls running={running} />
      <div className="flex items-center gap-3 text-xs">
        <span className="text-ink-3">{texts.speed}</span>
        <div className="w-36">
          <Slider
            label={texts.speed}
            valueText={texts.speedOf(speed)}
            min={0}
            max={SPEEDS.length - 1}
            value={SPEEDS.indexOf(speed)}
            onValueChange={(at) => simulation().setSpeed(SPEEDS[at] ?? speed)}
          />
        </div>
        <span className="figures min-w-28">{texts.speedOf(speed)}</span>
      </div>
      <div className="flex items-center gap-2 text-xs">
        <span className="text-ink-3">{texts.size}</span>
        <div className="w-24">
          <Select
            size="sm"
            label={texts.size}
            value={String(options.workers)}
            onValueChange={(workers) => simulation().restart({ workers: Number(workers) })}
            options={SIZES.map((size) => ({ value: String(size), label: formatCount(size) }))}
          />
        </div>
      </div>
      <Segmented
        size="sm"
        className="whitespace-nowrap"
        label={texts.rule}
        value={options.rule}
        onValueChange={(rule) => simulation().restart({ rule })}
        options={(['ours', 'published'] as const).map((value) => ({ value, label: texts.rules[value], title: texts.rulesTitle[value] }))}
      />
      <FaultControls view={view} />
      <span className="ml-auto flex flex-wrap gap-x-4 gap-y-1 whitespace-nowrap text-xs max-sm:ml-0">
        <TextLink href="/network/operators">{peopleTexts.providers.title}</TextLink>
        <TextLink href="/network/pools">{texts.pools.title}</TextLink>
        <TextLink href="/network/governance">{governanceTexts.title}</TextLink>
        <TextLink href="/network/strikes">{texts.strikes.title}</TextLink>
        <TextLink href="/network/experiment">{texts.experiment.title}</TextLink>
        <TextLink href="/docs/simulator">{texts.about}</TextLink>
      </span>
    </div>
  )
}

import { formatCount, formatDecimal } from '@/app/_ui/format'
import type { SimulationView } from './simulation'
import { networkTexts } from './texts'

const texts = networkTexts.head

/** The network’s headline numbers. */
export function Headline({ view: { frame, figures } }: { view: SimulationView }) {
  const now = figures?.samples.at(-1)
  const facts = [
    { id: 'workers', name: texts.workers, value: now?.workers },
    { id: 'online', name: texts.online, value: now?.online },
    { id: 'vcpus', name: texts.vcpus, value: figures?.vcpus },
  ]
  return (
    <div className="flex flex-wrap items-end gap-x-7 gap-y-3 max-sm:gap-x-5">
      <dl className="flex flex-wrap items-end gap-x-7 gap-y-3 max-sm:w-full max-sm:justify-between max-sm:gap-x-2">
        <div>
          <dt className="text-ink-3 text-xs">{texts.block}</dt>
          <dd className="min-w-18 font-strong text-xl tabular-nums leading-tight">{formatCount(frame?.block ?? 0)}</dd>
        </div>
        {facts.map(({ id, name, value }) => (
          <div key={id}>
            <dt className="text-ink-3 text-xs">{name}</dt>
            <dd className="font-strong text-xl tabular-nums leading-tight tracking-tight">
              {value === undefined ? '–' : formatCount(value)}
            </dd>
          </div>
        ))}
      </dl>
      <p className="ml-auto text-right text-ink-3 text-xs max-sm:ml-0 max-sm:text-left">
        {texts.noticed}
        <br />
        <strong className="figures font-strong text-ink">
          {now?.detection == null ? texts.nobody : texts.blocks(formatDecimal(now.detection.toFixed(now.detection < 100 ? 1 : 0)))}
        </strong>
      </p>
    </div>
  )
}

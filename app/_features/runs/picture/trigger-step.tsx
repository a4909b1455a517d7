import type { Run } from '@/app/_schemas'
import { formatClock } from '@/app/_ui/format'
import type { BundleParts } from '../read-run'
import { Step } from './step'
import { Strands } from './strands'
import { pictureTexts } from './texts'

const texts = pictureTexts.trigger

/** What started a run. It opens the picture if the run reads no source, or its workers have not reported on them yet. */
export function TriggerStep({ run: { sighting, triggerKey, dueMs }, bundle }: { run: Run; bundle: BundleParts | undefined }) {
  // The catalogue is too large for this page, so a trigger is named by its id.
  const kind = bundle?.plan.steps.find(({ part }) => part === 'trigger')?.brick.replaceAll('-', ' ')
  return (
    <Step title={texts.title} summary={texts.summary} progress={{ state: 'done' }} className="xl:mr-10 xl:flex-[22]">
      <div className="wrap-anywhere rounded-3 border border-line-strong bg-raised px-3 py-2.5 text-xs">
        <p className="font-medium first-letter:uppercase">{triggerKey.startsWith('act') ? texts.manual : (kind ?? texts.title)}</p>
        {sighting && <p className="mt-0.5 line-clamp-4 text-ink-2">{sighting.words}</p>}
        <p className="mt-0.5 text-ink-3">
          {texts.due} <span className="figures">{formatClock(dueMs)}</span>
        </p>
      </div>
      <Strands side="right" rows={['plain']} className="w-10" />
    </Step>
  )
}

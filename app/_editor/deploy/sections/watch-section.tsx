import type { Quote } from '@/app/_schemas'
import { KeyValue } from '@/app/_ui/display/key-value'
import { formatCount } from '@/app/_ui/format'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { deployTexts } from '../texts'

const texts = deployTexts.watch

/** Describes a chain trigger: what starts a run, and how often. Renders nothing for other triggers. */
export function WatchSection({ quote: { watch, schedule, change } }: { quote: Pick<Quote, 'watch' | 'schedule' | 'change'> }) {
  if (!watch) return null
  const { chain, chainName, finality, mostRunsPerDay: maxRunsPerDay, isBeyond } = watch
  const runs = maxRunsPerDay < 10 ? String(Number(maxRunsPerDay.toPrecision(2))) : formatCount(Math.round(maxRunsPerDay))
  return (
    <SheetSection title={texts.title} hint={texts.hint}>
      <p className="mb-2 break-words text-xs">
        {texts.runs(schedule.words.replace(chain, () => chainName))} {isBeyond && (change ? texts.stillBeyond : texts.beyond)}
      </p>
      <KeyValue
        dense
        facts={[
          { id: 'finality', name: texts.waits, value: texts.finality(finality) },
          { id: 'runs', name: texts.aDay, value: schedule.runsPerDay === null ? texts.atMost(runs) : texts.about(runs) },
        ]}
      />
    </SheetSection>
  )
}

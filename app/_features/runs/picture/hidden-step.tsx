import { Archive, Lock } from 'lucide-react'
import type { Run } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { formatUtc } from '@/app/_ui/format'
import { runTexts } from '../texts'
import { Placeholder, Step } from './step'
import { Strands } from './strands'
import { pictureTexts } from './texts'

const { hidden } = pictureTexts

/** Stands for the sources and workers of a run whose details were pruned, or are withheld from this viewer. */
export function HiddenStep({ run: { withheld, clearedMs } }: { run: Run }) {
  const texts = withheld ? runTexts.withheld : { ...runTexts.cleared, title: runTexts.cleared.title(formatUtc(clearedMs ?? 0)) }
  const Icon = withheld ? Lock : Archive
  return (
    <Step
      title={hidden.title}
      summary={withheld ? hidden.withheld : hidden.pruned}
      progress={{ state: 'spared' }}
      className="xl:mr-18 xl:flex-[36]"
    >
      <Placeholder>
        <div role="status" className="flex gap-3">
          <Icon size={16} aria-hidden="true" className="mt-px shrink-0 text-ink-3" />
          <div className="min-w-0">
            <p className="font-strong text-ink text-sm">{texts.title}</p>
            <p className="my-1">{texts.text}</p>
            <TextLink href="/settings">{texts.settings}</TextLink>
          </div>
        </div>
      </Placeholder>
      <Strands side="right" rows={['idle']} className="w-18" />
    </Step>
  )
}

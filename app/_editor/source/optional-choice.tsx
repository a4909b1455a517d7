'use client'
import { Check } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import type { SourceChoices, SourceProposal } from '@/engine/workflow/source'
import { sourceTexts } from './texts'

/** A question that already has an answer, which one click changes. It looks like a setting, because nothing is wrong. */
export function OptionalChoice({
  question: { text, options, selected, isAssumed },
  choose,
}: {
  question: SourceProposal['optionalQuestions'][number]
  choose: (change: SourceChoices) => void
}) {
  return (
    <fieldset className="min-w-0 shrink-0">
      <legend className="mb-1.5 font-medium text-ink-2 text-xs wrap-anywhere">{text}</legend>
      <div className="flex flex-wrap gap-1.5">
        {options.map(({ label, choices }, at) => (
          <Button
            key={label}
            size="sm"
            aria-pressed={at === selected}
            className="aria-pressed:border-accent aria-pressed:bg-accent-soft"
            icon={at === selected ? <Check size={12} aria-hidden="true" /> : undefined}
            onClick={() => choose(choices)}
          >
            {label}
          </Button>
        ))}
      </div>
      {isAssumed && <p className="mt-1 text-2xs text-ink-3">{sourceTexts.summary.assumed}</p>}
    </fieldset>
  )
}

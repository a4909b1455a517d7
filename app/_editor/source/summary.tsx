'use client'
import { useRef } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import { NumberValue } from '@/app/_ui/display/number-value'
import { formatDuration } from '@/bricks/kit'
import { rewordFault } from '@/engine/core'
import type { Combination, Guards, SourceChoices } from '@/engine/workflow/source'
import { describeConfirmed } from './describe-confirmed'
import { Notice } from './notice'
import { OptionalChoice } from './optional-choice'
import type { Proposal } from './propose-job'
import { sourceTexts } from './texts'

const texts = sourceTexts.summary

/** What a run would read now, in sentences, with the questions and doubts of the proposal. */
export function Summary({
  proposal: { confirmed, result, fault, questions, doubts },
  optionalQuestions = [],
  combine,
  guards,
  isPending,
  choose,
  onStartOver,
}: {
  proposal: Proposal
  optionalQuestions?: Proposal['optionalQuestions']
  combine: Combination | undefined
  guards: Guards
  isPending: boolean
  choose: (change: SourceChoices) => void
  onStartOver: (() => void) | undefined
}) {
  const unit = combine === 'count' && confirmed?.rows?.take === 'all' ? undefined : confirmed?.value.unit
  const hasValue = !isPending && result !== undefined && result.value !== null
  const box = useRef<HTMLDivElement>(null)
  const sentences = confirmed &&
    result && [
      ...describeConfirmed(confirmed, combine),
      ...result.notes,
      ...(guards.maxAgeMs === undefined ? [] : [texts.ageGuard(formatDuration(guards.maxAgeMs))]),
      ...(guards.range ? [texts.rangeGuard(guards.range.min, guards.range.max)] : []),
      ...(guards.proposedRange ? [texts.proposedRange(guards.proposedRange.min, guards.proposedRange.max)] : []),
    ]
  function answer(change: SourceChoices) {
    choose(change)
    // The question disappears with its button, which had the focus.
    box.current?.focus()
  }
  return (
    <>
      <div
        ref={box}
        tabIndex={-1}
        role="status"
        aria-label={texts.result}
        aria-busy={isPending}
        className="rounded-3 border border-line bg-panel px-3 py-2.5"
      >
        <p className="text-ink-3 text-xs">{texts.now}</p>
        <p className={cx('wrap-anywhere', hasValue ? 'font-strong text-xl' : 'font-medium text-md')}>
          {isPending ? (
            texts.reading
          ) : hasValue ? (
            <ReadValue value={String(result.value)} isNumber={confirmed?.value.as === 'decimal' || combine === 'count'} />
          ) : result ? (
            texts.waiting
          ) : (
            texts.none
          )}
          {hasValue && unit && <span className="font-normal text-ink-2 text-sm"> {unit}</span>}
        </p>
        {result?.time && <p className="text-ink-2 text-xs">{texts.at(result.time)}</p>}
        {sentences && <p className="mt-2 text-xs wrap-anywhere">{sentences.join(' ')}</p>}
      </div>
      {fault && (
        <Notice
          tone="bad"
          actions={
            onStartOver && (
              <Button size="sm" onClick={onStartOver}>
                {sourceTexts.startOver}
              </Button>
            )
          }
        >
          <p>{rewordFault(fault.message)}</p>
          <p className="text-ink-2">{fault.remedy}</p>
        </Notice>
      )}
      {questions.map(({ text, options }) => (
        <Notice
          key={text}
          tone="ask"
          title={text}
          actions={options.map(({ label, choices }) => (
            <Button key={label} size="sm" onClick={() => answer(choices)}>
              {label}
            </Button>
          ))}
        />
      ))}
      {optionalQuestions.map((question) => (
        <OptionalChoice key={question.choice} question={question} choose={choose} />
      ))}
      {[...new Set(doubts)].map((doubt) => (
        <Notice key={doubt} tone="warn">
          {doubt}
        </Notice>
      ))}
    </>
  )
}

const ReadValue = ({ value, isNumber }: { value: string; isNumber: boolean }) =>
  isNumber ? <NumberValue value={value} /> : value.slice(0, 200)

'use client'
import { useMemo, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { TextLink } from '@/app/_ui/controls/text-link'
import { type AddressResult, MAX_SOURCES } from '@/engine/workflow/source'
import type { ChosenPrices } from '../list/put-prices'
import { Notice } from '../notice'
import { LinkButton } from '../settings/controls'
import { StepFooter } from '../step-footer'
import { sourceTexts } from '../texts'
import { CandidateList, keyOf } from './candidate-list'
import { type AddressTarget, needsLowerOfBoth, offerCandidates, roomIn, withAnswer } from './choose-candidates'
import { MaxAgeForm, QuestionField, RateForm } from './questions'
import { addressTexts as texts } from './texts'
import type { AddressState } from './use-address'

interface Props {
  state: AddressState
  target: AddressTarget
  onAdd: (chosen: ChosenPrices) => void
  onClose: () => void
}

/** What was found at an address, or why nothing was, and the button that adds the chosen sources. */
export function AddressStep({ state, target, onAdd, onClose }: Props) {
  const { result, problem, busy, answers, answer } = state
  const [asksRate, setAsksRate] = useState(false)
  const showsRate = asksRate || answers.call !== undefined
  const mayHaveRate = result ? !target.earlier : problem?.code === 'address_unsupported'
  const rateForm = showsRate ? (
    <RateForm answers={answers} onAnswer={answer} />
  ) : (
    mayHaveRate && <LinkButton onClick={() => setAsksRate(true)}>{texts.rate.open}</LinkButton>
  )
  const asksMaxAge = problem?.causeCode === 'feed_stale'
  const failure = problem ?? state.chainsProblem
  return (
    <>
      {failure && (
        <Notice tone="bad" title={problem ? texts.failed : texts.chainsFailed}>
          <p>{failure.detail}</p>
          <p className="text-ink-2">{failure.remedy}</p>
        </Notice>
      )}
      {asksMaxAge && <MaxAgeForm onAnswer={(maxAgeMs) => answer({ ...answers, maxAgeMs })} />}
      {state.needsChain && <Notice tone="ask" title={texts.askChain} />}
      <p role="status" className={busy ? 'text-ink-3 text-sm' : 'text-sm wrap-anywhere empty:hidden'}>
        {busy ? texts.loading : !problem && result?.summary}
      </p>
      {!result && rateForm}
      {!result && !busy && !showsRate && (
        <p className="text-ink-2 text-xs">
          {texts.otherChain}{' '}
          <TextLink href="/chain" target="_blank">
            {texts.chainsPage}
          </TextLink>
          {texts.otherChainRole}
        </p>
      )}
      {result && (
        <Found state={state} target={target} onAdd={onAdd} onClose={onClose} result={result}>
          {rateForm}
        </Found>
      )}
    </>
  )
}

function Found({ state, target, result, onAdd, onClose, children }: Props & { result: AddressResult; children: React.ReactNode }) {
  const { problem, busy, answers, answer } = state
  const [ticks, setTicks] = useState<Readonly<Record<string, boolean>>>({})
  const [typed, setTyped] = useState<Readonly<Record<string, string | undefined>>>({})
  const [takesLower, setTakesLower] = useState(false)
  const [acceptedExcess, setAcceptedExcess] = useState<string>()
  // After a refused answer, the earlier candidates no longer fit what the form shows.
  const candidates = useMemo(() => (problem ? [] : offerCandidates(result.candidates, target, answers)), [result, problem, target, answers])
  const chosen = candidates.filter((candidate) => ticks[keyOf(candidate)] ?? candidate.isSelected)
  const assumptions = [...new Set(chosen.flatMap((candidate) => candidate.assumptions))]
  const isMixed = needsLowerOfBoth(chosen, target)
  const excess = chosen.find((candidate) => candidate.excess)?.excess
  const reasons: [unknown, string][] = [
    [busy, texts.blocked.pending],
    [problem, texts.blocked.failed],
    [Object.values(typed).some((text) => text !== undefined), texts.blocked.unapplied],
    [result.questions.some((question) => question.answer === undefined && !question.isOptional), sourceTexts.blocked.question],
    [chosen.length === 0, texts.blocked.none],
    [chosen.length > roomIn(target), texts.blocked.tooMany(roomIn(target), MAX_SOURCES)],
    [isMixed && !takesLower, texts.blocked.mixed],
    [excess && excess !== acceptedExcess, texts.blocked.excess],
  ]
  return (
    <>
      {result.questions.map((question) => {
        const { field } = question
        const sent = String(answers[field] ?? question.answer ?? '')
        return (
          <QuestionField
            key={field}
            question={question}
            sent={sent}
            typed={typed[field]}
            onType={(text) => setTyped({ ...typed, [field]: text === sent ? undefined : text })}
            onAnswer={(text) => {
              setTyped({ ...typed, [field]: undefined })
              answer(withAnswer(answers, field, text))
            }}
          />
        )
      })}
      {candidates.length > 0 && (
        <CandidateList
          candidates={candidates}
          chosen={chosen}
          onChoose={(candidate, isChosen) => setTicks({ ...ticks, [keyOf(candidate)]: isChosen })}
        />
      )}
      {excess && (
        <Notice tone="warn" title={texts.excess.title}>
          <p>{excess}</p>
          <Checkbox
            checked={excess === acceptedExcess}
            label={texts.excess.accept}
            onCheckedChange={(isTicked) => setAcceptedExcess(isTicked ? excess : undefined)}
          />
        </Notice>
      )}
      {isMixed && (
        <Notice tone="ask" title={texts.mixed.title}>
          <p>{texts.mixed.text}</p>
          <Checkbox checked={takesLower} label={texts.mixed.lower} onCheckedChange={setTakesLower} />
        </Notice>
      )}
      {!problem && result.notes.length > 0 && (
        <ul aria-label={texts.notes} className="flex flex-col gap-1 text-ink-2 text-xs wrap-anywhere">
          {[...new Set(result.notes)].map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
      {children}
      <StepFooter>
        {assumptions.length > 0 && <Assumptions assumptions={assumptions} />}
        <Button variant="ghost" onClick={onClose}>
          {sourceTexts.cancel}
        </Button>
        <Button
          variant="primary"
          disabledReason={reasons.find(([applies]) => applies)?.[1]}
          onClick={() => onAdd({ ...result, candidates: chosen, lowerOfBoth: isMixed })}
        >
          {target.earlier ? sourceTexts.confirm : texts.add(chosen.length)}
        </Button>
      </StepFooter>
    </>
  )
}

/** What the user confirms by adding the sources. It has a row in the footer, so that it is in view whenever the button is. */
const Assumptions = ({ assumptions }: { assumptions: readonly string[] }) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls, and a keyboard must be able to scroll it
  <div tabIndex={0} className="max-h-[25dvh] w-full overflow-y-auto">
    <Notice tone="info" title={texts.assumptions}>
      {assumptions.map((assumption) => (
        <p key={assumption}>{assumption}</p>
      ))}
    </Notice>
  </div>
)

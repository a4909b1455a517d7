'use client'
import { Summary } from '../summary'
import { sourceTexts } from '../texts'
import type { Step } from '../use-step'
import { LinkButton } from './controls'
import { GuardSettings } from './guard-settings'

const texts = sourceTexts.second

/** What is read as the second number of a result, with its questions and its range. */
export function SecondSettings({ step: { second, pickSecond, proposal: first } }: { step: Step }) {
  if (!second) return null
  const { fault, ...proposal } = second.proposal
  // What also applies to the first number is said there.
  const doubts = proposal.doubts.filter((doubt) => !first.doubts.includes(doubt))
  return (
    <section aria-label={texts.title} className="flex flex-col gap-2 border-line border-t pt-3">
      <div className="flex items-center justify-between gap-2">
        <h3 className="font-medium text-xs">{texts.together}</h3>
        <LinkButton onClick={() => pickSecond(undefined)}>{texts.remove}</LinkButton>
      </div>
      <Summary
        proposal={{ ...proposal, doubts, optionalQuestions: [], ...(fault && fault.code !== first.fault?.code && { fault }) }}
        guards={second.guardForm.guards}
        combine={undefined}
        isPending={second.isPending}
        choose={second.choose}
        onStartOver={undefined}
      />
      <GuardSettings form={second.guardForm} onEdit={second.editGuards} />
    </section>
  )
}

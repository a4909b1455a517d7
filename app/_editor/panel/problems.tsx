'use client'
import { CircleCheck } from 'lucide-react'
import { TextLink } from '@/app/_ui/controls/text-link'
import { fixesOf } from '@/engine/core'
import { docsHref } from '../../_ui/docs-href'
import { FixButtons, ProblemFixes } from '../inspector/fix-buttons'
import { firstLine } from '../inspector/widgets/code/locate-issue'
import { ProblemMark } from '../show/problem-mark'
import { useStepName } from '../show/step-names'
import { useRevealProblem } from '../show/use-reveal-problem'
import { needsTrial } from '../state/can-offer-fix'
import { useEditor } from '../state/context'
import { shownProblems } from '../state/shown-problems'
import { editorTexts } from '../texts'

/** Each trial of a fix compiles the whole graph again after every edit. Later rows get their trial in the inspector of their brick. */
const MAX_TRIED_ROWS = 10

/** The index of all steps and problems, each with its location and its fix, if it has one. */
export function Problems() {
  const nameOf = useStepName()
  const revealProblem = useRevealProblem()
  const problems = useEditor(shownProblems)
  if (problems.length === 0)
    return (
      <p className="flex items-center gap-2 p-4 text-sm">
        <CircleCheck size={15} aria-hidden="true" className="text-ok" />
        {editorTexts.problemCount(0)}
      </p>
    )
  const untried = new Set(problems.filter((one) => fixesOf(one).some(needsTrial)).slice(MAX_TRIED_ROWS))
  return (
    <ul>
      {problems.map((one, index) => {
        const fixes = fixesOf(one)
        // Several fixes get a line of their own, so that they do not squeeze the message.
        const layout = fixes.length > 1 ? 'basis-full pb-1 pl-6.5' : 'max-lg:basis-full max-lg:pl-6.5 lg:max-w-1/3'
        return (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: the list is rebuilt by each compilation
            key={index}
            className="flex min-h-row flex-wrap items-center gap-x-3 gap-y-1 border-line border-t px-4 py-1 text-xs first:border-t-0"
          >
            <ProblemMark kind={one.kind} size={14} />
            {one.node === undefined ? (
              <span className="min-w-0 flex-1">{one.message}</span>
            ) : (
              <button
                type="button"
                className="group flex min-h-6 min-w-0 flex-1 items-center gap-3 rounded-2 text-left pointer-coarse:min-h-11"
                onClick={() => revealProblem(one)}
              >
                <span className="w-32 shrink-0 break-words font-medium group-hover:text-accent max-md:w-20">
                  {nameOf(one.inside?.node ?? one.node)}
                </span>
                <span className="min-w-0 flex-1">{firstLine(one.message)}</span>
              </button>
            )}
            {one.kind !== 'unfinished' && (
              <TextLink href={docsHref(one.code)} className="figures shrink-0 font-normal text-2xs">
                {one.code}
              </TextLink>
            )}
            {untried.has(one) ? (
              <FixButtons fixes={fixes.filter((fix) => !needsTrial(fix))} className={layout} />
            ) : (
              <ProblemFixes diagnostics={[one]} className={layout} />
            )}
          </li>
        )
      })}
    </ul>
  )
}

'use client'
import { ArrowRight, WandSparkles } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { firstLine } from '../inspector/widgets/code/locate-issue'
import { useStepName } from '../show/step-names'
import { useRevealProblem } from '../show/use-reveal-problem'
import { useEditor } from '../state/context'
import type { Problem } from '../state/problems'
import { nextStepOf } from '../state/shown-problems'
import { problemTexts } from '../texts/problems'
import { useFix } from '../use-fix'
import { useOfferedFixes } from '../use-offered-fixes'

/** The first step that the workflow still needs. A click leads to its field, or does it if there is nothing to enter or choose. */
export function NextStep() {
  const step = useEditor(nextStepOf)
  const nameOf = useStepName()
  const reveal = useRevealProblem()
  const applyFix = useFix()
  const [fix] = useOfferedFixes(step && !needsChoice(step) ? [step] : [])
  if (!step) return null
  const Icon = fix ? WandSparkles : ArrowRight
  const message = firstLine(step.message)
  const brick = step.node === undefined ? undefined : nameOf(step.inside?.node ?? step.node)
  return (
    <Button
      size="sm"
      variant="ghost"
      className="!shrink !text-accent min-w-0"
      title={message}
      icon={<Icon size={13} aria-hidden="true" className="shrink-0" />}
      onClick={() => (fix ? applyFix(fix) : reveal(step))}
    >
      <span className="truncate">{problemTexts.next(brick, fix?.title ?? message)}</span>
    </Button>
  )
}

/** A fix for a mistake, a setting or what to write is only a proposal, which the user should see beside its alternatives. */
const needsChoice = ({ kind, code, path, choices }: Problem): boolean =>
  kind === 'wrong' || path !== undefined || choices !== undefined || code === 'no_settle'

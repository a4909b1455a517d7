'use client'
import { ArrowRight, CircleAlert } from 'lucide-react'
import { type ReactElement, useState } from 'react'
import { Popover } from '@/app/_ui/overlays/popover'
import { firstLine } from '../inspector/widgets/code/locate-issue'
import { useStepName } from '../show/step-names'
import { useRevealProblem } from '../show/use-reveal-problem'
import type { Problem } from '../state/problems'
import { editorTexts } from '../texts'

const texts = editorTexts.missing

const MAX_SHOWN = 8

/** Lists what a workflow lacks before it can be deployed. Each line leads to its fix. It is mounted by a click, so it starts open. */
export function MissingList({ missing, trigger }: { missing: readonly Problem[]; trigger: ReactElement }) {
  const nameOf = useStepName()
  const reveal = useRevealProblem()
  const [open, setOpen] = useState(true)
  function goToFix(one: Problem) {
    setOpen(false)
    // This waits until the closing list has restored the focus.
    setTimeout(() => reveal(one))
  }
  return (
    <Popover open={open} onOpenChange={setOpen} label={texts.title} align="end" className="w-84 p-1.5" trigger={trigger}>
      <p className="px-2 pt-1 pb-1.5 text-ink-3 text-xs">{texts.title}</p>
      <ul>
        {missing.slice(0, MAX_SHOWN).map((one) => (
          <li key={`${one.code}.${one.node}.${one.port}.${one.path}.${one.inside?.node}`}>
            <button
              type="button"
              onClick={() => goToFix(one)}
              className="flex min-h-8 w-full items-center gap-2.5 rounded-2 px-2 py-1 text-left text-sm hover:bg-hover pointer-coarse:min-h-11"
            >
              <CircleAlert size={14} aria-hidden="true" className="shrink-0 text-bad" />
              <span className="min-w-0 flex-1">{texts.problem(one.node && nameOf(one.node), firstLine(one.message))}</span>
              <ArrowRight size={13} aria-hidden="true" className="shrink-0 text-ink-3" />
            </button>
          </li>
        ))}
      </ul>
    </Popover>
  )
}

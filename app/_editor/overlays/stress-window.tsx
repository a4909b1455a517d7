'use client'
import { RotateCw } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { toast } from '@/app/_ui/overlays/toast'
import { Window } from '@/app/_ui/overlays/window'
import type { Guard } from '@/engine/core'
import { withBricks } from '../catalogue/load-bricks'
import { undo } from '../commands/edit'
import { useRun } from '../commands/use-run'
import { findChainTrigger, pinPastInput } from '../dry-run/past/chosen'
import { useEditor, useEditorStore } from '../state/context'
import { StressReport } from '../stress/stress-report'
import { StressVerdict } from '../stress/stress-verdict'
import { stressTexts as texts } from '../stress/texts'
import { useStressTest } from '../stress/use-stress-test'
import { useFix } from '../use-fix'

/** The stress test of the graph shown. Adding a guard edits the graph, which runs the test again. */
export function StressWindow() {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const [given] = useState(() => pinPastInput(findChainTrigger(graph, store.getState().catalogue), store.getState().dry.past))
  const { test, runAgain } = useStressTest(graph, given)
  const [applied, setApplied] = useState<readonly string[]>([])
  const applyFix = useFix()
  const run = useRun()
  const close = () => store.getState().set({ overlay: undefined })

  const addGuard = ({ fix }: Guard) =>
    withBricks(store, fix.kind === 'insert' ? [fix.brick] : [], () =>
      applyFix(fix, () => {
        if (store.getState().history.present === graph) return
        if (fix.kind !== 'add-bricks') return setApplied([...applied, fix.title])
        // The new source has no URL yet, so the graph cannot be tested until the owner has entered one.
        store.getState().set({ overlay: undefined, aside: 'brick' })
        requestAnimationFrame(() => store.getState().canvas?.fitReadably())
        toast.warn(texts.enterUrl)
      }),
    )
  const undoGuard = () => {
    run(undo)
    setApplied(applied.slice(0, -1))
  }

  const lastApplied = applied.at(-1)
  return (
    <Window wide title={texts.title} text={texts.intro} onClose={close}>
      {lastApplied !== undefined && (
        <div className="flex items-center justify-between gap-3 rounded-3 bg-hover py-1 pr-1 pl-3 text-xs">
          <span className="min-w-0 break-words">{texts.applied(lastApplied)}</span>
          <Button size="sm" variant="ghost" className="shrink-0" onClick={undoGuard}>
            {texts.undo}
          </Button>
        </div>
      )}
      <div className="flex items-center justify-between gap-3">
        <p role="status" className="min-w-0 font-medium text-sm [overflow-wrap:anywhere]">
          <StressVerdict test={test} />
        </p>
        <Button
          size="sm"
          className="shrink-0"
          icon={<RotateCw size={13} aria-hidden="true" />}
          busy={test.state === 'running'}
          onClick={runAgain}
        >
          {texts.again}
        </Button>
      </div>
      {test.state === 'failed' && <p className="text-ink-2 text-xs">{test.problem.remedy}</p>}
      {test.state === 'done' && <StressReport result={test.result} onGuard={addGuard} />}
      <TextLink href="/docs/testing#stress-test" target="_blank" className="self-start text-xs">
        {texts.help}
      </TextLink>
    </Window>
  )
}

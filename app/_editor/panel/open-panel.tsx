'use client'
import { ChevronDown } from 'lucide-react'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { Tabs } from '@/app/_ui/controls/tabs'
import { useEditor, useEditorStore } from '../state/context'
import { countProblems, shownProblems } from '../state/shown-problems'
import type { PanelTab } from '../state/store'
import { editorTexts } from '../texts'
import { CallData } from './call-data'
import { NextStep } from './next-step'
import { PerWorker } from './per-worker'
import { Problems } from './problems'
import { RunStatus } from './run-status'
import { Steps } from './steps'

/** The expanded panel, with tabs for workers, steps, call data and problems. */
export function OpenPanel({ tab }: { tab: PanelTab }) {
  const store = useEditorStore()
  const problems = useEditor(shownProblems)
  const problemCount = countProblems(problems)
  const problemsTab =
    problemCount === 0 && problems.length > 0 ? { label: editorTexts.toDo } : { label: editorTexts.panel.problems, count: problemCount }
  const steps = useEditor((state) => (state.dry.run.state === 'done' ? Object.keys(state.dry.run.result.steps).length : 0))
  const texts = editorTexts.panel
  return (
    <section aria-label={texts.label} className="@container flex h-bottom shrink-0 flex-col border-line border-t bg-panel">
      <Tabs
        className="min-h-0 flex-1"
        contentClassName="overflow-auto"
        label={texts.label}
        value={tab}
        onValueChange={(panel) => store.getState().set({ panel })}
        tabs={[
          { value: 'workers', label: texts.workers, content: <PerWorker /> },
          { value: 'steps', label: texts.steps, ...(steps > 0 ? { count: steps } : {}), content: <Steps /> },
          { value: 'calls', label: texts.calls, content: <CallData /> },
          { value: 'problems', ...problemsTab, content: <Problems /> },
        ]}
        end={
          <>
            {/* The tabs keep their width, and a long message is cut. */}
            <div className="flex max-w-[calc(100cqw-25rem)] items-center gap-4 overflow-hidden whitespace-nowrap">
              <NextStep />
              <RunStatus />
            </div>
            <IconButton
              size="sm"
              side="top"
              label={texts.close}
              icon={<ChevronDown size={14} aria-hidden="true" />}
              onClick={() => store.getState().set({ panel: undefined })}
            />
          </>
        }
      />
    </section>
  )
}

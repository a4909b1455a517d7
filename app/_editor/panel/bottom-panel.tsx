'use client'
import { ChevronUp } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { ErrorBoundary } from '@/app/_ui/layout/error-boundary'
import { lazyComponent } from '../../_ui/lazy-component'
import { ProblemMark } from '../show/problem-mark'
import { useEditor, useEditorStore } from '../state/context'
import { countProblems, shownProblems } from '../state/shown-problems'
import type { PanelTab } from '../state/store'
import { editorTexts } from '../texts'

const OpenPanel = lazyComponent(() => import('./open-panel').then(({ OpenPanel }) => OpenPanel), {
  fallback: <div className="h-bottom shrink-0 border-line border-t bg-panel" />,
})
const CompileStatus = lazyComponent(() => import('./compile-status').then(({ CompileStatus }) => CompileStatus))
const RunStatus = lazyComponent(() => import('./run-status').then(({ RunStatus }) => RunStatus))
const NextStep = lazyComponent(() => import('./next-step').then(({ NextStep }) => NextStep))
const RunNotice = lazyComponent(() => import('./run-notice').then(({ RunNotice }) => RunNotice))
const AllowedHostsFilter = lazyComponent(() => import('./allowed-hosts-filter').then((found) => found.AllowedHostsFilter), { rare: true })

/** The panel below the canvas, with problems, workers, steps and call data. When it is collapsed, it shows one status line. */
export function BottomPanel() {
  const tab = useEditor((state) => state.panel)
  const hasRun = useEditor((state) => state.dry.run.state !== 'none')
  const hasPrivateHost = useEditor((state) => state.compiled.result.diagnostics.some(({ code }) => code === 'inner_host'))
  return (
    <div className="flex shrink-0 flex-col max-md:flex-col-reverse">
      {hasRun && <RunNotice />}
      {hasPrivateHost && <AllowedHostsFilter />}
      {tab === undefined ? (
        <Strip />
      ) : (
        <ErrorBoundary key={tab}>
          <OpenPanel tab={tab} />
        </ErrorBoundary>
      )}
    </div>
  )
}

function Strip() {
  const store = useEditorStore()
  const problems = useEditor(shownProblems)
  const empty = useEditor((state) => state.history.present.nodes.length === 0)
  const Status = useEditor((state) => state.dry.run.state === 'done') ? RunStatus : CompileStatus
  const texts = editorTexts.panel
  const open = (panel: PanelTab) => store.getState().set({ panel })
  const count = countProblems(problems)
  const isOnlyUnfinished = count === 0 && problems.length > 0
  const kind = problems.some((one) => one.kind === 'wrong') ? 'wrong' : 'warning'
  return (
    <section
      aria-label={texts.label}
      className="flex h-strip shrink-0 items-center gap-1 overflow-hidden border-line border-t bg-panel px-2 text-xs max-md:hidden [main:has([data-guide=asks])_&]:hidden"
    >
      <Button
        size="sm"
        variant="ghost"
        onClick={() => open('problems')}
        icon={count > 0 ? <ProblemMark kind={kind} isDecorative /> : undefined}
      >
        {isOnlyUnfinished ? editorTexts.toDo : editorTexts.problemCount(count)}
      </Button>
      {(['workers', 'steps', 'calls'] as const).map((tab) => (
        <Button key={tab} size="sm" variant="ghost" className="text-ink-3" onClick={() => open(tab)}>
          {texts[tab]}
        </Button>
      ))}
      <span className="ml-auto flex min-w-0 items-center gap-4 pr-1 text-ink-2">
        {!empty && <NextStep />}
        {empty ? editorTexts.empty.missing : <Status />}
        <IconButton
          size="sm"
          side="top"
          label={texts.open}
          icon={<ChevronUp size={14} aria-hidden="true" />}
          onClick={() => open('problems')}
        />
      </span>
    </section>
  )
}

'use client'
import { CirclePause, Play, SlidersHorizontal, Square, StepForward, X } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { WorkerSquare } from '@/app/_graph/marks/worker-squares'
import { describeWorker } from '@/app/_graph/marks/workers'
import { Button } from '@/app/_ui/controls/button'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { Kbd } from '@/app/_ui/controls/kbd'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { cx } from '../../_ui/cx'
import { formatCount } from '../../_ui/format'
import { useCanvasCover } from '../canvas/use-canvas-cover'
import * as dryRunCommands from '../commands/dry-run'
import { useRun } from '../commands/use-run'
import { useStepName } from '../show/step-names'
import { useEditor, useEditorStore } from '../state/context'
import type { Pause } from '../state/dry-run'
import { editorTexts } from '../texts'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { DemoDataLabel } from './demo-data-label'
import { PastButton } from './past/past-button'
import { RunResult } from './result/run-result'
import { useRerunOnFaults } from './use-rerun-on-faults'
import { marksOf } from './view'

/** The bar above the canvas during a dry run: its result or progress, whose values are shown, and its controls. */
export function DryRunBar() {
  const texts = dryRunPanelTexts
  const state = useEditor((state) => state.dry.run.state)
  const recording = useEditor((state) => state.dry.recording)
  const runCommand = useRun()
  const coverRef = useCanvasCover()
  useRerunOnFaults()
  if (state === 'none' && !recording) return null
  return (
    <div
      ref={coverRef}
      data-covers-canvas
      className="pointer-events-none absolute inset-x-3 top-2 z-brick flex flex-col items-start gap-1.5"
    >
      {recording && (
        <p className="pointer-events-auto flex max-w-full items-center gap-2 rounded-3 border border-line bg-warn-soft py-1 pr-1 pl-3 text-xs">
          <span className="min-w-0">{(recording.copy ? texts.recordingOfCopy : texts.recording)(formatCount(recording.number))}</span>
          <Button size="sm" variant="ghost" onClick={() => runCommand(dryRunCommands.leaveRecording)}>
            {texts.commands.leaveRecording}
          </Button>
        </p>
      )}
      {state !== 'none' && <ResultCard />}
      {!recording && <TriggerInput />}
    </div>
  )
}

/** Shows the input with which a chain trigger started the dry run. */
function TriggerInput() {
  const start = useEditor(({ dry: { run } }) => (run.state === 'done' ? run.result.start : undefined))
  if (!start) return null
  return (
    <p
      className={cx(
        'pointer-events-auto flex max-w-full items-center gap-2 rounded-3 border border-line py-1 pr-1 pl-3 text-xs',
        start.kind === 'wakes' ? 'bg-raised' : 'bg-warn-soft',
      )}
    >
      <span className="min-w-0">{start.message}</span>
      <PastButton className="shrink-0" />
    </p>
  )
}

function ResultCard() {
  const texts = dryRunPanelTexts
  const store = useEditorStore()
  const run = useEditor((state) => state.dry.run)
  const showsFaults = useEditor((state) => state.aside === 'faults')
  const runCommand = useRun()
  // The previous result stays while the next run is in progress, so that the bar keeps its size and a field its focus.
  const shown = run.state === 'running' ? run.before : run
  return (
    <section aria-label={texts.result} className="pointer-events-auto w-full rounded-3 border border-line bg-raised shadow-2">
      <div aria-live="polite" className="max-h-48 overflow-y-auto border-line border-b px-3 py-2 empty:hidden">
        {shown?.state === 'done' && <RunResult run={shown} />}
        {shown?.state === 'failed' && (
          <ErrorState
            isBare
            title={texts.failed}
            what={shown.message}
            remedy={shown.remedy}
            code={shown.code}
            onRetry={() => runCommand(dryRunCommands.dryRun)}
          />
        )}
      </div>
      <div className="flex items-center justify-end gap-1 p-1">
        {run.state !== 'failed' && <Toolbar />}
        <Button
          size="sm"
          aria-expanded={showsFaults}
          className="shrink-0 max-md:hidden"
          icon={<SlidersHorizontal size={12} aria-hidden="true" />}
          onClick={() => store.getState().set({ aside: showsFaults ? 'brick' : 'faults' })}
        >
          {texts.faults}
        </Button>
        <IconButton
          size="sm"
          label={editorTexts.top.leave}
          icon={<X size={14} aria-hidden="true" />}
          onClick={() => runCommand(dryRunCommands.endDryRun)}
        />
      </div>
    </section>
  )
}

function Toolbar() {
  const texts = dryRunPanelTexts
  const store = useEditorStore()
  const { run, n, seenBy } = useEditor((state) => state.dry)
  const runCommand = useRun()
  const result = run.state === 'done' ? run.result : run.state === 'running' ? run.before?.result : undefined
  const choose = (worker: string | undefined) => {
    const { dry, set } = store.getState()
    set({ dry: { ...dry, seenBy: worker } })
  }
  return (
    <div role="toolbar" aria-label={texts.seenBy} className="flex min-w-0 flex-1 flex-wrap items-center gap-x-0.5 gap-y-1 pl-1 text-xs">
      <DemoDataLabel />
      <span className="mx-1 shrink-0 text-ink-3">{texts.seenBy}</span>
      <WorkerToggle chosen={seenBy === undefined} onChoose={() => choose(undefined)}>
        {texts.all(result?.committee.n ?? n)}
      </WorkerToggle>
      {result &&
        run.state === 'done' &&
        marksOf(result).map((mark) => (
          <WorkerToggle key={mark.id} chosen={seenBy === mark.id} title={describeWorker(mark)} onChoose={() => choose(mark.id)}>
            <WorkerSquare state={mark.state} />
            {mark.name}
          </WorkerToggle>
        ))}
      {run.state === 'running' && (
        <>
          <span role="status" className="shrink-0 whitespace-nowrap px-2 text-ink-3">
            {texts.runningText(n)}
          </span>
          <span aria-hidden="true" className="shrink-0 px-1 text-ink-2">
            <Elapsed sinceMs={run.startedAtMs} />
          </span>
          <Button
            size="sm"
            icon={<Square size={11} aria-hidden="true" />}
            onClick={() => runCommand(dryRunCommands.stopDryRun)}
            className="shrink-0"
          >
            {texts.stop}
            <Kbd keys="Escape" className="max-sm:hidden" />
          </Button>
        </>
      )}
      {run.state === 'done' && run.pause && <Paused pause={run.pause} />}
    </div>
  )
}

/** Shows where the dry run is paused, with the buttons to step and to continue. */
function Paused({ pause }: { pause: Pause }) {
  const texts = dryRunPanelTexts
  const nameOf = useStepName()
  const runCommand = useRun()
  return (
    <span className="ml-1 flex shrink-0 items-center gap-1.5 border-line border-l pl-2">
      <CirclePause size={14} aria-hidden="true" className="text-accent" />
      <span className="max-w-80 truncate font-medium">{texts.pausedBefore(nameOf(pause.next))}</span>
      <Button size="sm" icon={<StepForward size={12} aria-hidden="true" />} onClick={() => runCommand(dryRunCommands.stepDryRun)}>
        {texts.stepShort}
        <Kbd keys="." className="max-sm:hidden" />
      </Button>
      <Button size="sm" icon={<Play size={12} aria-hidden="true" />} onClick={() => runCommand(dryRunCommands.continueDryRun)}>
        {texts.continueShort}
        <Kbd keys="F8" className="max-sm:hidden" />
      </Button>
    </span>
  )
}

function WorkerToggle({
  chosen,
  onChoose,
  title,
  children,
}: {
  chosen: boolean
  onChoose: () => void
  title?: string
  children: ReactNode
}) {
  return (
    <button
      type="button"
      aria-pressed={chosen}
      title={title}
      onClick={onChoose}
      className={cx(
        'flex h-6 shrink-0 items-center gap-1.5 rounded-2 px-1.5 hover:bg-hover pointer-coarse:h-11',
        chosen && 'bg-press font-medium',
      )}
    >
      {children}
    </button>
  )
}

/** The elapsed time of a dry run, to a tenth of a second. */
function Elapsed({ sinceMs }: { sinceMs: number }) {
  const [nowMs, setNowMs] = useState(sinceMs)
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 100)
    return () => clearInterval(timer)
  }, [])
  return <span className="figures">{dryRunPanelTexts.elapsed((Math.max(0, nowMs - sinceMs) / 1000).toFixed(1))}</span>
}

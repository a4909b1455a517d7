'use client'
import { FlaskConical, Play } from 'lucide-react'
import { useMemo } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import { dryRun } from '../../commands/dry-run'
import { useRun, useShell } from '../../commands/use-run'
import { useDryResult } from '../../panel/use-dry-result'
import { useSimulation } from '../../panel/use-simulation'
import { LargePortValue } from '../../show/port-value'
import { goToStep, stepName, useStepName } from '../../show/step-names'
import { useAgreedFormat } from '../../show/use-agreed-format'
import { CompareButtons } from '../../source/compare-buttons'
import { useEditor, useEditorStore } from '../../state/context'
import type { CompletedDryRun, PartialRun, TriedValue } from '../../state/dry-run'
import { dryRunPanelTexts as texts } from '../../texts/dry-run-panels'
import { agreedValue, isOutdated, outcomeSentence } from '../view'
import { leadingValueOf } from './leading-value'
import { resultSentences } from './result-sentences'
import { hasOutputs, type RunFacts, runFactsOf } from './run-facts'
import { RunRefusal } from './run-refusal'
import { testedValuesOf } from './tested-values'
import { TryValues } from './try-values'

/** A dry run’s result in words: what it would do and why, or where it stopped. Beside that, the user can try other values. */
export function RunResult({ run }: { run: CompletedDryRun }) {
  const catalogue = useEditor((state) => state.catalogue)
  const isEdited = useEditor((state) => isOutdated(run.graph, state.history.present))
  const isRunning = useEditor((state) => state.dry.run.state === 'running')
  const facts = useMemo(() => runFactsOf(run, catalogue), [run, catalogue])
  const { result, partial, pause, trial } = run
  const tested = trial?.tested ?? testedValuesOf(facts)
  const isRefused = !result.ok && result.stoppedAt === undefined
  const doubts = new Set(result.diagnostics.flatMap(({ code, message }) => (code === 'doubtful_input' ? message : [])))
  return (
    <div className="flex min-w-0 flex-1 flex-col gap-1.5">
      <div className="flex flex-wrap items-center gap-x-4 gap-y-1.5">
        <AgreedFigure run={run} isStale={isEdited || isRunning} />
        <div className={cx('wrap-anywhere min-w-0 flex-1 basis-56 text-xs', (isEdited || isRunning) && 'text-ink-3')}>
          {isRefused ? <RunRefusal run={run} offersFixes={!isEdited} /> : <Sentences run={run} facts={facts} />}
          {partial && !pause && !isRefused && <StoppedAt partial={partial} />}
          {agreedValue(result) && <CommitteeLine run={run} />}
          {!partial && !isEdited && result.ok && !hasOutputs(run.compiled) && <p className="text-ink-3">{texts.noOutputsYet}</p>}
          {[...doubts].map((message) => (
            <p key={message} className="text-warn">
              {message}
            </p>
          ))}
          {!isEdited && <CompareButtons className="mt-1" />}
        </div>
        {tested.length > 0 && !isEdited && !pause && <TryValues tested={tested} trial={trial?.values ?? []} facts={facts} />}
        {isEdited && <OutdatedNotice />}
      </div>
      {trial && <TrialNotice values={trial.values} />}
    </div>
  )
}

function AgreedFigure({ run, isStale }: { run: CompletedDryRun; isStale: boolean }) {
  const catalogue = useEditor((state) => state.catalogue)
  const agreed = leadingValueOf(run, catalogue)
  const format = useAgreedFormat(run, agreed)
  if (!agreed) return null
  const label = run.result.unverified?.includes(agreed.node) ? texts.pickedValue : texts.agreedValue
  return (
    <div className={cx('max-w-64', isStale && 'text-ink-3')}>
      <p className="text-2xs text-ink-3">{[label, agreed.label].filter(Boolean).join(' · ')}</p>
      <p data-testid="agreed-value">
        <LargePortValue value={agreed.value} {...format} />
      </p>
    </div>
  )
}

function CommitteeLine({ run: { result } }: { run: CompletedDryRun }) {
  const isUnverified = result.unverified?.includes(agreedValue(result)?.node ?? '')
  return <p className="text-ink-3">{isUnverified ? texts.mustVerify : outcomeSentence(result)}</p>
}

function Sentences({ run, facts }: { run: CompletedDryRun; facts: RunFacts }) {
  const catalogue = useEditor((state) => state.catalogue)
  const { writes, effects } = useDryResult(run, useSimulation(run))
  // The writes of a paused run are still to come, so only the bricks that ran are described.
  const ranSteps = new Map([...facts.steps].filter(([id]) => !run.pause || run.pause.ran.has(id)))
  const sentences = resultSentences({
    facts: { ...facts, steps: ranSteps },
    parts: [...writes, ...effects],
    catalogue,
    nameOf: (id) => stepName(run.graph, catalogue, id),
  })
  return sentences.map((sentence) => (
    <p key={sentence} className="font-strong text-md">
      {sentence}
    </p>
  ))
}

/** Says at which unfinished brick the run stopped, with a link to it. */
function StoppedAt({ partial: { blocker } }: { partial: PartialRun }) {
  const store = useEditorStore()
  const nameOf = useStepName()
  const node = blocker?.node
  const exists = useEditor((state) => state.history.present.nodes.some(({ id }) => id === node))
  if (!blocker || node === undefined || !exists) return <p className="text-sm">{texts.stoppedEarly}</p>
  return (
    <p className="text-sm">
      {texts.stoppedAt}{' '}
      <button type="button" className="rounded-1 font-medium text-accent underline" onClick={() => goToStep(store.getState(), node)}>
        {nameOf(node)}
      </button>
      {texts.stoppedBecause(blocker.message)}
    </p>
  )
}

function TrialNotice({ values }: { values: readonly TriedValue[] }) {
  const shell = useShell()
  return (
    <p className="flex flex-wrap items-center gap-x-2 rounded-2 bg-warn-soft py-0.5 pr-0.5 pl-2 text-xs">
      <FlaskConical size={13} aria-hidden="true" className="shrink-0 text-warn" />
      <span className="wrap-anywhere min-w-0 flex-1">{texts.trial.notice(values.map(({ text }) => text))}</span>
      <Button size="sm" onClick={() => shell.dryRun({ kind: 'try', trial: [] })}>
        {texts.trial.leave}
      </Button>
    </p>
  )
}

function OutdatedNotice() {
  const perform = useRun()
  return (
    <p className="flex items-center gap-2 text-ink-2 text-xs">
      {texts.outdated}
      <Button size="sm" icon={<Play size={12} aria-hidden="true" />} onClick={() => perform(dryRun)}>
        {texts.runAgain}
      </Button>
    </p>
  )
}

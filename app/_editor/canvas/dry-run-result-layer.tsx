'use client'
import { ViewportPortal } from '@xyflow/react'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { expandGraph, rowKeyOf } from '@/engine/core'
import { dryRun } from '../commands/dry-run'
import { useRun } from '../commands/use-run'
import { haveSettingsChanged } from '../dry-run/changed-faults'
import { agreedValue, isOutdated, outcomeSentence } from '../dry-run/view'
import { FixButtons } from '../inspector/fix-buttons'
import { LargePortValue } from '../show/port-value'
import { useAgreedFormat } from '../show/use-agreed-format'
import { CompareButtons } from '../source/compare-buttons'
import { refusedSources } from '../source/refusals'
import { useEditor } from '../state/context'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { dryRunResultBox } from './dry-run-result-box'
import { useZoneOutlines } from './elements-context'
import { useBrickLayouts } from './nodes/brick-layouts-context'

/** The headline result of a dry run: the agreed value and how it was reached, or why there is none and what to do. */
export function DryRunResultLayer() {
  const texts = dryRunPanelTexts
  const run = useEditor((state) => state.dry.run)
  const graph = useEditor((state) => state.history.present)
  const settingsChanged = useEditor((state) => haveSettingsChanged(state.dry))
  const brickLayouts = useBrickLayouts()
  const zoneOutlines = useZoneOutlines()
  const perform = useRun()
  const format = useAgreedFormat()
  if (run.state !== 'done' && run.state !== 'failed') return null
  const agreed = run.state === 'done' ? agreedValue(run.result) : undefined
  // The run paused before the agreement. The dry run’s bar shows where.
  if (run.state === 'done' && run.pause && !agreed) return null
  // The run succeeded without needing an agreement, so there is no failure to show.
  if (run.state === 'done' && run.result.ok && !agreed) return null
  const boxes = graph.nodes.flatMap(({ id, position }) => {
    const brickLayout = brickLayouts.get(id)
    return brickLayout ? [{ ...position, width: brickLayout.width, height: brickLayout.height }] : []
  })
  const outdated = run.state === 'done' && (settingsChanged || isOutdated(run.graph, graph))
  const fixes = run.state === 'done' && !outdated ? run.result.reason?.fixes : undefined
  const hasRefusals = run.state === 'done' && !outdated && refusedSources(run).length > 0
  const doubts = run.state === 'done' ? run.result.diagnostics.filter(({ code }) => code === 'doubtful_input') : []
  const isUnverified = agreed && brickLayouts.get(agreed.node)?.isUnverified
  const { x, y, width, height } = dryRunResultBox(agreed ? 'agreed' : 'refused', zoneOutlines, boxes)
  return (
    <ViewportPortal>
      <div className="nopan nodrag absolute flex flex-col justify-end" style={{ left: x, top: y, width, height, pointerEvents: 'all' }}>
        {outdated && <p className="pl-3 text-warn text-xs italic">{texts.outdated}</p>}
        {run.state === 'failed' ? (
          <ErrorState title={texts.failed} what={run.message} remedy={run.remedy} code={run.code} onRetry={() => perform(dryRun)} />
        ) : agreed ? (
          <div className="pl-3">
            <p className="text-ink-3 text-xs">
              {[isUnverified ? texts.pickedValue : texts.agreedValue, rowKeyOf(expandGraph(run.graph), agreed.node)]
                .filter(Boolean)
                .join(' · ')}
            </p>
            <p data-testid="agreed-value">
              <LargePortValue value={agreed.value} {...format} />
            </p>
            <p className="text-xs">{isUnverified ? texts.mustVerify : outcomeSentence(run.result)}</p>
            {[...new Set(doubts.map(({ message }) => message))].map((message) => (
              <p key={message} className="text-warn text-xs">
                {message}
              </p>
            ))}
            {!run.result.ok && <p className="text-bad text-xs">{run.result.reason?.message}</p>}
            {!run.result.ok && fixes && <FixButtons fixes={fixes} className="mt-1" />}
            {!outdated && <CompareButtons className="mt-1" />}
          </div>
        ) : (
          <ErrorState
            title={run.result.report ? texts.errorAnswer : texts.refused}
            what={run.result.reason?.message ?? ''}
            remedy={run.result.reason?.remedy}
            code={run.result.reason?.code}
            action={fixes?.length ? <FixButtons fixes={fixes} /> : hasRefusals && <CompareButtons />}
          />
        )}
      </div>
    </ViewportPortal>
  )
}

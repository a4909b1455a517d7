import { type BacktestResult, describeSetting, expandGraph, type Graph, isSameSetting, type Setting, settingOf } from '@/engine/core'
import { Button } from '../_ui/button'
import { ToneText } from '../_ui/tone-text'
import { findSubject } from './backtest-subject'
import { backtestTexts as texts } from './texts'

interface Props {
  /** The workflow as it is now, after any setting that was applied. */
  graph: Graph
  gate: NonNullable<BacktestResult['gate']>
  selected: Setting
  /** The setting that the workflow had when the backtest started. */
  original: Setting
  onRestore: () => void
}

/** Says whether the workflow has the selected setting. It reads the graph, because an edit can be refused. */
export function ApplyStatus({ graph, gate, selected, original, onRestore }: Props) {
  const now = findSubject(graph).subject?.gate
  const isApplied = now !== undefined && isSameSetting(settingOf(now), selected)
  const isOriginal = isSameSetting(selected, original)
  const refusal = expandGraph(graph).parents.has(gate.node) ? texts.insideCustomBrick : texts.notApplied
  return (
    <div className="flex min-h-6 items-center justify-between gap-2 text-xs">
      <p role="status" className="min-w-0">
        {isApplied ? (
          <ToneText tone={isOriginal ? 'neutral' : 'ok'}>
            {(isOriginal ? texts.unchanged : texts.applied)(describeSetting(selected))}
          </ToneText>
        ) : (
          <ToneText tone="warn">{refusal}</ToneText>
        )}
      </p>
      {!isOriginal && (
        <Button size="sm" variant="ghost" className="shrink-0" title={describeSetting(original)} onClick={onRestore}>
          {texts.restore}
        </Button>
      )}
    </div>
  )
}

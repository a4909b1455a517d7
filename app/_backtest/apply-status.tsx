import { type BacktestResult, describeSetting, expandGraph, type Graph, isSameSetting, type Setting, settingOf } from '@/engine/core'
import { Button } from '../_ui/button'
import { ToneText } from '../_ui/tone-text'
import { findSubject } from './backtest-subject'
import { backtestTexts as texts } from './texts'

interface Props {
  /** The workflow as it is now, after any setting that was applied. */
  graph: Graph
  gate: NonNullable<BacktestResult['gate']>
  /** The setting that the user picked last, if any. */
  picked: Setting | null
  /** The setting that the workflow had when the sheet opened. */
  original: Setting
  onRestore: () => void
}

/** Shows which setting the workflow has. It reads the graph, because an edit can be refused. */
export function ApplyStatus({ graph, gate, picked, original, onRestore }: Props) {
  const found = findSubject(graph).subject?.gate
  const current = found ? settingOf(found) : original
  const isChanged = !isSameSetting(current, original)
  const refusal = expandGraph(graph).parents.has(gate.node) ? texts.insideCustomBrick : texts.notApplied
  return (
    <div className="flex min-h-6 items-center justify-between gap-2 text-xs">
      <p role="status" className="min-w-0">
        {picked && !isSameSetting(picked, current) ? (
          <ToneText tone="warn">{refusal}</ToneText>
        ) : (
          <ToneText tone={isChanged ? 'ok' : 'neutral'}>{(isChanged ? texts.applied : texts.unchanged)(describeSetting(current))}</ToneText>
        )}
      </p>
      {isChanged && (
        <Button size="sm" variant="ghost" className="shrink-0" title={describeSetting(original)} onClick={onRestore}>
          {texts.restore}
        </Button>
      )}
    </div>
  )
}

import { formatClock } from '@/app/_ui/format'
import { Check } from './check'
import { checkTexts as texts } from './texts'

/**
 * The result of the last dry run. It is `old` if the workflow was edited since, `sample` if it used sample data, `mocked` if it used
 * pinned or edited values, and `faults` if it was refused while the user injected faults. `calls` holds each report’s data, and only a
 * run on real data has it.
 */
export type LastDryRun =
  | { state: 'none'; calls?: undefined }
  | { state: 'old' | 'sample' | 'mocked' | 'faults'; atMs: number; calls?: undefined }
  | { state: 'passed' | 'refused'; atMs: number; calls?: readonly { node: string; payload: string }[] }

const TONES = { none: 'warn', passed: 'ok', refused: 'bad', old: 'warn', sample: 'warn', mocked: 'warn', faults: 'neutral' } as const

/** Returns the tone and the label of a dry run’s status, and the sentence that explains it. */
export const describeDryRun = (last: LastDryRun) => ({
  tone: TONES[last.state],
  label: texts.dryRun(texts.dryRunIs[last.state]),
  title: last.state === 'none' ? undefined : texts.dryRunMeans[last.state](formatClock(last.atMs).slice(0, 5)),
})

/** How the sheet reaches the editor’s dry run. */
export interface DryRunControl {
  isRunning: boolean
  start: () => void
  /** Closes the sheet, behind which the result is shown. */
  show: () => void
}

/** The status of the last dry run. A click starts one if that could tell something new, and otherwise shows the result. */
export function DryRunCheck({ last, control }: { last: LastDryRun; control?: DryRunControl | undefined }) {
  if (control?.isRunning) return <Check tone="run" label={texts.dryRun(texts.running)} onClick={control.show} />
  const isDue = last.state === 'none' || last.state === 'old' || last.state === 'sample'
  return <Check {...describeDryRun(last)} onClick={isDue ? control?.start : control?.show} />
}

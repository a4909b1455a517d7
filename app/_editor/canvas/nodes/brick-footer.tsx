'use client'
import { CircleAlert, CircleCheck, CircleDashed, CirclePause, Loader, Split } from 'lucide-react'
import { useShallow } from 'zustand/react/shallow'
import type { BrickLayout } from '@/app/_graph/brick-layout'
import { cx } from '@/app/_ui/cx'
import type { PortValues } from '@/bricks/kit'
import { traitsOf } from '@/bricks/kit/chains/chain-id'
import { isBrickFinished } from '../../dry-run/progress'
import { staleReason } from '../../dry-run/stale-reason'
import { valueNameOf } from '../../frequency/condition-subject'
import { useSs58Prefix } from '../../show/use-chains'
import { exactNumberOf, formatElapsed, formatPortValue } from '../../show/values'
import { useEditor } from '../../state/context'
import type { CompletedDryRun, DryRun } from '../../state/dry-run'
import { cardTexts } from '../../texts/cards'
import { dryRunPanelTexts } from '../../texts/dry-run-panels'
import { type BrickOutcome, branchTaken, outcomeOf, sourceOf, stepIdsOf } from './brick-outcome'
import { rowOutcomesOf } from './row-outcomes'

/** Shows a brick’s progress during a dry run, and afterwards its outcome, value and duration. */
export function BrickFooter({ brickLayout, id }: { brickLayout: BrickLayout; id: string }) {
  const state = useEditor((state) => state.dry.run.state)
  if (state === 'running') return <Progress brickLayout={brickLayout} id={id} />
  return state === 'done' ? <Outcome brickLayout={brickLayout} id={id} /> : null
}

function Progress({ brickLayout, id }: { brickLayout: BrickLayout; id: string }) {
  const n = useEditor((state) => state.dry.n)
  const steps = useEditor(
    useShallow(({ dry: { run } }) => (run.state === 'running' ? stepIdsOf(run.graph, id).map((step) => run.progress[step]) : [])),
  )
  const outputs = useEditor(useShallow(({ dry: { run } }) => (run.state === 'running' ? outputsSoFar(run, brickLayout, id) : {})))
  const prefix = useSs58Prefix()
  const texts = dryRunPanelTexts
  const [value, type, name] = mainValue(brickLayout, outputs)
  const startedSteps = steps.filter((step) => step !== undefined)
  const hasStarted = startedSteps.length > 0
  const isFinished = hasStarted && steps.every((step) => step !== undefined && isBrickFinished(step, n))
  const failed = startedSteps.some((step) => isBrickFinished(step, n) && step.faults >= step.ended)
  const counts = startedSteps.flatMap(({ once, ended }) => (once ? [] : [ended]))
  const Icon = !hasStarted ? CircleDashed : failed ? CircleAlert : isFinished ? CircleCheck : Loader
  // Progress does not tell a skipped step from one that ran, so a custom brick turns green only with the result.
  const tone = failed ? 'text-bad' : isFinished && !brickLayout.isCustom ? 'text-ok' : 'text-ink-3'
  return (
    <footer className="brick-footer">
      <Icon size={13} aria-hidden="true" className={cx('shrink-0', tone)} />
      <span className={cx('figures min-w-0 flex-1 truncate text-xs', !hasStarted && 'text-ink-3')}>
        {!hasStarted
          ? texts.waits
          : value === undefined
            ? isFinished
              ? (branchTaken(brickLayout, outputs) ?? cardTexts.done)
              : texts.running
            : formatPortValue(value, type, { prefix, name, short: exactNumberOf(value, type) !== undefined })}
      </span>
      {counts.length > 0 && <span className="figures text-2xs text-ink-3">{texts.endedOf(Math.min(...counts), n)}</span>}
    </footer>
  )
}

function outputsSoFar({ graph, progress }: Extract<DryRun, { state: 'running' }>, brickLayout: BrickLayout, id: string): PortValues {
  if (!brickLayout.isCustom) return progress[id]?.outputs ?? {}
  return Object.fromEntries(
    brickLayout.ports.flatMap(({ id: name, side }) => {
      const { node, port } = sourceOf(graph, { node: id, port: name })
      const value = side === 'right' ? progress[node]?.outputs[port] : undefined
      return value === undefined ? [] : [[name, value]]
    }),
  )
}

function Outcome({ brickLayout, id }: { brickLayout: BrickLayout; id: string }) {
  const run = useEditor((state) => state.dry.run)
  const seenBy = useEditor((state) => state.dry.seenBy)
  const catalogue = useEditor((state) => state.catalogue)
  const stale = useEditor(({ dry, history }) => (dry.run.state === 'done' ? staleReason(dry.run.graph, history.present, id) : undefined))
  const prefix = useSs58Prefix()
  if (run.state !== 'done') return null
  const { pause } = run
  const steps = stepIdsOf(run.graph, id)
  const outcome = outcomeOf(run, catalogue, id, seenBy)
  const { state, trace, slots, shortfall } = outcome
  const isPartlyRun = pause && brickLayout.isCustom && steps.some((step) => pause.ran.has(step))
  if (pause && !steps.every((step) => pause.ran.has(step)) && !(isPartlyRun && state === 'fault'))
    return <PendingFooter next={steps.includes(pause.next)} />
  const rows = rowOutcomesOf(run, catalogue, id, seenBy)
  const failedRows = rows?.filter((row) => row.state === 'fault').map(({ key }) => key) ?? []
  const [succeeded, failed] = [state === 'ok', state === 'fault' || failedRows.length > 0]
  const rowsText =
    rows && (failedRows.length > 0 ? cardTexts.rowsFailed(failedRows) : succeeded ? cardTexts.rowsReady(rows.length) : undefined)
  // Every target of a brick has a slot, and the first one’s gas is shown.
  const writes = slots.filter((slot) => slots.find(({ node }) => node === slot.node) === slot && traitsOf(slot.chain).hasGas)
  const gas = writes.reduce((sum, { deliveryGas }) => sum + deliveryGas, 0)
  const nameOf = (port: string) => valueNameOf({ node: id, port }, run.graph, catalogue) ?? port
  // A green check mark would read as “the condition holds”, whichever branch was taken.
  const hasBranched = succeeded && trace !== undefined && branchTaken(brickLayout, trace.outputs) !== undefined
  const SuccessIcon = hasBranched ? Split : CircleCheck
  const Icon = failed ? CircleAlert : succeeded ? SuccessIcon : CircleDashed
  const tone = stale || hasBranched ? 'text-ink-3' : failed ? 'text-bad' : succeeded ? 'text-ok' : 'text-ink-3'
  return (
    <footer
      title={stale ?? (shortfall ? run.result.reason?.message : (trace?.fault?.message ?? trace?.reason))}
      className={cx('brick-footer', stale && 'italic')}
    >
      <Icon size={13} aria-hidden="true" className={cx('shrink-0', tone)} />
      <span className={cx('figures min-w-0 flex-1 truncate text-xs', stale && 'text-ink-3')}>
        {shortfall ? dryRunPanelTexts.refused : (rowsText ?? formatOutcome(brickLayout, outcome, prefix, nameOf))}
      </span>
      {stale !== undefined ? (
        <span className="shrink-0 text-2xs text-ink-3">{dryRunPanelTexts.stale}</span>
      ) : rows ? null : writes.length > 0 ? (
        <span className="figures text-2xs text-ink-3">{gas.toLocaleString('en-US')} gas</span>
      ) : (
        trace?.ms !== undefined && <span className="figures text-2xs text-ink-3">{formatElapsed(trace.ms)}</span>
      )}
    </footer>
  )
}

/** The footer of a brick that a paused dry run has not reached. */
function PendingFooter({ next }: { next: boolean }) {
  const Icon = next ? CirclePause : CircleDashed
  return (
    <footer className="brick-footer">
      <Icon size={13} aria-hidden="true" className={cx('shrink-0', next ? 'text-accent' : 'text-ink-3')} />
      <span className={cx('min-w-0 flex-1 truncate text-xs', next ? 'text-accent' : 'text-ink-3')}>
        {next ? dryRunPanelTexts.runsNext : dryRunPanelTexts.notYet}
      </span>
    </footer>
  )
}

function formatOutcome(
  brickLayout: BrickLayout,
  { trace, slots, isPartial }: BrickOutcome,
  prefix: number | undefined,
  nameOf: (port: string) => string,
): string {
  const hasWrites = slots.length > 0
  if (!trace) return hasWrites ? cardTexts.ready : cardTexts.notRun
  if (trace.state === 'fault') return trace.fault?.code ?? 'fault'
  if (trace.state === 'skipped') return isPartial ? cardTexts.partlySkipped : cardTexts.skipped
  if (hasWrites) return cardTexts.ready
  if (trace.items) return cardTexts.items(trace.items.length)
  const [value, type, port] = mainValue(brickLayout, trace.outputs)
  const name = port && nameOf(port)
  return value === undefined
    ? (branchTaken(brickLayout, trace.outputs) ?? cardTexts.done)
    : formatPortValue(value, type, { prefix, name, short: exactNumberOf(value, type) !== undefined })
}

/** Returns a brick’s main output value with its type and its port’s name. */
function mainValue(
  brickLayout: BrickLayout,
  outputs: PortValues | CompletedDryRun['result']['agreed'][string],
): [value: unknown, type: string | undefined, name: string | undefined] {
  const [port, value] =
    Object.entries(outputs).find(([name]) => brickLayout.ports.some((one) => one.id === name && one.type !== 'signal')) ?? []
  return [value, brickLayout.ports.find((one) => one.id === port && one.side === 'right')?.type, port]
}

'use client'
import { CircleAlert, CircleCheck, CircleDashed, CloudOff, RotateCw } from 'lucide-react'
import { PaymentsTable } from '@/app/_features/runs/result/payments-table'
import { describeResult, paymentRowsOf } from '@/app/_format/results/describe-result'
import { Button } from '@/app/_ui/controls/button'
import { CopyButton } from '@/app/_ui/controls/copy-button'
import { MonoId } from '@/app/_ui/display/mono'
import { Table } from '@/app/_ui/display/table'
import { traitsOf } from '@/bricks/kit/chains/chain-id'
import { readCallPayload } from '@/bricks/kit/substrate/call-payload'
import { type DryRunResult, expandGraph, formatArgument, type GraphNode } from '@/engine/core'
import type { SimulatedSlot } from '../../_schemas'
import { formatCount, formatUtc } from '../../_ui/format'
import { ss58Of } from '../show/accounts'
import { useStepName } from '../show/step-names'
import { useChainName, useSs58Prefix } from '../show/use-chains'
import { useEditor } from '../state/context'
import type { CompletedDryRun } from '../state/dry-run'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { formatFee } from './format-fee'
import { readCall } from './read-call'
import { useDryResult } from './use-dry-result'
import { type Simulation, useSimulation } from './use-simulation'

type Slot = NonNullable<DryRunResult['report']>['slots'][number]

/** The write for each chain: the decoded call, whether its target would accept it, its cost, and its bytes. */
export function CallData() {
  const run = useEditor((state) => state.dry.run)
  if (run.state === 'running') return <p className="p-4 text-ink-3 text-sm">{dryRunPanelTexts.looking}</p>
  if (run.state !== 'done') return <p className="p-4 text-ink-3 text-sm">{dryRunPanelTexts.noRun}</p>
  if (run.pause) return <PausedBeforeCalls next={run.pause.next} />
  return run.result.report ? <Calls run={run} report={run.result.report} /> : <NoCalls run={run} />
}

function PausedBeforeCalls({ next }: { next: string }) {
  const nameOf = useStepName()
  return <p className="p-4 text-ink-2 text-sm">{dryRunPanelTexts.noCallsYet(nameOf(next))}</p>
}

function NoCalls({ run }: { run: CompletedDryRun }) {
  const { effects } = useDryResult(run, useSimulation(run))
  const { reason } = run.result
  return (
    <div className="flex flex-col gap-1 p-4 text-sm">
      {effects.length > 0 && <p className="wrap-anywhere font-strong">{describeResult(effects)}</p>}
      <p className="text-ink-2">{reason ? `${dryRunPanelTexts.noCalls} ${reason.message}` : dryRunPanelTexts.noCalls}</p>
    </div>
  )
}

function Calls({ run, report }: { run: CompletedDryRun; report: NonNullable<DryRunResult['report']> }) {
  const nameOf = useStepName()
  const chainName = useChainName()
  const simulation = useSimulation(run)
  const { writes, effects } = useDryResult(run, simulation)
  const parts = [...writes, ...effects]
  const payments = paymentRowsOf(parts)
  return (
    <ul className="flex flex-col divide-y divide-line">
      <li className="min-w-0">
        <p className="px-4 py-2 text-xs">
          <span className="mr-3 font-strong text-sm">{describeResult(parts)}</span>{' '}
          {parts.some(({ key }) => key !== undefined) && <span className="text-ink-3">{dryRunPanelTexts.calls.paidIds}</span>}
        </p>
        {payments.length > 0 && <PaymentsTable payments={payments} />}
      </li>
      {report.slots.map((slot) => (
        <li key={slot.slot} className="min-w-0 p-4">
          <p className="flex flex-wrap items-baseline gap-x-4 gap-y-1 text-xs">
            <span className="font-strong text-sm">{nameOf(slot.node)}</span>
            <span className="text-ink-3">{chainName(slot.chain)}</span>
            {traitsOf(slot.chain).hasContracts && <MonoId id={slot.safe ?? slot.receiver} />}
            <span className="text-ink-3">{dryRunPanelTexts.calls.validUntil(formatUtc(report.validUntilMs))}</span>
          </p>
          <SimulationOutcome simulation={simulation} slot={slot} />
          {readCallPayload(slot.payload)?.isMessage && <p className="mt-1 text-ink-2 text-xs">{dryRunPanelTexts.calls.message}</p>}
          <Call slot={slot} node={expandGraph(run.graph).graph.nodes.find(({ id }) => id === slot.node)} />
          <div className="mt-2 flex items-start gap-2">
            <code className="figures max-h-24 min-w-0 flex-1 overflow-y-auto break-all rounded-2 border border-line bg-field px-2.5 py-2 text-2xs leading-relaxed">
              {slot.payload}
            </code>
            <CopyButton text={slot.payload} label={dryRunPanelTexts.calls.copy} />
          </div>
          <p className="mt-1 flex items-center gap-2 text-2xs text-ink-3">
            {dryRunPanelTexts.calls.digest} <MonoId id={slot.digest} head={18} tail={8} />
          </p>
        </li>
      ))}
    </ul>
  )
}

/** Shows whether the target accepted the write in a simulated call. */
function SimulationOutcome({ simulation, slot }: { simulation: Simulation; slot: Slot }) {
  const texts = dryRunPanelTexts.calls
  if (simulation.state === 'loading')
    return (
      <p role="status" className="mt-2 flex items-center gap-2 text-ink-3 text-xs">
        <CircleDashed size={14} aria-hidden="true" /> {texts.asking}
      </p>
    )
  if (simulation.state === 'failed')
    return (
      <p role="alert" className="mt-2 flex flex-wrap items-center gap-2 text-xs">
        <CloudOff size={14} aria-hidden="true" className="text-warn" />
        {simulation.problem.detail} {simulation.problem.remedy}
        <Button size="sm" icon={<RotateCw size={12} aria-hidden="true" />} onClick={simulation.again}>
          {texts.again}
        </Button>
      </p>
    )
  const found = simulation.slots.find((one) => one.slot === slot.slot)
  return found ? <Verdict found={found} /> : null
}

const VERDICT_STYLES = {
  accepted: [CircleCheck, 'text-ok'],
  reverted: [CircleAlert, 'text-bad'],
  unreachable: [CloudOff, 'text-warn'],
  not_deployed: [CircleDashed, 'text-warn'],
  not_simulated: [CircleDashed, 'text-warn'],
} as const

function Verdict({ found }: { found: SimulatedSlot }) {
  const texts = dryRunPanelTexts.calls
  const [Icon, tone] = VERDICT_STYLES[found.state]
  return (
    <div className="mt-2 text-xs">
      <p className="flex flex-wrap items-center gap-x-4 gap-y-1">
        <span className={`flex items-center gap-1.5 font-medium ${tone}`}>
          <Icon size={14} aria-hidden="true" />
          {texts.states[found.state]}
        </span>
        {found.created && <span className="text-ink-3">{texts.created}</span>}
        {found.gas !== null && <span className="figures">{texts.gas(formatCount(found.gas))}</span>}
        {found.feeWei !== null && (
          <span className="figures">{formatFee(found.feeWei, found.nativeSymbol, found.feeUsd, found.nativeDecimals)}</span>
        )}
        {found.groupFeeds !== undefined && <span className="text-ink-3">{texts.groupShare(found.groupFeeds)}</span>}
      </p>
      {found.reason !== undefined && (
        <p className="mt-1 text-ink-2">
          {found.reason} {found.remedy}
        </p>
      )}
    </div>
  )
}

function Call({ slot, node }: { slot: Slot; node: GraphNode | undefined }) {
  const texts = dryRunPanelTexts.calls
  const catalogue = useEditor((state) => state.catalogue)
  const prefix = useSs58Prefix()
  const call = readCall(slot, node, catalogue)
  if (!call) return <p className="figures mt-2 text-xs">{slot.interface}</p>
  if (slot.safe)
    return (
      <ol
        aria-label={texts.safeCalls}
        className="mt-2 max-w-190 list-decimal rounded-2 border border-line py-1.5 pr-4 pl-9 text-xs leading-relaxed"
      >
        {call.args.map(({ name, value }) => (
          <li key={name} className="wrap-anywhere">
            {formatArgument(value)}
          </li>
        ))}
      </ol>
    )
  const rows = call.args.map((arg, index) => ({ ...arg, key: String(index), label: arg.name ?? `arg${index}` }))
  return (
    <div className="mt-2 max-w-190 rounded-2 border border-line">
      <p className="figures border-line border-b px-4 py-1.5 text-xs">{call.name}</p>
      <Table
        caption={texts.table(call.name)}
        rows={rows}
        rowKey={({ key }) => key}
        empty={texts.noArguments}
        columns={[
          { id: 'name', head: texts.argument, cell: ({ label }) => label },
          { id: 'type', head: texts.type, cell: ({ type }) => <span className="figures text-ink-3">{type}</span> },
          {
            id: 'value',
            head: texts.value,
            numeric: true,
            className: 'break-all',
            cell: ({ value, type }) => ss58Of(value, type, prefix) ?? formatArgument(value),
          },
        ]}
      />
    </div>
  )
}

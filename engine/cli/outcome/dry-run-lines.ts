import { splitReason } from '../../../bricks/kit/warning'
import type { DryRunOutcome } from '../../analysis/dry-run/dry-outcome'
import { awaitedWrites } from '../../protocol/attest/after-write'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick, typeOf } from '../../workflow/compile/resolve'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { tableLines } from '../terminal/print-table'
import { actionLines, demoDataLines, describeActions, unverifiedLines } from './describe-actions'
import { formatWireValue } from './format-value'

/** The dry run of a workflow that compiles. */
export interface CompiledDryRun {
  result: DryRunOutcome
  /** Undefined if the run ended before or at the agreement. */
  tail: TailResult | undefined
  bundle: Bundle
  catalogue: Catalogue
}

const VERDICTS = {
  inlier: 'agrees',
  outlier: 'disagrees',
  late: 'was late',
  abstained: 'has no value',
  crashed: 'crashed',
  equivocated: 'signed two values',
} as const

/** Says what a dry run would write or send, or why it would not, and then where its data is not real. */
export function outcomeLines(run: CompiledDryRun): string[] {
  const { result, tail, bundle, catalogue } = run
  const { start, sample, stoppedAt } = result
  const actions = tail && stoppedAt === undefined ? describeActions(tail, bundle, catalogue) : []
  return [
    ...actions.flatMap((action) => actionLines('Would', action)),
    ...assumptionLines(run),
    ...reasonLines(run, actions.length > 0),
    ...sourceErrorLines(result),
    ...(sample
      ? ['This run uses sample data. No source was contacted, and its values are made up.']
      : demoDataLines(bundle.content, catalogue)),
    ...(start ? [`${start.message}${start.kind === 'sample' && !sample ? ' Add --past newest to use a real one.' : ''}`] : []),
  ]
}

/** Returns what the run has assumed about each write that has steps after it. */
function assumptionLines({ result, bundle }: CompiledDryRun): string[] {
  const writes = awaitedWrites(bundle.content, result.report?.slots ?? [])
  return [...new Set(writes.flatMap((write) => ownEntryOf(result.steps, write)?.reason ?? []))]
}

function reasonLines(run: CompiledDryRun, hasActions: boolean): string[] {
  const { result, tail, bundle } = run
  const { ok, reason, stoppedAt, observations } = result
  // A run that goes ahead although one of its branches failed has no reason in its result.
  if (!reason) return tail?.code === undefined ? [] : [tail.reason, ...failedBrickLines(run), `  What to do: ${tail.remedy}`]
  if (stoppedAt !== undefined) {
    const step = bundle.content.plan.steps.find(({ id }) => id === stoppedAt)
    return [reason.message, ...(step ? [`  ${nameOf(step, run)}: ${describeStep(step, run)}`] : []), `  ${reason.remedy}`]
  }
  if (ok) {
    const headline = hasActions ? 'Nothing would be written to a chain.' : 'Skipped: nothing would be written or sent.'
    return [headline, `  Reason: ${reason.message}`, `  ${reason.remedy}`]
  }
  const status = observations.length === 0 ? 'Not started' : tail ? 'Failed' : 'Refused'
  return [
    hasActions ? 'Failed: the answer reports an error.' : `${status}: nothing would be written or sent.`,
    ...failedBrickLines(run),
    `  Cause: ${reason.message}`,
    `  What to do: ${reason.remedy}`,
  ]
}

function failedBrickLines(run: CompiledDryRun): string[] {
  const failed = run.bundle.content.plan.steps.filter(({ id }) => ownEntryOf(run.result.steps, id)?.state === 'fault')
  return failed.map((step) => `  Failing brick: ${nameOf(step, run)}`)
}

function sourceErrorLines({ sourceErrors, ok, sample }: DryRunOutcome): string[] {
  if (!sourceErrors || (ok && !sample)) return []
  return [
    ...sourceErrors.causes.map(({ cause, sources }) => `  ${cause}: ${sources.join(', ')}`),
    ...(sourceErrors.hasSample && !sample ? ['  Add --sample to run with sample data.'] : []),
  ]
}

/** Says how many workers agree, and what each one observed. */
export function agreementLines({ result, bundle, catalogue }: CompiledDryRun): string[] {
  const { observations, quorum, committee, stoppedAt } = result
  const { steps } = bundle.content.plan
  const endsBeforeVote = steps.some(({ id, part }) => id === stoppedAt && (part === 'head' || part === 'trigger'))
  if (observations.length === 0 || endsBeforeVote) return []
  const unverified = unverifiedLines(bundle.content, catalogue)
  const verdicts = unverified.length > 0 ? { ...VERDICTS, inlier: 'counts' } : VERDICTS
  const rows = observations.map(({ city, judged, values, offPercent, tookMs }) => {
    const observed = Object.entries(values).flatMap(([node, ports]) => {
      const inputs = steps.find(({ id }) => id === node)?.inputs ?? {}
      const off = ownEntryOf(offPercent, node)
      const shown = Object.entries(ports).map(([port, value]) => {
        const from = ownEntryOf(inputs, port) ?? { node, port }
        return formatWireValue(typeAt(bundle, from.node, from.port), value, from.port)
      })
      return shown.length === 0 ? [] : `${shown.join('; ')}${off && Number(off) !== 0 ? ` (${off} % off)` : ''}`
    })
    return [`  ${city}`, verdicts[judged], tookMs === null ? '' : `${tookMs} ms`, observed.join('; ')]
  })
  if (unverified.length === 0) return [describeQuorum(quorum, committee.n), ...tableLines(rows)]
  return [
    `${quorum.got} of ${committee.n} workers have a result that counts; the quorum is ${quorum.needed}.`,
    ...tableLines(rows),
    ...unverified,
  ]
}

function describeQuorum({ got, needed }: DryRunOutcome['quorum'], n: number): string {
  if (n === 1) return got === 1 ? 'The only worker has a result.' : 'The only worker has no result.'
  const agree =
    got === n
      ? `All ${n} workers agree`
      : got === 0
        ? `None of the ${n} workers agree`
        : `${got} of ${n} workers agree${got === 1 ? 's' : ''}`
  return `${agree}; ${needed} ${needed === 1 ? 'is' : 'are'} needed.`
}

/** Lists what each brick did. Bricks before the agreement are shown as one worker ran them. */
export function stepLines(run: CompiledDryRun): string[] {
  const { steps } = run.bundle.content.plan
  return ['Steps:', ...tableLines(steps.map((step) => [`  ${nameOf(step, run)}`, describeStep(step, run)]))]
}

const nameOf = ({ id, brick, version }: BundleStep, { catalogue }: CompiledDryRun): string =>
  `${findBrick(catalogue, brick, version)?.title ?? brick} (${id})`

function describeStep({ id, kind, part }: BundleStep, { result, tail, bundle }: CompiledDryRun): string {
  const trace = ownEntryOf(result.steps, id)
  if (trace?.fault) return `failed: ${trace.fault.message}`
  const outputs = part === 'frontier' ? ownEntryOf(result.agreed, id) : trace?.outputs
  if (!outputs) return part === 'frontier' && result.stoppedAt === undefined ? 'no agreed value' : 'not run'
  if (part !== 'frontier' && trace?.state === 'skipped') return trace.reason ? `skipped: ${trace.reason}` : 'skipped'
  if (kind === 'settle' || kind === 'effect')
    return tail?.kind === 'fail' ? 'not run' : `would be ${kind === 'settle' ? 'written' : 'sent'}`
  const ports = Object.entries(outputs).filter(([port]) => typeAt(bundle, id, port)?.kind !== 'signal')
  const values = ports.map(
    ([port, value]) => `${ports.length > 1 ? `${port}: ` : ''}${formatWireValue(typeAt(bundle, id, port), value, port)}`,
  )
  // Warnings are printed with the diagnostics.
  const { note } = splitReason(part === 'frontier' ? '' : (trace?.reason ?? ''))
  return [values.join('; '), note].filter(Boolean).join(' · ') || (part === 'frontier' ? 'no agreed value' : 'done')
}

function typeAt({ content: { types } }: Bundle, node: string, port: string) {
  const type = ownEntryOf(types, `${node}.${port}`)
  return type === undefined ? undefined : typeOf(type)
}

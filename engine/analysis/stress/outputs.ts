import { isPrice, type PortValues, plainValues, serializeValue, type Value } from '../../../bricks/kit'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import type { Bundle } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

/** What a write or an effect does in one run. */
export interface Output {
  /** Equal for two runs exactly if they write or send the same. */
  key: string
  /** For a list whose rows are paid independently: the id and calls of each row that is not held. */
  payments?: ReadonlySet<string>
  /** For such a list: the number of rows that are held. */
  held?: number
  /** The values at the brick’s inputs, formatted for display. */
  value: string
  /** True for an error answer, and for an effect on the branch that handles a failure, such as a message that a source is down. */
  reportsFailure: boolean
}

/** Returns the writes and effects that a run performs, by brick. */
export function outputsOf({ content }: Bundle, catalogue: Catalogue, tail: TailResult): Map<string, Output> {
  const { kind, reports, traces } = tail
  const trigger = content.plan.steps.find(({ part }) => part === 'trigger')?.id
  const outputs = new Map<string, Output>()
  const afterFailure = new Set<string>()
  for (const step of content.plan.steps) {
    const trace = traces[step.id]
    if (trace?.state !== 'ok') continue
    const from = Object.values(step.inputs).map(({ node }) => node)
    const handlesFailure = step.kind === 'flow' && from.some((node) => traces[node] && traces[node].state !== 'ok')
    if (handlesFailure || from.some((node) => afterFailure.has(node))) afterFailure.add(step.id)
    const { run: _signal, ...inputs } = trace.inputs
    const payload = reports.find(({ node }) => node === step.id)?.payload
    const isEffect = kind !== 'fail' && findBrick(catalogue, step.brick, step.version)?.effect !== undefined
    if (payload === undefined && !isEffect) continue
    const isAnswer = content.settlements.some(({ node, answer }) => node === step.id && answer)
    // An answer’s inputs from the trigger are the same in every run, and would push the response out of a finding’s truncated text.
    const shown = Object.entries(inputs).filter(([port]) => !isAnswer || step.inputs[port]?.node !== trigger)
    const value = describeValues(Object.fromEntries(shown))
    const reportsFailure = isAnswer ? tail.reportsFailure === true : isEffect && afterFailure.has(step.id)
    // A list’s first report has only its first rows.
    const rows = tail.lists?.get(step.id)?.rows
    const payments = rows?.flatMap(({ key, calls, refusal }) =>
      refusal ? [] : [key, ...calls.flatMap(({ to, value, data }) => [to, value, data])].join(),
    )
    outputs.set(step.id, {
      key: payments?.toSorted().join() ?? payload ?? value,
      value,
      reportsFailure,
      ...(rows && { payments: new Set(payments), held: rows.filter(({ refusal }) => refusal).length }),
    })
  }
  return outputs
}

/** Formats port values. A price counts as its amount, because its time and its list of sources differ between equally good runs. */
export function describeValues(values: PortValues): string {
  const ports = Object.entries(plainValues(values))
  return ports.map(([port, value]) => (ports.length > 1 ? `${port}: ${describeValue(value)}` : describeValue(value))).join(', ')
}

const describeValue = (value: Value): string => (isPrice(value) ? value.amount : typeof value === 'string' ? value : serializeValue(value))

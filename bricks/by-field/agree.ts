import { type AgreeRule, formatType, type PortValues, type Value } from '../kit'
import { largestDeviation, type ReportedValue } from '../kit/agree'
import { describeSecondsIn } from '../kit/time/seconds-in-value'
import type { ByFieldConfig } from './config'
import { type FieldPlan, planFields } from './fields'

/** Returns a field’s port name, or undefined if its name is not valid for a port. */
export const portOf = (name: string): string | undefined =>
  /^[A-Za-z][A-Za-z0-9_]{0,63}$/.test(name) && name !== 'value' ? name : undefined

/**
 * Assesses each field with its own strategy over all workers. Only workers whose values are accepted in every field are combined, so that
 * one quorum supports the whole record.
 */
export const agreeByField: AgreeRule<ByFieldConfig> = (votes, config, policy, inputTypes) => {
  const plans = planFields(config, inputTypes?.value)
  const fields = plans.map((plan) => {
    const reported = votes.flatMap(({ worker, inputs: { value } }): ReportedValue[] => {
      const read = value === undefined ? undefined : plan.read(value)
      return read === undefined ? [] : [{ worker, value: read }]
    })
    return { plan, reported, ...plan.strategy.assess(reported, policy) }
  })
  const judgements = votes.map(({ worker }) => ({
    worker,
    inlier: fields.length > 0 && fields.every(({ accepted, inliers = accepted }) => inliers.has(worker)),
    offPercent: largestDeviation(fields.map(({ percentDeviations }) => percentDeviations.get(worker) ?? null)),
  }))
  const counted = new Set(votes.map(({ worker }) => worker).filter((worker) => fields.every(({ accepted }) => accepted.has(worker))))
  const refuse = (message: string, got: number) => ({ ok: false as const, message, got, need: policy.q, judgements })

  const [worst] = fields.toSorted((a, b) => a.accepted.size - b.accepted.size)
  if (!worst) return refuse('There is no field to agree on.', 0)
  if (worst.accepted.size < policy.q)
    return refuse(
      `“${worst.plan.name}”: ${worst.accepted.size} of ${votes.length} workers ${worst.acceptedPhrase}; ${policy.q} are needed.`,
      worst.accepted.size,
    )
  if (counted.size < policy.q)
    return refuse(
      `${counted.size} of ${votes.length} workers agree on every field; ${policy.q} are needed. The field with the least agreement is “${worst.plan.name}”.`,
      counted.size,
    )
  const agreed: [FieldPlan, Value][] = []
  for (const { plan, reported } of fields) {
    const accepted = reported.filter(({ worker }) => counted.has(worker))
    const value = plan.strategy.combine(accepted, policy)
    if (value === undefined) return refuse(`“${plan.name}”: the workers reported no value.`, counted.size)
    agreed.push([plan, plan.write(value)])
  }
  // A record’s times have their unit already, but JSON has only numbers.
  if (inputTypes?.value?.kind !== 'record') {
    const seconds = agreed.map(([{ name, type }, value]) => describeSecondsIn(type, value, `“${name}”`)).find(Boolean)
    if (seconds !== undefined) return refuse(`${seconds} Read it as a decimal, and give it its unit with a Time brick.`, counted.size)
  }
  const outputs: PortValues = { value: Object.fromEntries(agreed.map(([{ name }, value]): [string, Value] => [name, value])) }
  for (const [{ name }, value] of agreed) {
    const port = portOf(name)
    if (port !== undefined && value !== null) outputs[port] = value
  }
  return { ok: true, outputs, judgements }
}

/** Returns the output types: the whole record as `value`, and one port per field. */
export function outputsOf(plans: readonly FieldPlan[]): Record<string, string> {
  const outputs: Record<string, string> = {
    value: formatType({ kind: 'record', fields: Object.fromEntries(plans.map(({ name, type }) => [name, type])) }),
  }
  for (const { name, type } of plans) {
    const port = portOf(name)
    if (port !== undefined) outputs[port] = formatType(type.kind === 'optional' ? type.of : type)
  }
  return outputs
}

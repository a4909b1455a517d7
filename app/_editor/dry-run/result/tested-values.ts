import { isPrice, type PortValues } from '@/bricks/kit'
import type { PortRef } from '@/engine/core'
import { readEdited } from '../../inspector/data/edited-value'
import type { TestedValue, Trial, TriedValue } from '../../state/dry-run'
import { downstreamOf } from '../plan-order'
import { hasDecided, type RanStep, type RunFacts } from './run-facts'

/**
 * Returns the values that the run’s decisions have tested, each once. A value is traced back through the bricks that only check it or agree
 * on it, so that another value in its place passes the same checks and reaches every reader.
 */
export function testedValuesOf(facts: RunFacts): TestedValue[] {
  const deciders = [...facts.steps.values()].filter((step) => hasDecided(step, facts))
  const origins = deciders.flatMap(({ inputs }) => Object.values(inputs).map((source) => originOf(source, facts)))
  const tested = origins.flatMap((origin): [string, TestedValue][] => {
    const step = facts.steps.get(origin.node)
    const value = step?.trace?.outputs[origin.port]
    const type = facts.typeOf(origin)
    if (!step || !canBeReplaced(step) || value === undefined || type === undefined || type === 'signal') return []
    const typed = isPrice(value) ? { type: 'decimal', value: value.amount } : { type, value }
    return [[keyOf(origin), { ...origin, ...typed }]]
  })
  return [...new Map(tested).values()]
}

export const keyOf = ({ node, port }: PortRef): string => `${node}.${port}`

/** A constant is a setting, a step in a loop has many values, and an agree brick’s value does not come from running it. */
function canBeReplaced({ part, loop, inputs }: RanStep): boolean {
  const isConstant = part !== 'trigger' && Object.keys(inputs).length === 0
  return !isConstant && loop === undefined && part !== 'frontier'
}

function originOf(output: PortRef, facts: RunFacts): PortRef {
  const step = facts.steps.get(output.node)
  const source = step?.inputs.value
  return step && source && output.port === 'value' && passesValueOn(step) ? originOf(source, facts) : output
}

function passesValueOn({ kind, definition, config }: RanStep): boolean {
  const { gate, hold, checksAge, limitsValue, passesValue } = definition?.flow ?? {}
  return kind === 'agree' || Boolean(gate || hold || checksAge || limitsValue || passesValue?.(config))
}

/** Reads typed text as another value of a tested one’s type, or returns why it is invalid. */
export function readTried({ node, port, type }: TestedValue, text: string, nowMs: number): TriedValue | { refusal: string } {
  const read = readEdited(type, text, nowMs)
  return read.ok ? { node, port, text, value: read.value } : { refusal: read.message }
}

/** Adds a value to a trial. Tried values that are computed from it are dropped, because they would hide its effect. */
export function withTried(trial: readonly TriedValue[], added: TriedValue, { steps }: RunFacts): TriedValue[] {
  const affected = downstreamOf([...steps.values()], [added.node])
  const kept = trial.filter(({ node, port }) => (node === added.node ? port !== added.port : !affected.has(node)))
  return [...kept, added]
}

/** Returns the trial of a run, given the values that could be tried before it. Without tried values, there is none. */
export function trialOf(values: readonly TriedValue[], testedBefore: readonly TestedValue[], facts: RunFacts): Trial | undefined {
  if (values.length === 0) return undefined
  const added = testedValuesOf(facts).filter((tested) => !testedBefore.some((earlier) => keyOf(earlier) === keyOf(tested)))
  return { values, tested: [...testedBefore.filter(({ node }) => facts.steps.has(node)), ...added] }
}

/** Returns a trial’s values by step and port. */
export function triedOutputs(trial: readonly TriedValue[]): Record<string, PortValues> {
  const byStep = new Map<string, PortValues>()
  for (const { node, port, value } of trial) byStep.set(node, { ...byStep.get(node), [port]: value })
  return Object.fromEntries(byStep)
}

import { formatNumber, isNumberText } from '@/app/_ui/format-number'
import { exactNumberOf, formatPortValue } from '../../show/values'
import { upstreamOf } from '../plan-order'
import { hasDecided, isOutputStep, type RanStep, type RunFacts } from './run-facts'

/** Writes and messages that share their fate and its cause. */
export interface OutputGroup {
  /** What decided, as the first clause of a sentence. It is empty if nothing did. */
  cause: string
  happens: boolean
  steps: RanStep[]
}

type NameOf = (id: string) => string

/** Groups a run’s writes and messages by what decided whether they happen. */
export function groupOutputs(facts: RunFacts, nameOf: NameOf): OutputGroup[] {
  const groups = new Map<string, OutputGroup>()
  for (const step of [...facts.steps.values()].filter(isOutputStep)) {
    const happens = step.trace?.state === 'ok'
    const cause = happens ? decisionsBefore(step, facts, nameOf) : whyHeldBack(step, facts, nameOf)
    const key = `${happens} ${cause}`
    groups.set(key, { cause, happens, steps: [...(groups.get(key)?.steps ?? []), step] })
  }
  return [...groups.values()]
}

/** Says what the last brick of a workflow without outputs found. Returns undefined if it has no value. */
export function describeLastStep(facts: RunFacts, nameOf: NameOf): string | undefined {
  const last = [...facts.steps.values()].findLast(({ trace, inputs }) => trace?.state === 'ok' && Object.keys(inputs).length > 0)
  if (!last) return undefined
  if (hasDecided(last, facts) && last.trace?.reason) return describeDecision(last, facts, nameOf)
  const typeOf = (port: string) => facts.typeOf({ node: last.id, port })
  const output = Object.entries(last.trace?.outputs ?? {}).find(([port]) => typeOf(port) !== 'signal')
  if (!output) return undefined
  const [port, value] = output
  const isDocument = typeof value === 'object' && exactNumberOf(value, typeOf(port)) === undefined
  return `${nameOf(last.id)} returned ${isDocument ? formatPortValue(value, typeOf(port), { short: true }) : showValue(value, typeOf(port))}`
}

/** Names the branches that let a step run. Bricks that compare with earlier runs are named only if there is no branch. */
function decisionsBefore({ id }: RanStep, facts: RunFacts, nameOf: NameOf): string {
  const steps = [...facts.steps.values()]
  const upstream = upstreamOf(steps, id)
  const deciders = steps.filter((step) => upstream.has(step.id) && step.loop === undefined && step.trace?.reason && hasDecided(step, facts))
  const branches = deciders.filter(({ kind }) => kind === 'flow')
  // A dry run has no earlier value, so a brick that filters a feed’s updates always lets it pass.
  const named = branches.length > 0 ? branches : deciders.filter(({ definition }) => !definition?.flow?.gate && !definition?.flow?.hold)
  return named.map((step) => describeDecision(step, facts, nameOf)).join(' and ')
}

function whyHeldBack(step: RanStep, facts: RunFacts, nameOf: NameOf): string {
  const stop = [...facts.steps.values()].find(({ definition, trace }) => definition?.flow?.stopsRun && trace?.state === 'ok')
  if (stop) {
    const decision = decisionsBefore(stop, facts, nameOf)
    return `${decision && `${decision} and `}${nameOf(stop.id)} ends the run (“${asClause(stop.trace?.reason ?? '')}”)`
  }
  const origin = originOfSkip(step, facts)
  const { fault, state, reason } = origin.trace ?? {}
  if (fault) return `${nameOf(origin.id)} failed (${asClause(fault.message)})`
  if (state === 'ok') return describeDecision(origin, facts, nameOf)
  return reason === undefined ? '' : `${nameOf(origin.id)}: ${asClause(reason)}`
}

/** Follows the missing values upstream, to the step that withheld one or failed. */
function originOfSkip(step: RanStep, facts: RunFacts): RanStep {
  if (step.trace?.state !== 'skipped') return step
  const silentSources = Object.values(step.inputs).flatMap(({ node, port }) => {
    const source = facts.steps.get(node)
    return source?.trace && source.trace.outputs[port] === undefined ? source : []
  })
  // A skipped step inherits the reason of the source that it could not do without.
  const source = silentSources.find(({ trace }) => trace?.reason === step.trace?.reason) ?? silentSources[0]
  return source ? originOfSkip(source, facts) : step
}

/** Words a decision as its brick declares, or else by the brick’s name and its own explanation. */
function describeDecision({ id, config, inputs, definition, trace }: RanStep, facts: RunFacts, nameOf: NameOf): string {
  const { typeOf, labelOf, hasSeveralValues } = facts
  const values = trace?.inputs ?? {}
  const inputType = (port: string) => inputs[port] && typeOf(inputs[port])
  // Two numbers that differ must not be rounded to the same text.
  const numbers = [
    ...Object.entries(values).flatMap(([port, value]) => exactNumberOf(value, inputType(port)) ?? []),
    ...Object.values(config).flatMap((setting) => (typeof setting === 'string' && isNumberText(setting) ? setting : [])),
  ]
  const declared = definition?.editor?.describeDecision?.({
    config,
    outputs: trace?.outputs ?? {},
    showInput: (port) => (values[port] === undefined ? undefined : showValue(values[port], inputType(port), numbers)),
    nameInput: (port) => inputs[port] && labelOf(inputs[port]),
    hasSeveralValues,
    showTyped(port, text) {
      if (isText(values[port], inputType(port))) return `“${text}”`
      return isNumberText(text) ? showValue(text, 'decimal', numbers) : text
    },
  })
  return declared ?? (trace?.reason ? `${nameOf(id)}: ${asClause(trace.reason)}` : `${nameOf(id)} passed nothing on`)
}

const isText = (value: unknown, type = ''): value is string => typeof value === 'string' && /^(?:optional<)?(?:text|json)/.test(type)

const MAX_TEXT_LENGTH = 60

function showValue(value: unknown, type: string | undefined, among: readonly string[] = []): string {
  const number = exactNumberOf(value, type)
  // A column pads its numbers with zeros, which a sentence does not need.
  if (number !== undefined) return formatNumber(number, { among }).replace(/\.0+$|(\.\d*[1-9])0+$/, '$1')
  if (!isText(value, type)) return formatPortValue(value, type)
  return `“${value.length > MAX_TEXT_LENGTH ? `${value.slice(0, MAX_TEXT_LENGTH)}…` : value}”`
}

const asClause = (sentence: string): string => sentence.replace(/\.$/, '')

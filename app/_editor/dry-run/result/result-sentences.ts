import { describeResult } from '@/app/_format/results/describe-result'
import { outputsOf } from '@/app/_format/results/step-outputs'
import { type CallArgument, type Catalogue, formatArgument } from '@/engine/core'
import type { StepResultPart } from '../../panel/dry-effects'
import { describeLastStep, groupOutputs, type OutputGroup } from './explain-run'
import type { RunFacts } from './run-facts'

interface SentenceInput {
  facts: RunFacts
  parts: readonly StepResultPart[]
  catalogue: Catalogue
  nameOf: (id: string) => string
}

const PARTICIPLES = { value: 'written', payment: 'paid', call: 'called', send: 'sent', store: 'stored', answer: 'answered' }

/**
 * Says what a successful dry run would do and why, with one sentence for the outputs that share a cause.
 * @example resultSentences(input) // ['12.4 is not above 50, so nothing is called.']
 */
export function resultSentences(input: SentenceInput): string[] {
  const groups = groupOutputs(input.facts, input.nameOf)
  if (groups.length === 0) {
    const found = describeLastStep(input.facts, input.nameOf)
    return found === undefined ? [] : [asSentence(found)]
  }
  return groups.map((group) => {
    const outcome = group.happens ? describeActions(group, input) : describeOmissions(group, groups.length === 1, input)
    return asSentence(group.cause ? `${group.cause}, so ${outcome}` : outcome)
  })
}

function describeActions({ steps }: OutputGroup, { facts, parts, nameOf }: SentenceInput): string {
  const own = parts.filter(({ node }) => steps.some(({ id }) => id === node))
  const values = own.filter(({ kind }) => kind === 'value')
  const others = own.filter(({ kind }) => kind !== 'value')
  const described = [
    ...(values.length > 0 ? [`${describeResult(values)} to ${values.length === 1 ? 'the feed' : 'their feeds'}`] : []),
    ...(others.length > 0 ? describeResult(others.map((part) => withArguments(part, others, facts))).split(' · ') : []),
  ]
  const phrases = described.map((phrase) => phrase.replace(/^Would /, ''))
  // A message that waits for a write which would revert has no part.
  const blocked = steps.filter(({ id, after }) => after !== undefined && !own.some(({ node }) => node === id))
  if (phrases.length === 0 && blocked.length === 0) return `it would run ${listOf(steps.map(({ id }) => nameOf(id)))}`
  return `it would ${listOf([...phrases, ...blocked.map(({ id }) => `not reach ${nameOf(id)}`)])}`
}

/** Says that nothing happens. If other outputs have another fate, it names the ones that are meant. */
function describeOmissions({ steps }: OutputGroup, isOnlyGroup: boolean, { catalogue, nameOf }: SentenceInput): string {
  if (isOnlyGroup) {
    const outputs = steps.flatMap((step) => outputsOf(step, catalogue))
    const participles = new Set(outputs.map((output) => PARTICIPLES[output.kind === 'action' ? output.verb : output.kind]))
    return `nothing is ${listOf([...participles], 'or') || PARTICIPLES.value}`
  }
  const phrases = steps.map((step) => {
    const [output] = outputsOf(step, catalogue)
    if (output?.kind !== 'action') return `run ${nameOf(step.id)}`
    const takesNothing = step.definition?.settle?.interface(step.config) === `${output.object}()`
    return `${output.verb} ${output.object}${takesNothing ? '()' : ''}`
  })
  return `it would not ${listOf([...new Set(phrases)], 'or')}`
}

/** Writes a call with the arguments that the contract gets, such as `setTemperature(-435)`. */
function withArguments(part: StepResultPart, parts: readonly StepResultPart[], facts: RunFacts): StepResultPart {
  if (part.kind !== 'action' || part.verb !== 'call') return part
  const call = facts.callsOf(part.node)[parts.filter(({ node }) => node === part.node).indexOf(part)]
  return call?.name === part.object ? { ...part, object: `${call.name}(${call.args.map(showArgument).join(', ')})` } : part
}

/** An address and a 256-bit number are shown in full. */
const MAX_ARGUMENT_LENGTH = 80

function showArgument({ type, value }: CallArgument): string {
  const text = formatArgument(value)
  const shown = text.length > MAX_ARGUMENT_LENGTH ? `${text.slice(0, MAX_ARGUMENT_LENGTH)}…` : text
  return type === 'string' ? `“${shown}”` : shown
}

const listOf = (items: readonly string[], word = 'and'): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} ${word} ${items.at(-1)}`

/** Only an article or a pronoun is capitalised, because a clause may also start with a value such as an address. */
const asSentence = (clause: string): string =>
  `${clause.replace(/^(?:it|the|nothing) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`

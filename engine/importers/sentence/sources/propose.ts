import { formatPath, stepsOf } from '../../../../bricks/kit/confirmed/path'
import { looksNumeric } from '../../../../bricks/kit/confirmed/read-value'
import { normalizeName } from '../../../../bricks/kit/json/json-fields'
import { mergeChoices, type SourceChoices, type SourceQuestion } from '../../../workflow/source/choices'
import { proposeSource, type SourceProposal } from '../../../workflow/source/confirm-source'
import type { ConfirmedSource } from '../../../workflow/source/draw-sources'
import { withRoomFor } from '../../../workflow/source/entries/size-limit'
import { fieldsBelow } from '../../../workflow/source/fields'
import { asProposed } from '../../../workflow/source/propose-guards'
import { looksLikeTime } from '../../../workflow/source/propose-time'
import type { Topic } from '../ask/interview'
import type { Drafting } from '../shapes/drafting'
import { mayBeOneNumber } from '../tokens/aggregates'
import { aggregateTopic, combinationOf, doubtfulAggregate, givenPath, isAggregateInName, pathTopic, readPath } from './path'
import type { PlannedSource } from './plan'
import { assumeOnce, readWhen, whenTopic } from './wait'

const MAX_OFFERS = 8

/** A source as it was proposed from its response, or why it could not be, with the paths that the response really has. */
export type Proposed = { source: ConfirmedSource; value: unknown; doubts: string[] } | { problem: string; offers: string[] }

/** Returns what the sentence and the answers say about a source, from which its confirmation starts. */
export function startingChoices(drafting: Drafting, planned: PlannedSource): SourceChoices {
  const { interview } = drafting
  const given = givenPath(drafting, planned)
  const value = given && (readPath(given) ?? given)
  const operation = combinationOf(interview.peek('aggregate'))
  const when = planned.isOnly ? readWhen(interview.peek('when') ?? '') : undefined
  return {
    ...(value ? { value } : { words: planned.words.slice(0, 100).map(({ text }) => text.slice(0, 200)) }),
    ...(operation && !(value && mayBeOneNumber(operation, value)) && { take: 'all' }),
    ...(when && { when }),
  }
}

/** Proposes how to read a response, and asks what it leaves open. */
export function proposeFromResponse(drafting: Drafting, planned: PlannedSource, body: string, nowMs: number): Proposed {
  const { interview } = drafting
  const propose = (choices: SourceChoices) => proposeSource(body, choices, { nowMs, combine: combinationOf(interview.peek('aggregate')) })
  const { response, suggestions, fault } = propose({ words: planned.words.map(({ text }) => text) })
  if (!response) return { problem: `${fault?.message} ${fault?.remedy}`, offers: [] }
  const [named, ...alsoNamed] = suggestions.filter(({ isNamed }) => isNamed)
  const isInName = isAggregateInName(drafting, givenPath(drafting, planned) ?? (alsoNamed.length === 0 ? named?.path : undefined))
  if (isInName) interview.imply('aggregate', 'one')
  const { when: _, ...start } = startingChoices(drafting, planned)
  const pathOf = (path: string) => (start.take ? path.replace(/\[\d+\](?!.*\[\d+\])/, '[*]') : path)
  const offers = suggestions.slice(0, MAX_OFFERS).map(({ path }) => pathOf(path))
  const id = planned.id('path')
  if (!start.value && named && alsoNamed.length === 0) interview.imply(id, pathOf(named.path))
  const path = interview.settle(pathTopic(planned, offers), start.value)
  // A column of a CSV file may be given by its name alone.
  const value = response.format === 'csv' && !path.includes('[*]') && !/^\$\[[\d?-]/.test(path) ? `$[*]${path.slice(1)}` : path
  let choices: SourceChoices = { ...start, value, ...(interview.peek('aggregate') === 'one' && path.includes('*') && { take: 'one' }) }
  if (planned.isOnly && (drafting.reading.has('state') || interview.peek('when'))) choices.when = settleWhen(drafting, propose(choices))
  if (choices.when) choices.final = (interview.peek('once') ?? assumeOnce(drafting.reading, choices.when)) === 'once'

  // “The sum of $.items” may name the list instead of its items.
  const asList: SourceChoices = { ...choices, value: `${value}[*]`, take: 'all' }
  if (combinationOf(interview.peek('aggregate')) && propose(choices).fault && propose(asList).result) choices = asList
  let proposal = propose(choices)
  const asked = new Map<string, number>()
  for (let [question] = proposal.questions; question; [question] = proposal.questions) {
    const count = (asked.get(question.choice) ?? 0) + 1
    asked.set(question.choice, count)
    choices = mergeChoices(choices, interview.settle(topicOf(question, planned, count)))
    proposal = propose(choices)
  }
  const { confirmed, result, guards, doubts } = proposal
  if (!confirmed || !result) return { problem: `${proposal.fault?.message} ${proposal.fault?.remedy}`, offers }
  const combine = confirmed.rows?.take === 'all' ? combinationOf(interview.settle(aggregateTopic)) : undefined
  if (!combine && interview.peek('aggregate')) {
    interview.imply('aggregate', 'one')
    interview.settle(aggregateTopic)
  }
  if (doubtfulAggregate(drafting) && !isInName) interview.confirm('aggregate', aggregateTopic.text)
  const request = withRoomFor(body, { url: planned.url })
  return { source: { request, format: response.format, confirmed, combine, guards: asProposed(guards) }, value: result.value, doubts }
}

/** Decides the state to wait for. A field that the sentence only names is looked up in the response. */
function settleWhen(drafting: Drafting, { response }: SourceProposal): SourceChoices['when'] {
  const { interview, reading } = drafting
  const fields = (response ? fieldsBelow(response.source, [], undefined, () => [0]) : [])
    .filter((field) => field.text !== '' && field.text.length <= 40 && !looksNumeric(field.value) && !looksLikeTime(field))
    .sort((a, b) => Number(/stat|finish|final|complete/.test(b.name)) - Number(/stat|finish|final|complete/.test(a.name)))
  const [, name = '', text] = /^(\w+)=(.+)/.exec(reading.slots.get('when') ?? '') ?? []
  const [named, ...alsoNamed] = fields.filter((field) => normalizeName(field.name) === normalizeName(name))
  const isElsewhere = named && alsoNamed.length === 0 && formatPath(named.steps) !== formatPath(stepsOf(`$.${name}`))
  if (isElsewhere) interview.imply('when', `${formatPath(named.steps)}=${text}`)
  const topic = whenTopic(drafting)
  // The texts of today’s response are not offered, because the awaited text is usually another.
  const current = fields.slice(0, 4).map((field) => `${formatPath(field.steps)} is “${field.text}”`)
  return interview.settle({ ...topic, text: current.length > 0 ? `${topic.text} Now, ${current.join(', ')}.` : topic.text })
}

/** Turns a question about a response into a topic. Its answers are the options’ values where those are distinct words, and else their numbers. */
function topicOf({ choice, text, options }: SourceQuestion, { id, name, isOnly }: PlannedSource, count: number): Topic<SourceChoices> {
  const words = options.map(({ choices }) => (/string|boolean/.test(typeof choices[choice]) ? String(choices[choice]) : undefined))
  const values = words.map((word, at) => (word !== undefined && words.indexOf(word) === words.lastIndexOf(word) ? word : String(at + 1)))
  return {
    id: id(count === 1 ? choice : `${choice}${count}`),
    about: 'path',
    text: isOnly ? text : `${name}: ${text}`,
    offers: values,
    read: (value) => options[values.indexOf(value)]?.choices,
    format: (choices) => options.find((option) => option.choices === choices)?.label ?? '',
  }
}

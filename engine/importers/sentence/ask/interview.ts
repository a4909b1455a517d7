import { type Answers, type Chip, type Draft, type Question, questionSchema } from '../../draft'
import { redactCredentials } from '../tokens/keys'

/** A decision in a draft: its question, how an answer is parsed, and how the result is labelled. */
export interface Topic<T> {
  id: string
  /** Defaults to the id. */
  about?: string
  text: string
  /** The suggested answers. */
  offers: readonly string[]
  /** Present if an answer may be typed. */
  example?: string
  /** The rule for valid values, if the example does not show it. */
  rule?: string
  /** Where a client can find better offers. */
  lookup?: Question['lookup']
  /** Parses and validates a value, whether it comes from the rules, the user or a language model. */
  read(text: string): T | undefined
  format(value: T): string
}

/** A topic with a fixed set of answers: value → label. */
export const oneOf = (id: string, text: string, labels: Readonly<Record<string, string>>): Topic<string> => ({
  id,
  text,
  offers: Object.keys(labels),
  read: (value) => (Object.hasOwn(labels, value) ? value : undefined),
  format: (value) => labels[value] ?? value,
})

/** Thrown to stop drafting at a question that must be answered before there can be a graph. */
export class Unanswered extends Error {
  constructor(readonly question: Question) {
    super(question.text)
  }
}

/** Decides topics from answers, the text, a language model and defaults, in this order. Each decision becomes a chip. */
export class Interview {
  readonly chips: Chip[] = []
  /** The open questions that do not block the graph. */
  readonly later: Question[] = []
  readonly removed: Draft['removed'] = []
  private readonly known = new Map<string, { value: string; by: Chip['by'] }>()

  constructor(private readonly answers: Answers) {}

  private answerTo(id: string) {
    return redactCredentials(this.answers[id]?.trim().slice(0, 2001) ?? '')
  }

  /** Proposes a value. The first proposal for an id wins, unless the user answered otherwise. */
  propose(id: string, value: string, by: Chip['by']): void {
    if (by === 'answer' || !this.known.has(id)) this.known.set(id, { value, by })
  }

  /** Replaces what the text or a model proposed, because an answer to another topic implies this value. */
  imply(id: string, value: string): void {
    this.known.set(id, { value, by: 'assumed' })
  }

  /** Whether the user has answered a topic, validly or not. */
  isAnswered(id: string): boolean {
    return this.answerTo(id).text !== ''
  }

  /** Returns the answered or proposed value without validating it. */
  peek(id: string): string | undefined {
    return this.answerTo(id).text || this.known.get(id)?.value
  }

  /** Whether a model proposed anything. */
  hasModel(): boolean {
    return [...this.known.values()].some(({ by }) => by === 'model')
  }

  /** Returns who decided a topic, or undefined if it is open. */
  by(id: string): Chip['by'] | undefined {
    return this.chips.find((chip) => chip.id === id)?.by
  }

  /**
   * Decides a required topic, and records the decision as a chip. `assumed` is its default.
   * @throws {Unanswered} if no source gives a valid value.
   */
  settle<T>(topic: Topic<T>, assumed?: string): T {
    const question = questionOf(topic)
    const refuse = (text: string): Question => ({
      ...question,
      problem: `“${text.slice(0, 80).toWellFormed()}” is not valid here. ${topic.rule ?? (topic.example ? `Use a form such as ${topic.example}.` : 'Choose one of the answers.')}`,
    })
    const keep = (value: T, by: Chip['by']) => {
      if (!this.by(topic.id)) this.chips.push({ ...question, label: topic.format(value), by })
      return value
    }
    const answer = this.answerTo(topic.id)
    const answered = answer.text === '' ? undefined : topic.read(answer.text)
    if (answered !== undefined) {
      this.removed.push(...answer.removed)
      return keep(answered, 'answer')
    }
    const refused = answer.text === '' ? undefined : refuse(answer.text)
    for (const given of [this.known.get(topic.id), { value: assumed, by: 'assumed' as const }]) {
      if (given?.value === undefined) continue
      const value = topic.read(given.value)
      if (value === undefined && given.by === 'model') continue
      if (value === undefined) throw new Unanswered(refused ?? refuse(given.value))
      if (refused) this.later.unshift(refused)
      return keep(value, given.by)
    }
    throw new Unanswered(refused ?? question)
  }

  /** Asks the user to confirm a doubtful assumption, without blocking the graph. */
  confirm(id: string, text: string): void {
    const chip = this.chips.find((one) => one.id === id && one.by === 'assumed')
    if (chip && !this.later.some((open) => open.id === id)) this.later.push({ ...questionSchema.parse(chip), text })
  }

  /** Decides an optional topic. If it stays open, it is asked without blocking the graph. */
  settleLater<T>(topic: Topic<T>): T | undefined {
    try {
      return this.settle(topic)
    } catch (error) {
      if (!(error instanceof Unanswered)) throw error
      this.later.push(error.question)
      return undefined
    }
  }
}

/** Returns the question that asks for a topic. */
export function questionOf<T>({ id, about = id, text, offers, example, lookup, read, format }: Topic<T>): Question {
  const choices = [...new Set(offers)].flatMap((value) => {
    const parsed = read(value)
    return parsed === undefined ? [] : [{ label: format(parsed), value }]
  })
  return { id, about, text, choices, ...(example ? { typed: { placeholder: example } } : {}), ...(lookup && { lookup }) }
}

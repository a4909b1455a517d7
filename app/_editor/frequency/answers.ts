import type { CardView } from '@/app/_graph/brick-layout'
import type { BrickRow } from '@/bricks/kit'
import { brickLabel, type Catalogue, expandGraph, type Frequency, findBrick, frequenciesOf, type Graph } from '@/engine/core'
import type { Problem } from '../state/problems'
import { keyBeforeGates } from './key-gates'
import { keyNameOf } from './key-values'
import { OPEN_QUESTION } from './open-question'
import { frequencyTexts as texts } from './texts'

/** How often a call or message happens, as the editor states it. */
export interface Answer extends Frequency {
  /** Whether the user has added the call, and has not yet chosen. */
  isOpen: boolean
  /** The names of its `governors`. */
  governedBy: string
  /** The name of its `key`, or the empty text. */
  keyName: string
}

export type Answers = ReadonlyMap<string, Answer>

/** Returns the answers that are worth stating: where each run could repeat the work, and where Only once prevents that. */
export function answersOf(graph: Graph, catalogue: Catalogue): Answers {
  const expanded = expandGraph(graph).graph
  const { nodes } = expanded
  const labelsOf = (ids: readonly string[]) =>
    nodes.filter(({ id }) => ids.includes(id)).map((node) => brickLabel(node, findBrick(catalogue, node.brick, node.version)))
  const answers = new Map<string, Answer>()
  for (const [id, frequency] of frequenciesOf(graph, catalogue)) {
    const isLimited = frequency.kind === 'once' || frequency.kind === 'on_change'
    if (!frequency.needsChoice && !isLimited) continue
    const key = frequency.key && { ...frequency.key, from: keyBeforeGates(expanded, frequency.key.from, id) }
    const keyName = key ? key.path || keyNameOf(key.from, id, expanded, catalogue) : ''
    const isOpen = !isLimited && !key && (graph.meta.unanswered?.includes(id) ?? false)
    answers.set(id, {
      ...frequency,
      ...(key && { key }),
      isOpen,
      keyName,
      governedBy: [...new Set(labelsOf(frequency.governors))].join(' with '),
    })
  }
  return answers
}

/** Returns the questions that are still open, as next steps. */
export const openQuestionsOf = (answers: Answers): Problem[] =>
  [...answers]
    .filter(([, { isOpen }]) => isOpen)
    .map(([node]) => ({ kind: 'unfinished', severity: 'warning', code: OPEN_QUESTION, node, message: texts.nextStep }))

/** Adds to the view of each call the row that states its answer on its card. */
export function withAnswerRows(views: Readonly<Record<string, CardView>>, answers: Answers): Record<string, CardView> {
  return Object.fromEntries(
    Object.entries(views).map(([id, view]) => {
      const answer = answers.get(id)
      return [id, answer || view.firstRow ? { ...view, firstRow: answer && answerRow(answer) } : view]
    }),
  )
}

function answerRow({ kind, isOpen, governedBy, keyName }: Answer): BrickRow {
  const { card } = texts
  if (isOpen) return { label: card.label, value: card.open }
  if (kind === 'per_value') return { label: card.label, value: card.per_value(keyName) }
  return { label: card.label, value: kind === 'governed' ? card.governed(governedBy) : card[kind] }
}

/** Returns the phrase that follows the call in a sentence. With `followsCondition`, that sentence has already named the condition. */
export function answerPhrase({ kind, isOpen, isConditional, governedBy, keyName }: Answer, followsCondition = false): string {
  const { phrases } = texts
  if (isOpen) return phrases.open
  if (kind === 'governed') return phrases.governed(governedBy)
  if (kind === 'per_value') return phrases.per_value(keyName)
  if (kind === 'once') return phrases.once
  if (kind === 'on_change') return followsCondition ? phrases.whenThatBecomesTrue : phrases.on_change
  if (followsCondition) return phrases.whileThatHolds
  return isConditional ? phrases.whileConditionsHold : phrases.everyRun
}

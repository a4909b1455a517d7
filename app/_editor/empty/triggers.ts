import type { Brick } from '@/bricks/kit'
import type { GraphNode } from '@/engine/core'
import { editorTexts } from '../texts'

/** Why the guide has a source confirmed: for its value, for a result that is written once, or for a field that must equal a text. */
export type SourcePurpose = 'value' | 'result' | 'condition'

/** One answer to a question of the guide: the bricks that it adds, in order. An answer without bricks or a source skips the question. */
export interface GuideChoice {
  id: string
  title: string
  note: string
  icon: string | undefined
  bricks: readonly { brick: string; config?: GraphNode['config'] }[]
  /** Set if the answer adds a feed that the user has not named yet. A price may keep the name of its pair. */
  asksName?: 'required' | 'optional'
  /** The slug of the template that the answer opens instead. */
  template?: string
  /** Set if the answer opens the dialog that confirms a source. `example` is a URL of the demo market. */
  source?: { purpose: SourcePurpose; example?: string }
}

/** The chain triggers, which the empty canvas lists under one entry. They are named here because no definition has loaded by then. */
export const ON_CHAIN: ReadonlySet<string> = new Set([
  'chain-event',
  'chain-threshold',
  'new-block',
  'substrate-event',
  'request',
  'random-request',
])

/** Answers to “When?” that open a template, because a contract’s interface decides the rest of the workflow. */
const TEMPLATE_ANSWERS = [
  { id: 'upkeep', template: 'upkeep', icon: 'shield-check' },
  { id: 'request', template: 'functions-request', icon: 'plug' },
  { id: 'random-request', template: 'vrf-request', icon: 'dices' },
] as const

/** The answers of the empty canvas that open a template. */
export const templateChoices = (): GuideChoice[] =>
  TEMPLATE_ANSWERS.map((answer) => {
    const [title, note] = editorTexts.empty.consumers[answer.id]
    return { ...answer, title, note, bricks: [] }
  })

/** The answers to “When?”. They need no brick’s definition, so they are shown before any has loaded. */
export function triggerChoices(bricks: readonly Brick[]): GuideChoice[] {
  const titles: Readonly<Record<string, string | undefined>> = editorTexts.empty.triggers
  const order = (id: string) => [...Object.keys(titles), id].indexOf(id)
  return bricks
    .filter(({ id, kind }) => kind === 'trigger' && !TEMPLATE_ANSWERS.some((answer) => answer.id === id))
    .map(({ id, title, icon }) => ({ id, title: titles[id] ?? title, note: title, icon, bricks: [{ brick: id }] }))
    .sort((a, b) => order(a.id) - order(b.id))
}

import { Fault } from '../../bricks/kit'
import type { Catalogue } from '../workflow/compile/catalogue'
import type { GraphNode } from '../workflow/graph/graph'
import { looksLikeJob } from '../workflow/graph/looks-like-job'
import type { Answers, Chip, Draft } from './draft'
import type { KnownSources } from './draft-sources'
import { draftJob, isJob } from './job'
import { draftSentence, type Filled } from './sentence'
import { withRecipe } from './with-recipe'

const LIVE = { label: 'live markets', value: 'live' }
const DEMO = { label: 'the demo market', value: 'demo' }

const readsMarkets = ({ brick }: GraphNode): boolean => brick === 'price-oracle'

/**
 * Adds the choice between live markets and the demo market, which drafts from sentences have, to the draft of a job that reads exchanges.
 */
function withMarketChip(draft: Draft, { market }: Answers): Draft {
  const { graph, chips } = draft
  if (!graph?.nodes.some(readsMarkets)) return draft
  const chosen = [LIVE, DEMO].find(({ value }) => value === market)
  const chip: Chip = {
    id: 'market',
    about: 'market',
    text: 'Use live prices, or simulated prices that work offline?',
    choices: [LIVE, DEMO],
    label: (chosen ?? LIVE).label,
    by: chosen ? 'answer' : 'text',
    ...(market !== undefined && !chosen ? { problem: 'Answer “live” or “demo”.' } : {}),
  }
  const nodes = graph.nodes.map((node) =>
    chosen === DEMO && readsMarkets(node) ? { ...node, config: { ...node.config, demo: true } } : node,
  )
  return { ...draft, graph: { ...graph, nodes }, chips: [...chips, chip] }
}

/**
 * Whether a text is parsed as a sentence. A file or a malformed job never is: it may contain credentials, and its words could yield a graph
 * by accident.
 */
export const isSentence = (text: string, fileName?: string): boolean =>
  fileName === undefined && !/^\s*(\{|\[\s*[{\]])/.test(text) && !looksLikeJob(text) && !isJob(text)

interface Options {
  catalogue: Catalogue
  answers: Answers
  fileName?: string | undefined
  filled?: Filled | undefined
  sampleReceiver?: string | undefined
  known?: KnownSources | undefined
  /** Whether a feed of a market price gets its recipe, as far as the text leaves that open. */
  recipe?: boolean | undefined
}

/** Drafts a sentence or a job, whichever the text is. @throws {Fault} `bad_request` for a graph, and what {@link draftJob} throws. */
export function draftText(text: string, { fileName, filled, sampleReceiver, known, recipe = false, ...given }: Options): Draft {
  if (/"format"\s*:\s*"phat\.graph\//.test(text))
    throw new Fault('bad_request', 'This text is already a workflow file.', { remedy: 'Import or compile it directly.' })
  if (isSentence(text, fileName))
    return withRecipe(recipe, (followsRecipe) => draftSentence(text, { ...given, filled, sampleReceiver, known, followsRecipe }))
  const job = withMarketChip(draftJob(text, { ...given, fileName }), given.answers)
  return withRecipe(recipe, () => job)
}

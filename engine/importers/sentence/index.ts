import type { Catalogue } from '../../workflow/compile/catalogue'
import { placeProposedRange } from '../../workflow/source/entries/proposed-range'
import type { Answers, Draft, DraftedSource } from '../draft'
import type { KnownSources } from '../draft-sources'
import { createSketch } from '../sketch'
import { chooseSubject, resolveAmbiguities } from './ask/doubts'
import { Interview, Unanswered } from './ask/interview'
import { confirmIgnoredTokens, reportUnusedTokens } from './ask/leftovers'
import { askAboutCompileError } from './ask/refusal'
import { acceptModelSlots, type Filled, keepSupported } from './model'
import { readSlots, tokenizeSentence } from './read'
import { isPriceInDoubt } from './read/subject'
import { drawShape } from './shapes'
import { clean } from './tokens/clean'
import { is } from './tokens/token'

export { type Filled, judgeTrialReply, modelMessages, readModelReply, TRIAL_SENTENCE, wantsModel } from './model'
export { type SearchableTemplate, withNearestTemplates } from './nearest-templates'

interface Options {
  catalogue: Catalogue
  answers?: Answers | undefined
  /** Slots that a model filled. */
  filled?: Filled | undefined
  /** The address of the local chain’s Sample receiver, which is offered as the contract to call. */
  sampleReceiver?: string | undefined
  known?: KnownSources | undefined
  /** Applies the recipe of a market price to what the sentence leaves open. */
  followsRecipe?: boolean | undefined
}

/** Drafts a graph that compiles from a sentence, or returns the next question. @throws {Fault} `bad_input` for a text that is too long. */
export function draftSentence(
  text: string,
  { catalogue, answers = {}, filled = {}, sampleReceiver, known, followsRecipe }: Options,
): Draft {
  const { text: sentence, removed } = clean(text)
  const interview = new Interview(answers)
  const sources: DraftedSource[] = []
  const draft = (result: Pick<Draft, 'graph' | 'questions' | 'notConverted'>): Draft => ({
    from: 'sentence',
    chips: interview.chips,
    converted: [],
    removed: [...removed, ...interview.removed],
    ...(sources.length > 0 && { sources }),
    ...result,
  })
  try {
    const tokens = resolveAmbiguities(tokenizeSentence(sentence), interview)
    const reading = readSlots(tokens, chooseSubject(tokens, interview))
    const supported = keepSupported(filled, reading)
    if (isPriceInDoubt(reading) && !supported.pair) reading.slots.delete('what')
    // The destination and the median across sources are proposed where they are decided, because they depend on more than their words.
    for (const [slot, value] of reading.slots)
      if (slot !== 'destination' && slot !== 'across') interview.propose(slot, value, reading.guessed.has(slot) ? 'assumed' : 'text')
    for (const [slot, value] of acceptModelSlots(supported, reading)) interview.propose(slot, value, 'model')

    // An order to buy is refused before any details are asked for.
    const isOrder = is(tokens[0], 'beyond') && reading.has('when')
    const impossible = reading.slots.has('what') && (isOrder || !reading.has('other')) ? reading.free('beyond', 'not') : []
    const notConverted = confirmIgnoredTokens(impossible, interview, reading, sentence)
    const sketch = createSketch(catalogue)
    const { name, targets } = drawShape({ interview, reading, sentence, sketch, sampleReceiver, known, sources, followsRecipe })
    notConverted.push(...reportUnusedTokens(impossible, interview, reading, sentence))
    if (notConverted.length > 0) sketch.note(`Ignored parts of the sentence: ${notConverted.map(({ what }) => what).join(', ')}`)
    const graph = sources.flatMap(({ reader }) => reader ?? []).reduce(placeProposedRange, sketch.finish(name, { targets }))
    askAboutCompileError(graph, catalogue, interview.chips)
    return draft({ graph, questions: interview.later, notConverted })
  } catch (error) {
    if (!(error instanceof Unanswered)) throw error
    return draft({ graph: null, questions: [error.question], notConverted: [] })
  }
}

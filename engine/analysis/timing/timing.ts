import { familyOf } from '../../../bricks/kit/chains/chain-id'
import { advisedConfirmationsOn } from '../../../bricks/kit/watch/settings'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { type Delays, estimateDelays, type TimingInput } from './estimate-delays'
import { chainFinalityMs, finalityMs, type PaceOf } from './waits'

/** A shorter wait is neither explained nor worth a risk. */
const NOTABLE_MS = 10_000

/**
 * Says how soon a workflow reacts on its chains and how often it can act, in figures and in two lines of text. It also says how far an attacker can move its
 * sources, and lists the bricks for which the owner can choose confirmations.
 * A figure is null if a chain’s pace is not known.
 * @example timingOf(input, catalogue).lines // ['A change reaches Ethereum within about 44 s.', 'It can act about every 30 s.']
 */
export function timingOf(input: TimingInput, catalogue: Catalogue) {
  const delays = estimateDelays(input, catalogue)
  const stated = input.content.plan.steps.flatMap(
    ({ brick, version, config }) => findBrick(catalogue, brick, version)?.source?.bounds?.(config, input.nowMs) ?? [],
  )
  const bounds = [...new Set(stated)]
  return {
    reactions: delays.reactions.map(({ chain, ms }) => ({ chain, withinMs: orNull(ms) })),
    everyMs: orNull(delays.repeatMs),
    lines: [describeReaction(delays, input.paceOf), describeRate(delays, input.paceOf)],
    ...(bounds.length > 0 && { bounds }),
    choices: choicesOf(input, delays, catalogue),
  }
}

const orNull = (ms: number): number | null => (Number.isNaN(ms) ? null : Math.round(ms))
const isNotable = (ms: number): boolean => Number.isNaN(ms) || ms >= NOTABLE_MS
const countOf = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
] as const

/** Formats a duration as a whole number of one unit. */
export function formatRoughly(ms: number, round = Math.round): string {
  const [unit, unitMs] = UNITS.find(([, size]) => ms >= 2 * size || ms === size) ?? ['s', 1_000]
  return `${round(ms / unitMs)}\u00a0${unit}`
}

function formatRate(ms: number): string {
  if (ms === 0) return 'in every run'
  return ms <= 1_000 ? `up to ${Math.round(60_000 / ms)} times a minute` : `about every ${formatRoughly(ms)}`
}

const describeState = (until: string | number): string =>
  typeof until === 'number' ? `has ${countOf(until, 'confirmation')}` : `is ${until}`

function describeReaction({ trigger, isPolled, awaited, triggerMs, read, lagMs, reactions }: Delays, paceOf: PaceOf): string {
  const watch = trigger?.watch
  const cause = isPolled || watch?.kind === 'state' ? 'A change' : watch ? 'An event' : trigger?.delivery ? 'A message' : 'A run'
  const times = reactions.map(({ chain, ms }, at) => {
    const place = chain === null ? 'is acted on' : `${at === 0 ? 'reaches ' : ''}${paceOf(chain).name}`
    return `${place} within about ${formatRoughly(ms)}`
  })
  const sentences = reactions.some(({ ms }) => Number.isNaN(ms))
    ? ['How soon it reacts is unknown, because a chain’s pace could not be measured.']
    : [`${cause} ${times.join(', and ')}.`]
  if (watch && awaited !== 0 && isNotable(triggerMs))
    sentences.push(`The trigger waits until its block on ${paceOf(watch.chain).name} ${describeState(awaited)}.`)
  if (read && isNotable(read.ms)) {
    const age = Number.isNaN(read.ms) ? '' : ` that is about ${formatRoughly(read.ms)} old`
    sentences.push(`${read.title} reads a ${read.tag ? `${read.tag} ` : ''}block${age}.`)
  }
  if (lagMs > 0) sentences.push(`Pools can decide the price, so it lags by up to their window of ${formatRoughly(lagMs)}, also in a crash.`)
  return sentences.join(' ')
}

function describeRate({ repeatMs, wait }: Delays, paceOf: PaceOf): string {
  const rate = Number.isNaN(repeatMs) ? 'How often it can act is unknown' : `It can act ${formatRate(repeatMs)}`
  if (!wait) return `${rate}.`
  return `${rate}: it waits until its last ${wait.isFeed ? 'write' : 'call'} on ${paceOf(wait.chain).name} ${describeState(wait.until)}.`
}

function choicesOf({ content, paceOf }: TimingInput, delays: Delays, catalogue: Catalogue) {
  return content.plan.steps.flatMap(({ id: node, brick: id, version, config }) => {
    const brick = findBrick(catalogue, id, version)
    const watch = brick?.trigger?.watch?.(config)
    const chains = (watch ? [watch.chain] : brick?.state?.confirmations ? delays.chains : []).filter((chain) => familyOf(chain) === 'evm')
    if (!brick || chains.length === 0) return []
    const setting = watch ? delays.awaited : brick.state?.confirmations?.(config)
    // Choosing finality restores “Chain default”, even where the chain’s finality is a number of confirmations.
    const isChainDefault = watch?.followsChain === 'always'
    const confirmations = typeof setting === 'number' && !isChainDefault ? setting : null
    const final = isChainDefault || setting === 'safe' ? delays.awaited : 'finalized'
    const minConfirmations = Math.max(
      ...chains.map((chain) => advisedConfirmationsOn(chain, paceOf(chain).local ? undefined : paceOf(chain).blockMs)),
    )
    const isWorthIt = chains.map(paceOf).some((pace) => {
      const finalMs = watch ? finalityMs(pace, final) : chainFinalityMs(pace)
      return isNotable(finalMs - finalityMs(pace, Math.min(confirmations ?? minConfirmations, minConfirmations)))
    })
    if (!isWorthIt && !confirmations) return []
    const depth = confirmations === null ? 'With confirmations, a deeper reorg' : `A reorg of more than ${countOf(confirmations, 'block')}`
    const harm = watch ? 'can remove what started a run, whose writes and messages are not undone' : 'can make it call twice'
    return { node, title: brick.title, confirmations, minConfirmations, risk: `${confirmations === 0 ? 'Any reorg' : depth} ${harm}.` }
  })
}

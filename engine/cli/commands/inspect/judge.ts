import { describeMembers, describeMove, formatAge, formatTime } from './describe'
import type { Committees, Control, InspectedFeed, Inspection } from './inspection'

/** A node whose latest block is older than this may not have seen a change. */
const MAX_BLOCK_AGE_MS = 600_000
const MORE_HISTORY = 'Add --evidence, or use a node that keeps its history and allows larger log queries.'

export const NOT_A_FEED = {
  none: 'There is no contract at this address. Check the address and the chain. A feed is created with its first value.',
  group: 'This is a feed group. Inspect one of its feeds instead.',
  safe_module: 'This is the Safe module of Safe calls, and not a feed. A deployment’s page shows what its Safe has granted.',
  foreign: 'This is not a Phat Bricks feed: its code differs from the released ones. Nothing is known about who can write to it.',
}

/** The answer in one word and in a sentence. */
export interface Judgement {
  verdict: 'committee' | 'no_committee' | 'not_a_feed' | 'unknown'
  summary: string
}

/** Says whether a known committee writes a genuine feed. */
export function judge({ code, feed }: Inspection): Judgement {
  if (!feed) return { verdict: 'not_a_feed', summary: NOT_A_FEED[code === 'feed' ? 'foreign' : code] }
  const { writer } = feed
  const unknown = (text: string): Judgement => ({ verdict: 'unknown', summary: `The code is a Phat Bricks feed, but ${text}` })
  if (writer.kind === 'unused' || writer.kind === 'unknown_deployment') return unknown(`who can write to it is unknown. ${MORE_HISTORY}`)
  if (writer.kind !== 'deployment') {
    const who = writer.kind === 'key' || writer.kind === 'delegated_key' ? 'One key' : 'Whoever controls its writer'
    const power = writer.kind === 'nobody' ? '' : ` ${who} can write any value.`
    return { verdict: 'no_committee', summary: `The code is a Phat Bricks feed, but no committee writes it.${power}` }
  }
  const { current, earlier } = writer.committees
  if (!current) return unknown('its committee is unknown, because the deployment has not registered one on this chain yet.')
  if (!current.members) return unknown(`the size and the members of its committee are unknown. ${MORE_HISTORY}`)
  if (!earlier) return unknown('its committee was replaced so often that it is unknown whether earlier ones can still write.')
  const size = current.members.length === 1 ? 'only one key' : `${current.members.length} keys`
  return { verdict: 'committee', summary: `This is a Phat Bricks feed, and its writer is a committee of ${size}.` }
}

const present = (...texts: (string | false | null | undefined)[]): string[] => texts.flatMap((text) => text || [])

export const blockWarnings = (timeMs: number, nowMs: number): string[] =>
  present(nowMs - timeMs > MAX_BLOCK_AGE_MS && `The node’s latest block is ${formatAge(nowMs - timeMs)} old, so it may lack later changes.`)

export const committeeWarnings = ({ current, earlier, firstGeneration: powers }: Committees): string[] =>
  present(
    current?.members?.length === 1 && 'The committee has one member, so one key can write any value.',
    ...(earlier ?? []).map(
      (one) =>
        `Committee ${one.version} was replaced, but can still write${one.expiresAtMs ? ` until ${formatTime(one.expiresAtMs)}` : ''}: ${describeMembers(one)}.`,
    ),
    powers &&
      `The anchor is of the first generation, so you also trust whoever created it. Its registrars can replace the committee after ${formatAge(powers.recoveryDelayS * 1000)}.`,
    powers?.recovery && `The registrars have proposed another committee, which can take over from ${formatTime(powers.recovery.fromMs)}.`,
    powers?.isPaused && 'The anchor is paused, so nothing is written.',
  )

const controlWarnings = (name: string, { controller, pendingMove }: Control): string[] =>
  present(
    pendingMove && `The ${name} has a pending move ${describeMove(pendingMove)}.`,
    (['key', 'unused', 'delegated_key'].includes(controller.kind) || (controller.kind === 'safe' && controller.threshold === 1)) &&
      `The controller ${controller.address} ${controller.kind === 'unused' ? 'may need' : 'needs'} only one key to name another writer, with two days’ notice.`,
    controller.kind === 'safe' &&
      controller.modules.length > 0 &&
      `The Safe ${controller.address} has modules, which can act without its owners.`,
  )

export const contractWarnings = (address: string, feed: Omit<InspectedFeed, 'writer'>): string[] =>
  present(
    ...controlWarnings(`feed ${address}`, feed),
    ...(feed.group ? controlWarnings(`group ${feed.group.address}`, feed.group) : []),
    feed.group?.isFrozen && `The group ${feed.group.address} is frozen, so nothing is written.`,
  )

/** Lists what a reader should know besides the verdict. */
export function warningsOf({ address, block, feed, terms }: Inspection, nowMs: number): string[] {
  const committees = feed?.writer.kind === 'deployment' && feed.writer.committees
  return present(
    ...blockWarnings(block.timeMs, nowMs),
    ...(feed ? contractWarnings(address, feed) : []),
    ...(committees ? committeeWarnings(committees) : []),
    feed?.value === null && 'The feed has no value yet, so reading it reverts.',
    feed?.value?.isByWriter === false && 'The latest value is from an earlier writer. The present one has not written yet.',
    committees &&
      feed?.value?.isByWriter === null &&
      'Who wrote the latest value is unknown, because the node did not return its transaction.',
    terms?.operators === null && 'The workers are simulated: one installation holds all their keys.',
  )
}

/** Lists what the result cannot show. */
export function limitsOf({ feed, terms }: Inspection): string[] {
  if (!feed) return []
  const kinds = [feed.controller, feed.group?.controller, feed.writer].map((account) => account?.kind)
  return present(
    terms
      ? `The terms are those of a run at ${formatTime(terms.runAtMs)}. A later version of the workflow shows only in newer evidence.`
      : 'A chain does not show the owner, the approvers or the sources. The evidence of a recent run adds them (--evidence).',
    terms?.approvers && 'The approvers are those that the owner signed. The operators’ nodes enforce them, and the chain does not.',
    'A chain does not show whether different keys belong to different parties, or whether the description is true.',
    kinds.includes('safe') && 'A Safe is recognized by its responses, which another contract could imitate. Its code is not verified.',
    kinds.includes('contract') && 'Who controls an unknown contract is not shown, and --expect does not notice if that changes.',
  )
}

import type { Harm } from '../../protocol/deploy/harm'
import type { GrantFile } from '../../protocol/settle/safe-grant/facts'
import type { BrickRename } from '../../workflow/upgrade/carry-state'

/** The words of a consequence, in the order in which they are shown. */
export interface ConsequenceText {
  /** What will happen, in one sentence. */
  result: string
  cause?: string | undefined
  remedy?: string | undefined
}

/** A running feed. `name` has its address and its chain. */
export type NamedFeed = Record<'name' | 'description' | 'chainName', string>

/** One thing that signing would bring about, and that the owner and the approvers should know first. */
export interface Consequence extends ConsequenceText {
  harm: Harm
  /** The id of the running write or effect whose new values or settings this consequence explains. */
  output?: string | undefined
  /** A code that the manual explains. */
  code?: string
  /** The running brick whose state is lost. */
  node?: string | undefined
  /** Set if signers must accept it although its harm is a lesser one. */
  needsConfirmation?: true
  /** The deploy sheet’s own words for that checkbox, and what the sign button says until it is selected. */
  confirmation?: { label: string; missing: string }
  /** Set if many feeds may have the same consequence. `text` words it for all of them. */
  summary?: { feed: NamedFeed; text: (feeds: string) => ConsequenceText }
  fix?:
    | { kind: 'carry-state'; rename: BrickRename }
    | { kind: 'validity'; minutes: number }
    | { kind: 'secrets' }
    | { kind: 'safe-file'; file: GrantFile }
}

/** The codes of the consequences that follow from the versions alone. */
const CONSEQUENCE_CODES = [
  ...(['feed_left', 'feed_meaning_changed', 'feed_slower', 'value_rescaled', 'call_encoding_changed'] as const),
  ...(['receiver_dropped', 'sender_rejected', 'not_compared'] as const),
  ...(['state_discarded', 'deduplication_changed', 'state_restarted', 'state_code_changed', 'state_reset', 'changeover_final'] as const),
  ...(['range_loosened', 'guard_loosened', 'output_changed', 'call_repeated', 'gateway_trusted', 'single_source'] as const),
  ...(['committee_weak', 'few_operators', 'receiver_must_verify', 'unverified_state'] as const),
]
export type ConsequenceCode = (typeof CONSEQUENCE_CODES)[number]
export type VersionConsequence = Consequence & { code: ConsequenceCode }

/** Whether a quote’s warning repeats a consequence, so that a view which lists those must leave it out. */
export const isConsequenceCode = (code: string): boolean => CONSEQUENCE_CODES.some((one) => one === code)

/** Identifies a consequence by its words, so that an acknowledgement lapses when any of them changes. */
export const consequenceKey = ({ result, cause = '', remedy = '' }: ConsequenceText): string => `${result}\n${cause}\n${remedy}`

/** Splits a message into its first sentence and the rest. */
export function splitFirstSentence(message: string): [first: string, rest: string | undefined] {
  const [first = message, ...rest] = message.split(/(?<=\.) (?=[A-Z“])/)
  return [first, rest.join(' ') || undefined]
}

/** A warning about a version, as quotes and deploy replies have it. */
export interface VersionWarning<Code extends string = string> {
  code: Code
  message: string
  remedy: string
  harm?: Harm
  needsConfirmation?: true
  node?: string
  renamed?: BrickRename
}

export type NamedChains = readonly { id: string; name: string }[]

/** Returns a chain’s name, or its id if the name is unknown. */
export const chainNameOf = (chain: string, chains: NamedChains): string => chains.find(({ id }) => id === chain)?.name ?? chain

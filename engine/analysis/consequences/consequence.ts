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
  /** The checkbox of a warning that must be confirmed although its harm is a lesser one, and what the sign button says until then. */
  confirmation?: { label: string; missing: string }
  /** Set if many feeds may have the same consequence. `text` words it for all of them. */
  summary?: { feed: NamedFeed; text: (feeds: string) => ConsequenceText }
  fix?:
    | { kind: 'carry-state'; rename: BrickRename }
    | { kind: 'validity'; minutes: number }
    | { kind: 'secrets' }
    | { kind: 'safe-file'; file: GrantFile }
}

/** Identifies a consequence by its words, so that an acknowledgement lapses when any of them changes. */
export const consequenceKey = ({ result, cause = '', remedy = '' }: ConsequenceText): string => `${result}\n${cause}\n${remedy}`

/** Splits a message into its first sentence and the rest. */
export function splitFirstSentence(message: string): [first: string, rest: string | undefined] {
  const [first = message, ...rest] = message.split(/(?<=\.) (?=[A-Z“])/)
  return [first, rest.join(' ') || undefined]
}

/** A warning about a version, as quotes and deploy replies have it. */
export interface VersionWarning {
  code: string
  message: string
  remedy: string
  needsConfirmation?: true
  node?: string
  renamed?: BrickRename
}

export type NamedChains = readonly { id: string; name: string }[]

/** Returns a chain’s name, or its id if the name is unknown. */
export const chainNameOf = (chain: string, chains: NamedChains): string => chains.find(({ id }) => id === chain)?.name ?? chain

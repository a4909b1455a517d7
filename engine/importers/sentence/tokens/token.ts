import type { Kind, Meaning } from '../words/meaning'

/** A word, phrase, number or address of a sentence. */
export interface Token extends Meaning {
  text: string
  /** Where it begins and ends in the sentence. */
  from: number
  to: number
  /** The word that a typo was corrected to. */
  correctedTo?: string
  /** Whether it is an unknown word whose position shows that it can be ignored. */
  isAside?: true
  /** Set for an aggregate that may instead be part of a field’s name, as “total” is in `totalStaked`. */
  mayNameField?: true
  /** Whether a comparison also holds for an equal value, as “≥” and “at or above” do. */
  isInclusive?: true
  /** Both readings of a number such as 1.500, and whether the sentence’s language favours thousands. */
  doubt?: { thousands: string; fraction: string; usual: boolean }
}

/** Whether there is a token, and of one of these kinds. */
export const is = (token: Token | undefined, ...kinds: Kind[]): boolean => token !== undefined && kinds.includes(token.kind)

/** Whether an unknown word is written like a token’s symbol, such as WETH or stETH. */
export const isTicker = (token: Token): boolean => is(token, 'unknown') && /^[a-z]{0,3}[A-Z]{2,8}$/.test(token.text)

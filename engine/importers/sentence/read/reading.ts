import { is, type Token } from '../tokens/token'
import type { Kind } from '../words/meaning'

type PriceSlot = 'pair' | 'sources' | 'combine' | 'market' | 'feed' | 'feedChain' | 'maxAge'
type OtherSubjectSlot =
  | 'measure'
  | 'place'
  | 'unit'
  | 'span'
  | 'source'
  | 'path'
  | 'aggregate'
  | 'across'
  | 'minSources'
  | 'account'
  | 'token'
  | 'sender'
  | 'recipient'
type TimeSlot = 'every' | 'time' | 'days' | 'zone' | 'cron'
type ConditionSlot = 'threshold' | 'window' | 'heartbeat' | 'average' | 'repeat' | 'limit' | 'when' | 'once'
type ActionSlot =
  | 'destination'
  | 'channel'
  | 'hook'
  | 'chat'
  | 'mailbox'
  | 'server'
  | 'signature'
  | 'check'
  | 'contract'
  | 'chain'
  | 'decimals'

/** The slots that a sentence can fill. Each is also the id of a question or chip. */
export type Slot = 'what' | PriceSlot | OtherSubjectSlot | TimeSlot | ConditionSlot | ActionSlot

type Tokens = readonly (Token | undefined)[]

/** The slots that the rules filled, and the tokens used for each. The user is asked about unused tokens. */
export class Reading {
  readonly slots = new Map<Slot, string>()
  /** The slots whose value is implied rather than stated. */
  readonly guessed = new Set<Slot>()
  readonly slotOf = new Map<Token, Slot>()
  /** The URLs of a sentence that has several sources, each with its path. */
  readonly sources: { url: string; path: Token | undefined }[] = []
  /** The URLs that receive a message. */
  readonly hooks: Token[] = []

  constructor(readonly tokens: readonly Token[]) {}

  /** Fills a slot from tokens. If the slot already has a different value, the tokens stay unused. */
  fill(slot: Slot, value: string, from: Tokens): void {
    if ((this.slots.get(slot) ?? value) !== value) return
    this.slots.set(slot, value)
    this.claim(slot, from)
  }

  /** Fills a slot from the free tokens of a kind. */
  fillFrom(slot: Slot, kind: Kind): void {
    for (const token of this.free(kind)) this.fill(slot, token.value, [token])
  }

  /** Marks tokens as used once the slot is decided. */
  claim(slot: Slot, tokens: Tokens): void {
    for (const token of tokens) if (token && !this.slotOf.has(token)) this.slotOf.set(token, slot)
  }

  /** Makes the tokens of one slot count as used once another is decided. */
  reassign(from: Slot, to: Slot): void {
    for (const [token, slot] of this.slotOf) if (slot === from) this.slotOf.set(token, to)
  }

  all(...kinds: Kind[]): Token[] {
    return this.tokens.filter((token) => is(token, ...kinds))
  }

  has(...kinds: Kind[]): boolean {
    return this.all(...kinds).length > 0
  }

  free(...kinds: Kind[]): Token[] {
    return this.all(...kinds).filter((token) => !this.slotOf.has(token))
  }

  /** Returns the token at `offset` from `token`, if it is of one of the kinds. */
  beside(token: Token | undefined, offset: number, ...kinds: Kind[]): Token | undefined {
    const found = token && this.tokens[this.tokens.indexOf(token) + offset]
    return is(found, ...kinds) ? found : undefined
  }

  /** Returns the consecutive tokens of these kinds before (-1) or after (1) a token, nearest first. */
  run(token: Token, step: 1 | -1, ...kinds: Kind[]): Token[] {
    const next = this.beside(token, step, ...kinds)
    return next ? [next, ...this.run(next, step, ...kinds)] : []
  }
}

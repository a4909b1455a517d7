type Joining = 'filler' | 'one' | 'and' | 'or' | 'when' | 'in' | 'on' | 'at' | 'to' | 'by' | 'for' | 'per' | 'through' | 'slash' | 'dash'
type Counting = 'number' | 'scale' | 'minus' | 'percent' | 'degrees' | 'gauge' | 'decimals'
type Timing = 'every' | 'times' | 'unit' | 'often' | 'day' | 'clock' | 'oclock' | 'daytime' | 'zone' | 'cron' | 'heartbeat' | 'average'
type Comparing = 'above' | 'below' | 'least' | 'most' | 'reach' | 'outside' | 'move' | 'vague' | 'deviation' | 'peg'
/** `money` is a name that several currencies share; its value lists them. */
type Pricing = 'price' | 'coin' | 'fiat' | 'money' | 'markets' | 'exchange' | 'provider' | 'demo'
type Watching = 'weather' | 'measure' | 'city' | 'balance' | 'site' | 'outage' | 'address' | 'url' | 'path' | 'aggregate'
/** `state` is a clause such as “when status is FINISHED”. */
type Waiting = 'state' | 'once'
type Transferring = 'transfer' | 'sender' | 'recipient'
type Acting = 'write' | 'chain' | 'contract' | 'call' | 'signature' | 'check' | 'tell' | 'watch' | 'channel' | 'mailbox' | 'chat'
/**
 * `other` is a subject without a known source, `unsent` a channel that Notify lacks, and `beyond` a word that asks for something that a
 * draft cannot do, such as “buy”.
 */
type Doubtful = 'not' | 'other' | 'unsent' | 'beyond' | 'unknown'

/**
 * A word’s role in a sentence, in any language. The less obvious kinds are `gauge` (a unit of measurement, such as °C), `unit` (a unit of
 * time), `often` (a frequency, such as “hourly”), `scale` (a multiplier, such as “thousand”), `one` (the indefinite article) and `tell` (a
 * word that asks for a message).
 */
export type Kind = Joining | Counting | Timing | Comparing | Pricing | Watching | Waiting | Transferring | Acting | Doubtful

/** A kind and a value of that kind, such as `coin` and `BTC`. */
export interface Meaning {
  kind: Kind
  value: string
}

/** Maps `kind` or `kind:value` to its words, with `_` joining a phrase. If a word has two meanings, the later wins. */
export type Words = Partial<Record<Kind | `${Kind}:${string}`, string>>

const WORD_NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 15, 20, 30, 40, 50, 60, 70, 80, 90]

/** Builds the entries for a language’s number words. `words` lists those for 0 to 12, 15 and the tens, in this order. */
export const numberWords = (words: string): Words =>
  Object.fromEntries(words.split(/\s+/).map((word, at) => [`number:${WORD_NUMBERS[at]}`, word]))

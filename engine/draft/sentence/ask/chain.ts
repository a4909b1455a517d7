import { isAddress } from 'viem'
import { CHAINS } from '../words/names'
import type { Topic } from './interview'

/** Which chain is read or written to. */
export const chainTopic: Topic<string> = {
  id: 'chain',
  text: 'On which chain? The installation needs a node of it.',
  offers: CHAINS.slice(0, 4).map(({ id }) => id),
  example: 'eip155:137',
  read: (text) => (/^eip155:[1-9]\d{0,14}$/.test(text) ? text : CHAINS.find(({ name }) => name.toLowerCase() === text.toLowerCase())?.id),
  say: (chain) => `on ${CHAINS.find(({ id }) => id === chain)?.name ?? chain}`,
}

/** What topics that ask for an address share. */
export const anAddress = {
  example: '0x…',
  rule: 'An address is 0x and 40 digits, with its capitals as they were. Copy it again.',
  read: (text: string): string | undefined => (isAddress(text) ? text : undefined),
}

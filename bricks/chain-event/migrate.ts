import type { Migrate } from '../kit'
import { issuesThrownBy } from '../kit/abi/display'
import { decimalsOfNonAmounts, unlessInvalid } from '../kit/abi/migrate'
import { encodeShortText } from '../kit/abi/short-text'
import { withFinalizedDefault } from '../kit/watch/migrate'
import { type ChainEventConfig, chainEventConfig } from './config'
import { pathsOf } from './filter'
import { readLiteral } from './literal'
import { layoutOf } from './log'
import { readSignatures } from './read-signatures'

const TRANSFER = 'Transfer(address indexed from, address indexed to, uint256 value)'

/**
 * Versions 1 to 3 took any short value for a `bytes32` as text. Versions 1 and 2 had another default finality, and ran with their example.
 * Version 1 scaled every integer. The settings keep all of that, so the trigger finds the same events, and gives them the same keys.
 */
export const migrate: Migrate = ({ version, settings: given }) => {
  const settings: Record<string, unknown> = version <= 2 ? { event: TRANSFER, ...withFinalizedDefault(given) } : { ...given }
  const config = chainEventConfig.safeParse(settings).data
  if (!config) return { verdict: 'same', settings }
  if (given.where) settings.where = withTextsAsHex(config.where, [config.event])
  if (config.moreEvents)
    settings.moreEvents = config.moreEvents.map((row) => ({
      ...row,
      where: withTextsAsHex(
        row.where,
        unlessInvalid(() => readSignatures(row.events)),
      ),
    }))
  const former = version === 1 ? decimalsOfNonAmounts(fieldsOf(config.event), config) : {}
  if (Object.keys(former).length > 0) settings.decimalsOf = { ...former, ...config.decimalsOf }
  return { verdict: 'same', settings }
}

const fieldsOf = (event: string) => unlessInvalid(() => layoutOf(event).inputs)

/** Writes as hex each text for a `bytes32` that is refused today, such as bare digits. */
function withTextsAsHex(where: ChainEventConfig['where'], events: readonly string[]): ChainEventConfig['where'] {
  const fields = events.flatMap((event) => pathsOf(fieldsOf(event)))
  function rewrite(path: string, filter: string): string {
    // One filter cannot be rewritten for only some of a row’s events.
    if (!fields.some((field) => field.path === path) || fields.some((field) => field.path === path && field.type !== 'bytes32'))
      return filter
    // Each odd part is a separator.
    const parts = filter.split(/(\s*,\s*|(?:^|\s(?:and|or)\s)\s*(?:!?=)?\s*|\s+$)/i)
    return parts.map((part, index) => (index % 2 === 0 ? respell(path, part) : part)).join('')
  }
  return Object.fromEntries(Object.entries(where).map(([path, filter]) => [path, rewrite(path, filter)]))
}

function respell(path: string, text: string): string {
  const isRefused = issuesThrownBy('where', () => readLiteral({ name: path, path, type: 'bytes32', scale: 0 }, text)).length > 0
  const characters = text.replace(/^"(.*)"$/s, '$1')
  const wasText = text !== '' && !/^0x/i.test(text) && !/["“”‘’']/.test(characters)
  return (isRefused && wasText && encodeShortText(characters, 32)) || text
}

import * as z from 'zod'
import { amountOf, defineBrick, Fault, type InputTypes, toFixedPoint, writeDecimal } from '../kit'
import { refuseLoss } from '../kit/numbers/amounts'
import { layoutOf } from './layout'

const SIGNATURE = 'write(int256 answer, uint64 observedAtMs)'
const SELECTOR = '0x8fe471cc'

/** Encodes an integer as an ABI word. The general ABI encoder is ten times slower, which would slow down backtests. */
const wordOf = (integer: bigint): string => BigInt.asUintN(256, integer).toString(16).padStart(64, '0')

/**
 * A feed’s first write costs about 60,000 gas (two fresh storage slots and an event), later ones less; the rest is room for chains that
 * price storage higher.
 */
const DELIVERY_GAS = 120_000

/** A feed keeps its answer in 176 bits, next to its two times. */
const MAX_VALUE = 2n ** 175n - 1n

export default defineBrick({
  id: 'feed-write',
  version: 1,
  kind: 'settle',
  title: 'Feed write',
  summary: 'Writes the agreed number to a price feed that contracts can read.',
  acceptsCorrections: true,
  keywords: ['decimals', 'oracle', 'publish', 'chainlink', 'aggregator', 'push', 'onchain', 'on-chain'],
  icon: 'blocks',
  needs: [],
  config: z.object({
    decimals: z
      .int()
      .min(0)
      .max(36)
      .default(8)
      .meta({ title: 'Decimals', widget: 'number', description: 'The decimals that the feed stores. Rounds half to even.' }),
    description: z.string().max(64).default('').meta({
      title: 'Description',
      widget: 'text',
      placeholder: 'ETH / USD',
      description: 'The text that the feed’s description() returns. Defaults to the pair.',
    }),
  }),
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  outputs: {},
  summaryPhrase: () => 'write it to one feed',
  editor: {
    subtitle: ({ description }) => description || 'To the chain',
    rows: ({ decimals }) => [{ label: 'Decimals', value: String(decimals) }],
  },
  settle: {
    interface: () => 'write(int256,uint64)',
    signature: () => SIGNATURE,
    layout: ({ decimals }) => layoutOf(SIGNATURE, decimals),
    feed: ({ decimals, description }, inputTypes) => ({ decimals, description: description || describeType(inputTypes) }),
    decimals: ({ decimals }) => ({ value: decimals }),
    results({ decimals }, data) {
      if (!data?.startsWith(SELECTOR)) return [{ kind: 'value' }]
      const coefficient = BigInt.asIntN(256, BigInt(`0x${data.slice(SELECTOR.length, SELECTOR.length + 64)}`))
      return [{ kind: 'value', amount: writeDecimal({ coefficient, scale: decimals }) }]
    },
    deliveryGas: () => DELIVERY_GAS,
    call({ config, inputs, nowMs }) {
      const amount = amountOf(inputs.value)
      if (amount === undefined)
        throw new Fault('input_missing', 'No number arrived at the feed.', { remedy: 'Wire a decimal or a price to Feed write.' })
      const answer = toFixedPoint(amount, config.decimals)
      if (answer > MAX_VALUE || answer < -MAX_VALUE - 1n)
        throw new Fault('overflow', `${amount} with ${config.decimals} decimals does not fit in a feed.`, { remedy: 'Use fewer decimals.' })
      const refused = refuseLoss(amount, config.decimals, 'the feed')
      return {
        ...(refused ? { refused } : {}),
        data: `${SELECTOR}${wordOf(answer)}${wordOf(BigInt(nowMs))}`,
        deliveryGas: DELIVERY_GAS,
      }
    },
  },
})

function describeType({ value }: InputTypes): string {
  if (value?.kind === 'price' && value.base !== undefined) return `${value.base} / ${value.quote}`
  return value?.kind === 'decimal' && value.unit !== undefined ? value.unit : 'value'
}

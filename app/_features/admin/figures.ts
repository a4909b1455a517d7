import type { ChainInfo, Usage, UsageQuery } from '@/app/_schemas'
import { formatBytes, formatCount, formatSpan } from '@/app/_ui/format'
import { truncateDecimals, weiToDecimal } from '@/app/_ui/wei'
import { adminTexts } from './texts'

const texts = adminTexts.usage

/** One usage metric: its name, its sort key, and how its value is formatted. */
export interface Figure extends Pick<UsageQuery, 'sort' | 'chain'> {
  id: string
  name: string
  show: (used: Usage['sums']) => string
}

const plain = (sort: keyof typeof texts.figures, format: (amount: number) => string): Figure => ({
  id: sort,
  sort,
  name: texts.figures[sort],
  show: (used) => format(used[sort]),
})

/** Returns the metrics of a usage list. Coins of different chains cannot be summed, so each chain with spending has its own metric. */
export function figuresOf({ gas }: Usage['sums'], chains: readonly ChainInfo[]): Figure[] {
  const spent = Object.keys(gas).map((chain): Figure => {
    const { name = chain, symbol = '' } = chains.find(({ id }) => id === chain) ?? {}
    const show: Figure['show'] = (used) => {
      const wei = BigInt(used.gas[chain] ?? 0)
      return wei === 0n ? '–' : `${truncateDecimals(weiToDecimal(wei), 3)} ${symbol}`.trim()
    }
    return { id: chain, sort: 'gas', chain, name: texts.gas(name), show }
  })
  return [
    plain('runs', formatCount),
    plain('failed', formatCount),
    plain('workerMs', formatSpan),
    ...spent,
    plain('bytes', formatBytes),
    plain('stakePha', formatCount),
  ]
}

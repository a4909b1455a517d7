import type { Brick } from '@/bricks/kit'
import { looksLikeAmount } from '@/bricks/kit/abi/token-amounts'
import type { Fix, GraphNode } from '@/engine/core'
import type { TokenFacts } from './read-token'

/**
 * Returns the one-click changes that apply a token contract’s decimals and symbol to a brick. `inputs` are the brick’s input types by port.
 */
export function tokenOffers(node: GraphNode, brick: Brick, inputs: Readonly<Record<string, string>>, token: TokenFacts): Fix[] {
  const { data: config } = brick.config.safeParse(node.config)
  if (!config) return []
  const { decimals, symbol } = token
  const base = { kind: 'set-config', node: node.id } as const
  const { settle } = brick
  if (settle)
    return Object.entries(inputs).flatMap(([port, type]) => {
      const isOpen = !Object.hasOwn(settle.decimals(config), port) && type.includes('decimal') && looksLikeAmount({ type: 'uint256' }, port)
      const change = isOpen && settle.withDecimals?.(config, port, decimals)
      return change ? [{ ...base, title: `Write ${port} with ${decimals} decimals`, ...change }] : []
    })
  const amounts = brick.source?.tokenAmounts?.(config, node.config) ?? []
  if (amounts.length === 0) return []
  const offers: Fix[] = []
  // An entry under “Decimals by name” is a deliberate override, which the general setting would not change.
  const isOverridden = amounts.every(({ decimals: chosen }) => chosen !== undefined && chosen !== config.decimals)
  if (!isOverridden && node.config.decimals !== decimals)
    offers.push({ ...base, title: `Use the token’s ${decimals} decimals`, path: 'decimals', value: decimals })
  if (symbol && config.unit === '' && brick.config.safeParse({ ...node.config, unit: symbol }).success)
    offers.push({ ...base, title: `Use the unit ${symbol}`, path: 'unit', value: symbol })
  return offers
}

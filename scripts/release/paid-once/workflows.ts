// Workflows that must not pay twice. They name the brick versions of 0.6.0.
import type { Graph } from '../../../engine/sdk'
import { LOCAL_CHAIN } from '../throwaway'
import { graphOf, signedWebhook } from '../workflows'

/** What each round pays, in whole tokens. */
export const SALARIES = [
  { to: `0x${'41'.repeat(20)}`, amount: '30' },
  { to: `0x${'42'.repeat(20)}`, amount: '20' },
] as const

export const PAID_ROUND = 'January 2027'

/** The names that the owner gave to the bricks of `rainPayout`, by their ids. */
export const BRICK_NAMES: Readonly<Record<string, string>> = { heavy: 'Heavy rain', once: 'First storm', pay: 'Pay the farmer' }

export const salaries = ({ address, token }: Record<'address' | 'token', string>) =>
  graphOf(
    'Salaries in rounds',
    [
      ['trigger', 'form', 1, { fields: { round: 'text' } }],
      ['rows', 'constant', 2, { type: 'json', value: JSON.stringify(SALARIES) }],
      [
        'pay',
        'safe-calls',
        3,
        {
          safe: address,
          job: 'Salaries',
          forEach: true,
          idField: 'to',
          rounds: 'form',
          calls: [{ action: 'transfer', contract: token, decimals: 6, allowance: '500' }],
        },
      ],
    ],
    ['trigger.run > pay.run', 'trigger.round > pay.round', 'rows.value > pay.items'],
  )

/** Calls `contract` when a message reports more than 50 mm of rain: only once, or with `rearm`, once each time. Its bricks are named. */
export function rainPayout(name: string, contract: string, rearm: boolean): Graph {
  const graph = graphOf(
    name,
    [
      signedWebhook({ rain: 'decimal' }),
      ['heavy', 'condition', 3, { operator: 'gt', right: '50' }],
      ['once', 'once', 2, { rearm }],
      ['pay', 'contract-write', 5, { mode: 'function', signature: 'payout(uint256 rain)', decimalsOf: { rain: 0 } }],
    ],
    ['trigger.rain > heavy.left', 'heavy.true > once.run', 'once.pass > pay.run', 'trigger.rain > pay.rain'],
    { targets: { pay: [{ chain: LOCAL_CHAIN, contract }] } },
  )
  const nodes = graph.nodes.map((node) => ({ ...node, ...(BRICK_NAMES[node.id] && { name: BRICK_NAMES[node.id] }) }))
  return { ...graph, format: 'phat.graph/4', nodes }
}

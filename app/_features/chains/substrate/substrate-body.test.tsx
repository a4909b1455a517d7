import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { SubstrateChainInfo } from '@/app/_schemas'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { LocalSubstrateCard } from './local-card'
import { SubstrateBody } from './substrate-body'

const hub: SubstrateChainInfo = {
  id: `polkadot:${'68'.repeat(16)}`,
  name: 'Asset Hub',
  token: { symbol: 'DOT', decimals: 10 },
  ss58Prefix: 0,
  blockTimeMs: 6_000,
  local: false,
  isWritable: true,
  canBeWritable: true,
  whyReadOnly: null,
  hosts: ['rpc.example.com'],
  problem: null,
  head: { number: 1_205, timeMs: 0 },
  final: { number: 1_200, timeMs: 0 },
  specVersion: 2_000_002,
  relayer: { address: '15oF4uVJwmo4TdGW7VfQxNLavjCXviqxT9S1MgbjMNHr6Sp5', balancePlanck: '125000000000' },
}
const render = (node: ReactNode) => renderToStaticMarkup(<TooltipProvider>{node}</TooltipProvider>)
const page = (change: Partial<SubstrateChainInfo>) => render(<SubstrateBody chain={{ ...hub, ...change }}>{null}</SubstrateBody>)

test('a Substrate chain shows its blocks, runtime, nodes and the relayer’s balance in its own token', () => {
  const html = page({})
  for (const text of ['1,205', '1,200', '2000002', 'rpc.example.com', '12.5\u00a0DOT', 'Set a budget']) expect(html).toContain(text)
  expect(html).not.toContain('Send test tokens')
  expect(page({ local: true })).toContain('Send test tokens')
})

test('a read-only chain says why, and has no relayer or budgets', () => {
  const html = page({ isWritable: false, canBeWritable: false, whyReadOnly: 'It has no Multisig pallet.' })
  expect(html).toContain('It has no Multisig pallet.')
  expect(html).not.toMatch(/Relayer|Set a budget/)
})

test('without its runtime, the local chain says what to install instead of offering to start', () => {
  const html = render(<LocalSubstrateCard state="not_installed" onStarted={() => {}} />)
  expect(html).toContain('npm install @substrate/connect-known-chains@')
  expect(html).not.toContain('Start local Asset Hub')
})

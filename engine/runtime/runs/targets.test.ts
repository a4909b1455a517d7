import { zeroAddress, zeroHash } from 'viem'
import { expect, it } from 'vitest'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { SAFE } from '../../workflow/compile/safe-calls.fixture'
import { CHAIN, chainSettings } from '../member/fake-deps.fixture'
import { resolveTargets } from './targets'

const call = { slot: 0, node: 'pay', interface: 'f()' }
const fromSafe = (chain: string = CHAIN) => ({ ...call, account: { chain, safe: SAFE, job: zeroHash } })
const secondGeneration: Pick<DeploymentTerms, 'chains'> = { chains: { [CHAIN]: { controller: zeroAddress } } }

function receiverOf(point: typeof call, contract: string, generation = secondGeneration) {
  const terms = { ...generation, targets: { pay: [{ chain: CHAIN, contract }] } }
  return resolveTargets({ settlements: [point] }, terms, zeroHash, new Map([[CHAIN, { settings: chainSettings }]])).pay?.[0]?.receiver
}

it('sends calls from a Safe to the module, and nothing else', () => {
  expect(receiverOf(fromSafe(), 'safe')).toBe(SAFE_CALLS_ADDRESS)
  for (const refused of [
    () => receiverOf(fromSafe(), SAFE),
    () => receiverOf(fromSafe('eip155:5'), 'safe'),
    () => receiverOf(fromSafe(), 'safe', {}),
    () => receiverOf(call, 'safe'),
    () => receiverOf(call, `0x${SAFE_CALLS_ADDRESS.slice(2).toUpperCase()}`),
  ])
    expect(refused).toThrow(expect.objectContaining({ code: 'target_unfit' }))
})

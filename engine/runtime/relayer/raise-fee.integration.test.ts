import { keccak256, serializeTransaction } from 'viem'
import { expect, test } from 'vitest'
import { offerFees } from '../../adapters/evm/fees'
import { CHAIN, openStoredDeployments, RECEIVER, RELAYER } from '../testing/stored-deployments.fixture'
import { signCancellation } from './raise-fee'

const { depsAt } = await openStoredDeployments()
const settings = { name: 'Chain', fees: { kind: 'eip1559', multiplier: 1, capWei: 10_000n } }

function transactionOf({ to, data }, { maxFeePerGasWei, maxPriorityFeePerGasWei }) {
  const fees = { maxFeePerGas: maxFeePerGasWei, maxPriorityFeePerGas: maxPriorityFeePerGasWei }
  const raw = serializeTransaction({ chainId: 1, to, data, ...fees })
  return { chain: CHAIN, address: RELAYER, nonce: 0, hash: keccak256(raw), raw, gas: 21_000n, maxFeePerGasWei, maxPriorityFeePerGasWei }
}

/** A chain whose market price is far below every offer. */
const chain = {
  relayer: RELAYER,
  simulate: async () => ({ ok: false }),
  balanceWei: async () => 10n ** 18n,
  sign: async (call, _nonce, bumpOf) => transactionOf(call, offerFees(settings, { baseFeeWei: 1n, tipWei: 1n }, bumpOf)),
}
const call = (maxFeePerGasWei, maxPriorityFeePerGasWei) =>
  transactionOf({ to: RECEIVER, data: '0x01' }, { maxFeePerGasWei, maxPriorityFeePerGasWei })

test.each([
  ['the newest', [call(400n, 40n), call(800n, 80n)]],
  ['one that was signed again with lower fees', [call(800n, 80n), call(400n, 40n)]],
  ['one with the highest fee and another with the highest tip', [call(800n, 40n), call(400n, 80n), call(200n, 20n)]],
])('a cancellation outbids every call of its nonce, such as %s', async (_, signed) => {
  const record = { chain: CHAIN, address: RELAYER, nonce: 0 }
  const transfer = await signCancellation(depsAt({ nowMs: 0 }), chain, record, signed, { number: 1n })
  expect(transfer).toMatchObject({ maxFeePerGasWei: 900n, maxPriorityFeePerGasWei: 90n })
})

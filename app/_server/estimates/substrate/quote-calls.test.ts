import { expect, test } from 'vitest'
import type { Hex } from '@/bricks/kit'
import { encodeSs58 } from '@/bricks/kit/chains/ss58'
import { ACCOUNT, DELIVERY_FEE, fakeAssetHub, messagePayload } from '@/engine/runtime/substrate/check-calls.fixture'
import { quoteCalls } from './quote-calls'

const head = async () => ({ number: 1, hash: '0x', parentHash: '0x', timeMs: 0 }) as const
const quote = (free: bigint, account: Hex | undefined, payload: Hex | undefined) =>
  quoteCalls({ ...fakeAssetHub({ free }), head }, [{ payload, isMessage: true, onBehalfOf: undefined }], account)

test('the delivery fee is quoted, with a warning until the deployment’s account can pay it', async () => {
  const deliveryFeePlanck = String(DELIVERY_FEE)
  expect(await quote(0n, undefined, messagePayload())).toMatchObject({
    deliveryFeePlanck,
    warnings: [{ code: 'xcm_fee_unfunded', message: expect.stringContaining('0.03\u00a0DOT') }],
  })
  expect(await quote(10n * DELIVERY_FEE, ACCOUNT, messagePayload())).toEqual({ deliveryFeePlanck, warnings: [] })
})

test('an unknown fee is called unknown, with the account to fund', async () => {
  expect(await quote(0n, ACCOUNT, undefined)).toMatchObject({
    deliveryFeePlanck: null,
    warnings: [{ message: expect.stringContaining('could not be determined'), remedy: expect.stringContaining(encodeSs58(ACCOUNT, 0)) }],
  })
})

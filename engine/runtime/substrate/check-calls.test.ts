import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import type { NeedsReader } from '../../protocol/polkadot/call-needs'
import { checkCalls } from './check-calls'
import { ACCOUNT, DELIVERY_FEE, fakeAssetHub, messagePayload, USER } from './check-calls.fixture'

const EXISTENTIAL = 100_000_000n

test('messages need their delivery fees on top of the existential deposit', async () => {
  const check = (free: bigint) => checkCalls(fakeAssetHub({ free }), ACCOUNT, [messagePayload(), '0x00', messagePayload()], '0x')
  expect(await check(EXISTENTIAL + 2n * DELIVERY_FEE)).toBeUndefined()
  expect(await check(EXISTENTIAL + 2n * DELIVERY_FEE - 1n)).toMatchObject({
    code: 'xcm_fee_unfunded',
    message: expect.stringContaining('charges 0.06 DOT'),
    remedy: expect.stringContaining(`Send DOT to ${encodeSs58(ACCOUNT, 0)}`),
  })
})

test('what cannot be read holds nothing up', async () => {
  const fail = () => Promise.reject(new Fault('chain_unreachable', '', { remedy: '' }))
  const check = (broken: Partial<NeedsReader>, payload = messagePayload()) =>
    checkCalls({ ...fakeAssetHub({}), ...broken }, ACCOUNT, [payload], '0x')
  for (const broken of [{ callApi: async () => '0x' as const }, { callApi: fail }, { storage: fail }])
    expect(await check(broken)).toBeUndefined()
  expect(await check({ storage: fail }, messagePayload(USER))).toBeUndefined()
})

test('a call for another account needs a proxy without a delay', async () => {
  const check = async (state: { delay?: number }) => (await checkCalls(fakeAssetHub(state), ACCOUNT, [messagePayload(USER)], '0x'))?.code
  expect([await check({}), await check({ delay: 1 }), await check({ delay: 0 })]).toEqual(['proxy_missing', 'proxy_missing', undefined])
})

import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import { checkCalls } from './check-calls'
import { ACCOUNT, DELIVERY_FEE, fakeAssetHub, messagePayload, USER } from './check-calls.fixture'

const EXISTENTIAL = 100_000_000n

test('messages need their delivery fees on top of the existential deposit', async () => {
  const check = (free: bigint) => checkCalls(fakeAssetHub({ free }), ACCOUNT, [messagePayload(), '0x00', messagePayload()], '0x')
  expect(await check(EXISTENTIAL + 2n * DELIVERY_FEE)).toBeUndefined()
  expect(await check(EXISTENTIAL + 2n * DELIVERY_FEE - 1n)).toMatchObject({
    code: 'xcm_fee_unfunded',
    message: expect.stringContaining('charges 0.06 DOT'),
    remedy: `Send DOT to ${encodeSs58(ACCOUNT, 0)}.`,
  })
})

test('a fee that the runtime does not tell holds nothing up, and an outage is retried', async () => {
  const check = (callApi: () => Promise<'0x'>) => checkCalls({ ...fakeAssetHub({}), callApi }, ACCOUNT, [messagePayload()], '0x')
  const failing = (code: string) => () => Promise.reject(new Fault(code, '', { remedy: '' }))
  expect([await check(async () => '0x'), await check(failing('rpc_error'))]).toEqual([undefined, undefined])
  await expect(check(failing('chain_unreachable'))).rejects.toMatchObject({ code: 'chain_unreachable' })
})

test('a call for another account needs a proxy without a delay', async () => {
  const check = async (state: { delay?: number }) => (await checkCalls(fakeAssetHub(state), ACCOUNT, [messagePayload(USER)], '0x'))?.code
  expect([await check({}), await check({ delay: 1 }), await check({ delay: 0 })]).toEqual(['proxy_missing', 'proxy_missing', undefined])
})

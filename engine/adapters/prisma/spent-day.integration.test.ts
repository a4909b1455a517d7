import { afterAll, beforeAll, expect, test } from 'vitest'
import { type EarlierDatabase, openDatabaseBefore } from './earlier-database.fixture'

let database: EarlierDatabase

const dayMs = 86_400_000

/** A settlement that its run, of the deployment named, has signed on a day. */
async function settled(run: string, deployment: string, day: number, gas: number | null, price: string | null) {
  const nonce = Number(run)
  await database.client.query(
    `insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms)
     values ($1, $2, $3, 1, $1, '{}', 0, 0, 'settled', 0)`,
    [run, nonce, deployment],
  )
  await database.client.query(
    `insert into settlement (run_id, slot, chain, account, nonce, anchor, receiver, payload, report, data, status, gas_used, gas_price_wei,
       valid_until_ms, created_ms, updated_ms) values ($1, 0, 'eip155:1', '0x', $2, '0x', '0x', '0x', '{}', '0x', 'final', $3, $4, 0, $5, 0)`,
    [run, nonce, gas, price, day * dayMs + 5],
  )
}

const spent = async () =>
  (await database.client.query('select day, deployment_id as of, wei::int from spent_day where wei <> 0 order by day, deployment_id')).rows

beforeAll(async () => {
  database = await openDatabaseBefore('20261221060000')
  await database.fill(async () => {
    await settled('1', 'a', 7, 100, '3')
    await settled('2', 'a', 7, 10, '3')
    await settled('3', 'b', 7, 1, '3')
    await settled('4', 'a', 8, null, null)
    const nonces = [
      ['signer_set', 'a/2', '0x'],
      ['withdrawal', 'w', '0x'],
      ['settlement', '4/0', '0x'],
    ]
    for (const [at, [purpose, ref, data]] of nonces.entries())
      await database.client.query(
        `insert into nonce (chain, address, nonce, purpose, ref, status, "to", data, created_ms) values ('eip155:1', '0x', $1, $2, $3, 'open', '0x', $4, $5)`,
        [at, purpose, ref, data, 8 * dayMs],
      )
  })
})
afterAll(() => database.drop())

test('days of a released installation are there after its migration, and follow what transactions cost from then on', async () => {
  await database.migrate()
  const before = [
    { day: 7, of: 'a', wei: 330 },
    { day: 7, of: 'b', wei: 3 },
  ]
  expect(await spent()).toEqual(before)

  const mark = (marks: object[]) =>
    database.client.query('select mark_nonces($1::jsonb)', [
      JSON.stringify(marks.map((one) => ({ chain: 'eip155:1', address: '0x', ...one }))),
    ])
  await mark([0, 1, 2].map((nonce) => ({ nonce, status: 'mined', feeWei: String(10 ** nonce) })))
  expect(await spent()).toEqual([...before, { day: 8, of: 'a', wei: 101 }, { day: 8, of: 'installation', wei: 10 }])

  // It fell out of the chain, and was mined again at another price.
  await mark([{ nonce: 0, status: 'open' }])
  await mark([{ nonce: 0, status: 'mined', feeWei: '4' }])
  expect(await spent()).toEqual([...before, { day: 8, of: 'a', wei: 104 }, { day: 8, of: 'installation', wei: 10 }])
})

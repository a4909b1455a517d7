import { afterAll, beforeAll, expect, test } from 'vitest'
import { type EarlierDatabase, openDatabaseBefore } from './earlier-database.fixture'

let database: EarlierDatabase

const SETTLEMENT = `insert into settlement (run_id, slot, chain, account, nonce, anchor, receiver, payload, report, data, status, gas_used, gas_price_wei,
  valid_until_ms, created_ms, updated_ms) values ($1, 0, $2, '0x', $3, '0x', '0x', '0x', '{}', '0x', 'final', $4, $5, 0, 0, 0)`

/** What settlements have cost, as kept and as added up. */
async function both() {
  const { client } = database
  const kept = await client.query('select chain, settlements, gas::text, wei::text from spending order by chain')
  const summed = await client.query(`select chain, count(*)::int as settlements, sum(gas_used)::text as gas,
    sum(gas_used * coalesce(gas_price_wei, '0')::numeric)::text as wei from settlement where gas_used is not null group by chain order by chain`)
  return [kept.rows, summed.rows]
}

beforeAll(async () => {
  database = await openDatabaseBefore('20261218011500')
  const rows: [string, number | null, string | null][] = [
    ['eip155:1', 100_000, '20000000000000'],
    ['eip155:1', 90_000, null],
    ['eip155:1', null, null],
    ['eip155:2', 80_000, '7'],
  ]
  await database.fill(async () => {
    for (const [nonce, [chain, gas, price]] of rows.entries())
      await database.client.query(SETTLEMENT, [`0x${nonce}`, chain, nonce, gas, price])
  })
})
afterAll(() => database.drop())

test('what a released installation has spent is there after its migration, and follows what settlements cost from then on', async () => {
  await database.migrate()
  const [kept, summed] = await both()
  expect(kept).toEqual(summed)
  expect(kept).toMatchObject([
    { settlements: 2, gas: '190000' },
    { settlements: 1, wei: '560000' },
  ])

  // Mined, mined at another price after a chain went back, and fallen out of it.
  for (const change of [`gas_used = 70000, gas_price_wei = '3'`, `gas_price_wei = '5'`, 'gas_used = null, gas_price_wei = null']) {
    await database.client.query(`update settlement set ${change} where run_id = '0x2'`)
    const [now, sum] = await both()
    expect(now, change).toEqual(sum)
  }
})

import { afterAll, beforeAll, expect, test } from 'vitest'
import { type EarlierDatabase, openDatabaseBefore } from './earlier-database.fixture'

let database: EarlierDatabase

beforeAll(async () => {
  database = await openDatabaseBefore('20261225061500')
  await database.fill(() =>
    database.client.query(`insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms)
        values ('r', 1, 'd', 1, 'k', '{}', 0, 0, 'due', 0);
      insert into spending values ('c', 5, 500, 5000);
      insert into settlement (run_id, slot, chain, account, nonce, anchor, receiver, payload, report, data, status, valid_until_ms, created_ms,
        updated_ms) values ('r', 0, 'c', '0x', 0, '0x', '0x', '0x', '{}', '0x', 'signed', 0, 0, 0)`),
  )
  await database.migrate()
})
afterAll(() => database.drop())

test('transactions that end runs alike wait for none, lose no count, and take no more rows than they are', async () => {
  const both = [database.client, await database.connect()]
  let seq = 0
  for (const how of ['commit', 'commit', 'rollback', 'commit']) {
    for (const who of both) await who.query(`begin; set local lock_timeout = '5s'`)
    for (const who of [...both, ...both])
      await who.query(`insert into event values ('r', $1, 'run.ended', '{"end": "skipped", "code": "why"}', 0)`, [++seq])
    for (const who of both) await who.query(how)
  }
  await both[1]?.end()
  const { rows } = await database.client.query('select status, code, sum(runs), count(*) from end_count group by 1, 2')
  expect(rows).toEqual([{ status: 'skipped', code: 'why', sum: '12', count: '2' }])
})

test('what a chain takes back lowers no counter, and is not counted twice', async () => {
  for (const wei of [300, -300, 100, 250, -250]) await database.client.query(`select count_day('c', 0, 'd', $1)`, [wei])
  for (const change of [`gas_used = 70, gas_price_wei = '5'`, `gas_price_wei = '3'`, 'gas_used = null']) {
    await database.client.query(`update settlement set ${change}`)
    const { rows } = await database.client.query('select settlements_ever, gas_ever, wei_ever from spending')
    expect(rows, change).toEqual([{ settlements_ever: '1', gas_ever: '70', wei_ever: '350' }])
  }
})

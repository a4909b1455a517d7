import { afterAll, expect, test } from 'vitest'
import { connect } from '../connect'
import { addSettledRuns } from '../settled-runs.fixture'
import { createStore } from '../store'
import { createTestDatabase } from '../test-database'

const nowMs = Date.UTC(2026, 0, 1)
const database = await createTestDatabase()
const [store, client] = [createStore(database.url, { connections: 1 }), await connect(database.url)]
afterAll(() => Promise.all([client.end(), store.close()]).then(() => database.drop()))
const word = (byte: string) => `0x${byte.repeat(32)}`

test.each([
  ['call_retry', 'polkadot:hub', true],
  ['call_retry', 'eip155:1', false],
  ['event', 'polkadot:hub', false],
])('whether a Substrate report waits for a released %s on %s is %s', async (kind, chain, waits) => {
  const deploymentId = await addSettledRuns(client, { name: `${kind} ${chain}`, count: 1, nowMs })
  await client.query(
    `update run set kind = $2, input = $3, status = 'observing', released = true, ended_ms = null where deployment_id = $1`,
    [deploymentId, kind, { chain }],
  )
  expect(await store.hasUnqueuedRun({ chain: 'polkadot:hub', deploymentId }, word('fe'), nowMs)).toBe(waits)
})

test.each([
  ['the same event', 'a1', 'first', true],
  ['the same event under another filter', 'a1', 'other', true],
  ['another event that has become the first', 'b2', 'other', false],
])('after a reorg, whether %s counts as a repeat', async (_, contract, filter, isRepeat) => {
  const chain = `${contract} ${filter}`
  const id = await addSettledRuns(client, { name: chain, count: 1, nowMs })
  const eventOf = (byte: string) => ({
    ...{ kind: 'event', block: { number: 1, hash: word('01'), timeMs: 1 } },
    log: { address: `0x${byte.repeat(20)}`, transaction: word('02'), topics: [word('03')], data: '0x', nth: 0 },
  })
  const [name, ran] = ['chain-event:tx:0', 'chain-event:tx:0:old:first']
  await client.query('update run set trigger_key = $2, input = $3 where deployment_id = $1', [id, ran, eventOf('a1')])
  await client.query(`insert into chain_cursor (deployment_id, chain, brick, since_ms) values ($1, $2, 'chain-event', 0)`, [id, chain])
  await client.query(
    `insert into sighting (deployment_id, name, key, input, position, until_ms) values ($1, $2, $3, null, '{1}', 1), ($1, $2, $4, $5, '{1}', 1)`,
    [id, name, ran, `${name}:new:${filter}`, eventOf(contract)],
  )
  expect(await store.nextSightings(chain)).toMatchObject([{ isRepeat }])
})

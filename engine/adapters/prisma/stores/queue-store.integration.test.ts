import { expect, onTestFinished, test } from 'vitest'
import { newRun } from '../../../runtime/runs/new-run'
import { connect } from '../connect'
import { createStore } from '../store'
import { createTestDatabase } from '../test-database'

const deployment = `0x${'01'.repeat(32)}` as const

test('waiting retries block no scheduled run, and a retry never signs at the same time as one', async () => {
  const database = await createTestDatabase()
  const [client, store] = [await connect(database.url), createStore(database.url, { connections: 1 })]
  onTestFinished(() => Promise.all([client.end(), store.close()]).then(database.drop))
  await client.query(`
    insert into owner (key, balance_pha, created_ms) values ('0x01', 0, 0);
    insert into bundle (cid, text, created_ms) values ('cid', '', 0);
    insert into owner_act (owner_key, nonce, action, act, message, signature, created_ms) values ('0x01', 0, 'deploy', '{}', '', '', 0);
    insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
      values ('${deployment}', '0x01', 0, '', 'running', 1, 1, 0, 0);
    insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ('${deployment}', 1, 'cid', '{}', 0)`)
  async function create(triggerKey, options) {
    const run = newRun({ deployment, version: 1, triggerKey, input: {}, dueMs: 1, atMs: 1, ...options })
    const { rows } = await client.query('select create_run($1) as outcome', [run])
    return rows[0].outcome === 'busy' ? undefined : run.run
  }

  const retry = await create('retry/1', { queue: 'ordered' })
  await store.advance({ run: retry, from: ['due'], waitsFor: 'precondition', atMs: 1 })
  await create('retry/2', { queue: 'ordered' })
  const scheduled = await create('cron/1', { exclusive: true })
  expect(scheduled).toBeDefined()
  expect(await store.startRetry(deployment, retry)).toBe(false)

  await client.query(`update run set status = 'settling', released = true where id = $1`, [scheduled])
  expect(await store.startRetry(deployment, retry)).toBe(true)
  expect(await create('cron/2', { exclusive: true })).toBeUndefined()
})

import { expect, onTestFinished, test } from 'vitest'
import { openDatabaseBefore } from '../earlier-database.fixture'
import { createStore } from '../store'

test('an upgrade reports a restore that is newer than the last run, and no earlier one, also for an idle deployment', async () => {
  const database = await openDatabaseBefore('20270102095826_restore_items')
  const store = createStore(database.url)
  onTestFinished(() => store.close().then(database.drop))
  await database.fill(() =>
    database.client.query(`
      insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, act_nonce, created_ms, updated_ms)
        select '0x0' || n, 'owner', n, 'Orders', 'running', 0, 1, n, 1000, 1000 from generate_series(1, 2) n;
      insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) select id, 1, 'bundle', '{}', 1000 from deployment;
      insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms, ended_ms)
        values ('0x03', 1, '0x01', 1, 'act:3', 'null', 5000, 0, 'settled', 5000, 5000)`),
  )
  await database.migrate()
  expect(await store.dueRecalls(4_000)).toEqual([])
  expect(await store.dueRecalls(6_000)).toMatchObject([{ isRestored: true }, { isRestored: true }])
})

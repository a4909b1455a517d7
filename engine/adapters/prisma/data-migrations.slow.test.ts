import { randomUUID } from 'node:crypto'
import { cp, mkdtemp, readdir, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { expect, test } from 'vitest'
import { problemSchema } from '../../protocol/health/findings/finding'
import { connect } from './connect'
import { applyMigrations } from './schema/migrate'
import { testDatabaseServer } from './test-database'

const migrationsDir = path.resolve(import.meta.dirname, '../../../prisma/migrations')

/** Runs `setup` on the schema from before the migration `first`, applies the other migrations, and returns the rows of `query`. */
async function migrateFrom(first, setup, query) {
  const before = await mkdtemp(path.join(os.tmpdir(), 'phat-migrations-'))
  for (const name of await readdir(migrationsDir))
    if (name < first) await cp(path.join(migrationsDir, name), path.join(before, name), { recursive: true })
  const server = new URL(testDatabaseServer())
  const name = `migrated_${randomUUID().replaceAll('-', '')}`
  server.pathname = `/${name}`
  const url = server.toString()
  try {
    await applyMigrations(url, { migrationsDir: before })
    const client = await connect(url)
    await client.query(setup)
    await applyMigrations(url, { migrationsDir })
    const { rows } = await client.query(query)
    await client.end()
    return rows
  } finally {
    await rm(before, { recursive: true })
    const client = await connect(testDatabaseServer())
    await client.query(`drop database if exists ${name} with (force)`)
    await client.end()
  }
}

test('an installation that was there before runs could be cleared keeps everything', async () => {
  const setup = `insert into instance values ('phat-old', '0x', 1, 0)`
  const rows = await migrateFrom('20261220182000', setup, 'select keep_days, keep_runs from instance')
  expect(rows).toEqual([{ keep_days: null, keep_runs: null }])
})

test('the messages that are in progress during an upgrade form a queue, and scheduled runs stay out of it', async () => {
  // The role `replica` skips the foreign key to the deployment.
  const setup = `set session_replication_role = replica;
    insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms, wake_ms, ended_ms)
    select n, n, 'd', 1, key, '{}', 5, 0, status, 5, wake, ended from (values
      (1, 'webhook:a', 'settled', null, 6), (2, 'webhook:b', 'observing', 5, null), (3, 'webhook:c', 'due', 5, null),
      (4, 'interval:5', 'due', 5, null)) as given (n, key, status, wake, ended)`
  expect(await migrateFrom('20261229200000', setup, 'select turn, wake_ms::int as wake from run order by number')).toEqual([
    { turn: null, wake: null },
    { turn: 'active', wake: 5 },
    { turn: 'waiting', wake: null },
    { turn: null, wake: 5 },
  ])
})

test('open alerts become the results of their checks, and a spent budget keeps its alert', async () => {
  const setup = `insert into notice (deployment_id, subject, state, code, text, remedy, over_text, mend, since_ms, next_ms)
    select 'd', subject, state, code, 'Private.', '', '', mend::jsonb, 5, 5 from (values
      ('', 'told', 'budget_spent', null), ('(chain) funds eip155:1', 'told', 'relayer_low', null),
      ('(committee)', 'rest', 'committee_degraded', null), ('(chain) rejected eip155:1', 'told', 'not_mined_yet', null),
      ('(chain) reading', 'told', 'event_undecodable', null),
      ('oracle kraken', 'new', 'source_gone', '{"title": "", "node": "oracle", "settings": {"a": null}}')) as given (subject, state, code, mend)`
  const query = `select problems, (select subject from notice where code = 'budget_spent') from health_check`
  const [{ problems, subject }] = await migrateFrom('20270102192500', setup, query)
  expect(subject).toBe('(deployment) budget_spent')
  expect(
    problemSchema
      .array()
      .parse(problems)
      .sort((a, b) => a.check.localeCompare(b.check)),
  ).toMatchObject([
    { check: 'events', cause: 'events_skipped', subject: '(chain) reading', code: 'event_undecodable' },
    { check: 'funds', cause: 'relayer_low', chain: 'eip155:1', sinceMs: 5, detail: 'Private.' },
    { check: 'sources', subject: 'oracle kraken', fix: { kind: 'edit', settings: { a: null } } },
    { check: 'transactions', cause: 'transaction_stuck', chain: 'eip155:1', code: 'not_mined_yet' },
  ])
})

test('the open rows of a pay list become payments, with the amounts of their sentences', async () => {
  const [token, payee, safe] = ['70', 'be', '5a'].map((byte) => `0x${byte.repeat(20)}`)
  const content = `0x${'c0'.repeat(14)}`
  const short = `The Safe needs 1.5 USDC more. Send that to ${safe}. It must hold 2.5 of the token ${token}. Each run tries again.`
  const sent = `Not carried out: Send 2.5 of the token ${token} to ${payee}; Send 1 coin to ${payee}.`
  const setup = `set session_replication_role = replica;
    insert into bundle (cid, text, created_ms) values ('cid', '{"nul":"\\u0000","contract":"${token.toUpperCase()}","decimals":6}', 0);
    insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ('d', 1, 'cid', '{}', 0);
    insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms, ended_ms, kind)
      values ('0x01', 1, 'd', 1, 'a', '{}', 5, 0, 'skipped', 5, 6, 'schedule'), ('0x02', 2, 'd', 1, 'b', '{}', 5, 0, 'skipped', 5, 6, 'message');
    insert into open_item (run_id, slot, deployment_id, run_number, kind, key, row_cause, reason, remedy, opened_ms, closed_ms, reported_by)
    select '0x0' || n, slot, 'd', n, 'call', 'safe/eip155:1/${safe}/0x10b/' || key, cause, reason, remedy, 5, closed, reported::jsonb from (values
      (1, 600000, 'row/0xa', 'safe_short_of_funds', 'Item “a”: It needs 2.5. ${sent}', '${short}', null, '{"safe_short_of_funds": "0x01"}'),
      (1, 600001, 'row/0xb', 'safe_short_of_funds', 'Item “b”: It needs 2.5. ${sent}', 'The list dropped this row while', null, null),
      (1, 600002, 'row/0xc', 'recipient_invalid', 'Item “c”, call 1 (transfer): It is no address.', 'Correct it.', null, null),
      (1, 600003, 'row/0xd', 'limit', 'It is closed.', '', 7, null),
      (2, 600000, 'row/0xe/${content}', null, 'Item “long…”: It failed. Not carried out: Call f() on ${token}.', 'Fix it.', null, null),
      (2, 0, 'items/ab', null, 'The report failed.', '', null, null)) as given (n, slot, key, cause, reason, remedy, closed, reported)`
  const query = `select o.run_number as run, o.slot, o.remedy, p.id, p.key, p.variant, p.state, p.cause, p.transfers, p.calls_hash, p.is_polled,
    p.reported_by from current_open_item o left join payment p on (p.item_run_id, p.item_slot) = (o.run_id, o.slot) order by 1, 2`
  const transfers = [
    { asset: token, to: payee, amount: '2500000', decimals: 6 },
    { asset: `0x${'00'.repeat(20)}`, to: payee, amount: '1000000000000000000', decimals: 18 },
  ]
  const reported_by = { safe_short_of_funds: '0x01' }
  expect(await migrateFrom('20270105050000', setup, query)).toMatchObject([
    { run: 1, slot: 600_000, id: 'a', key: '0xa', state: 'held', transfers, is_polled: true, remedy: 'Each run tries again.', reported_by },
    { slot: 600_001, id: 'b', state: 'dropped', cause: 'row_dropped', transfers },
    { slot: 600_002, id: 'c', state: 'held', cause: 'recipient_invalid', transfers: null, remedy: 'Correct it.' },
    { run: 2, slot: 0, key: null },
    { run: 2, slot: 600_000, id: null, variant: content, calls_hash: content, state: 'due', transfers: null, is_polled: false },
  ])
})

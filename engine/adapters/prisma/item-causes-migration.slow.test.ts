import { afterAll, beforeAll, expect, test } from 'vitest'
import { cardOf } from '../../protocol/health/findings/finding'
import { openItemsSubjectOf } from '../../protocol/health/open-items'
import { type EarlierDatabase, openDatabaseBefore } from './earlier-database.fixture'

const ended = ['run.ended', { code: 'of_the_run' }]
const failed = (slot, code) => ['settlement.failed', { slot, code }]
const effectFailed = (node, code) => ['effect.failed', { node, code }]

/** Each row is a run with one item: the expected cause, the item’s slot and key, and the run’s events. */
const ITEMS = [
  ['of_the_run', -1, null, [failed(0, 'of_a_report'), ended]],
  ['unknown', -1, null, [['run.ended', {}]]],
  ['payday_missed', -1, 'payday/5', [ended]],
  ['last', 900_000, 'effect/mail', [effectFailed('mail', 'first'), effectFailed('mail', 'last'), effectFailed('chat', 'other'), ended]],
  ['own', 256, null, [failed(256, 'first'), failed(256, 'own'), failed(0, 'other'), ended]],
  ['of_the_run', 0, null, [failed(0, 'resent'), ['run.reopened', { slots: [0] }], ended]],
  ['safe_items_differ', 0, null, [['settlement.reviewed', { slot: 0, mismatch: { code: 'safe_items_differ' } }], ended]],
  ['call_recovered', 1, null, [ended]],
  ['feed_moved', 2, null, [ended]],
]

let database: EarlierDatabase
const rowsOf = async (sql, ...values) => (await database.client.query(sql, values)).rows

const openItem = (deployment, run, { slot = -1, key = null, openedMs = 10 } = {}) =>
  rowsOf(
    `insert into open_item (run_id, slot, deployment_id, run_number, kind, key, chain, receiver, reason, remedy, opened_ms)
      values ($1, $2, $3, 1, 'call', $4, 'eip155:1', $1, '', '', $5)`,
    ...[run, slot, deployment, key, openedMs],
  )
const addEvent = (run, seq, [type, data]) => rowsOf('insert into event values ($1, $2, $3, $4, 0)', run, seq, type, data)
const addAlert = (deployment, subject, state) =>
  rowsOf(
    `insert into notice (deployment_id, subject, state, code, text, remedy, over_text, since_ms, told_ms, next_ms, outage)
      values ($1, $2, $3, 'open_items', '', '', '', 10, 11, 12, 'finding-open-items')`,
    ...[deployment, subject, state],
  )

/** Each row is a list’s item, with a run of its own: its job, its cause and its run’s kind. The newest version has only the job 0xa1. */
const ROWS = [
  ['0xa1', 'recipient_invalid', 'schedule'],
  ['0xa1', 'safe_short_of_funds', 'schedule'],
  ['0xa1', 'recipient_invalid', 'message'],
  ['0xb2', 'safe_short_of_funds', 'message'],
]

async function addRows() {
  await rowsOf(`insert into bundle (cid, text, created_ms) values ('cid', '{"chain":"eip155:1","job":"0xa1","safe":"0x5a"}', 0)`)
  await rowsOf(`insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ('rows', 2, 'cid', '{}', 0)`)
  await rowsOf(`insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
    values ('rows', '', 0, '', 'running', 0, 2, 0, 0)`)
  for (const [at, [job, cause, kind]] of ROWS.entries()) {
    await rowsOf(
      `insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms, ended_ms, kind)
        values ($1, $2, 'rows', 1, $1, '{}', 5, 0, 'skipped', 5, 6, $3)`,
      ...[`row${at}`, at + 1, kind],
    )
    await openItem('rows', `row${at}`, { slot: 600_000, key: `safe/eip155:1/0x5a/${job}/row/0x${at}` })
    await rowsOf('update open_item set row_cause = $2 where run_id = $1', `row${at}`, cause)
  }
  await addAlert('rows', '(open items)', 'told')
}

beforeAll(async () => {
  database = await openDatabaseBefore('20270105050000')
  await database.fill(async () => {
    for (const [at, [, slot, key, events]] of ITEMS.entries()) {
      await openItem('items', `run${at}`, { slot, key })
      for (const [seq, event] of events.entries()) await addEvent(`run${at}`, seq, event)
    }
    await rowsOf(`insert into recovered_call (run_id, slot, deployment_id, call) values ('run7', 1, 'items', '{}')`)
    await rowsOf(
      `insert into settlement select (jsonb_populate_record(null::settlement, jsonb_object_agg(column_name, case when data_type = 'text'
        then '""'::jsonb when data_type = 'boolean' then 'true' else '0' end) || $1)).*
      from information_schema.columns where table_name = 'settlement' and is_nullable = 'NO'`,
      {
        run_id: 'run8',
        chain: 'eip155:1',
        status: 'final',
        unwritten: [{ feed: 'other' }, { feed: 'run8', failure: { code: 'feed_moved' } }],
      },
    )
    for (const state of ['told', 'new', 'rest', 'over']) {
      await openItem(state, `${state}1`, { key: 'payday/1' })
      await openItem(state, `${state}2`, { openedMs: 50 })
      await openItem(state, `${state}3`, { key: 'settings_lost' })
      await addEvent(`${state}3`, 0, ['run.ended', { code: 'settings_lost' }])
      await addAlert(state, '(open items)', state)
    }
    await addRows()
    await addAlert('told', '', 'new')
    await addAlert('dismissed', '(open items)', 'told')
    await rowsOf(
      `insert into incident values ('told', '(open items)', 'open_items', '', 1, 2), ('told', '(open items)', 'open_items', '', 10, null)`,
    )
  })
  await database.migrate()
})
afterAll(() => database.drop())

const [payday, unknown] = ['payday_missed', 'unknown'].map(openItemsSubjectOf)
const alertsOf = (deployment) =>
  rowsOf('select subject, state, outage, told_ms::int from notice where deployment_id = $1 order by subject collate "C"', deployment)

test('released items get their causes', async () => {
  const items = await rowsOf(`select cause from open_item where deployment_id = 'items' order by run_id`)
  expect(items.map(({ cause }) => cause)).toEqual(ITEMS.map(([cause]) => cause))
})

test.each(['told', 'new', 'rest'])('each cause inherits the alert state %s', async (state) => {
  const alerts = (await alertsOf(state)).filter(({ subject }) => subject !== '')
  expect(alerts).toEqual([payday, unknown].map((subject) => ({ subject, state, outage: cardOf(subject), told_ms: 11 })))
})

test('the rows of a removed job inherit the alert, and a row that may have left its list counts as reported', async () => {
  expect(await rowsOf('select cause, reported_by from payment order by key')).toEqual([
    { cause: 'recipient_invalid', reported_by: { row_dropped: 'row0' } },
    { cause: 'safe_short_of_funds', reported_by: {} },
    { cause: 'recipient_invalid', reported_by: {} },
    { cause: 'job_removed', reported_by: {} },
  ])
  expect(await alertsOf('rows')).toContainEqual(expect.objectContaining({ subject: openItemsSubjectOf('job_removed'), state: 'told' }))
})

test('a symptom moves to the oldest cause', async () => {
  expect((await alertsOf('told'))[0]).toMatchObject({ subject: '', outage: cardOf(payday) })
})

test('a recovery is still sent only if no item is open', async () => {
  expect(await alertsOf('dismissed')).toMatchObject([{ subject: '(open items)', state: 'told' }])
  expect(await alertsOf('over')).toEqual([])
})

test('the open incident continues for each cause, and past ones stay', async () => {
  expect(await rowsOf('select subject, started_ms::int, ended_ms::int from incident order by started_ms')).toEqual([
    { subject: '(open items)', started_ms: 1, ended_ms: 2 },
    { subject: payday, started_ms: 10, ended_ms: null },
    { subject: unknown, started_ms: 50, ended_ms: null },
  ])
})

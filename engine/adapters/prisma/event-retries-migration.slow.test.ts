import { afterAll, beforeAll, expect, test } from 'vitest'
import { type EarlierDatabase, openDatabaseBefore } from './earlier-database.fixture'

const STORED = {
  kind: 'event',
  input: 'event',
  key: 'chain-event',
  status: 'refused',
  cause: 'agreement_shortfall',
  reason: '',
  ageDays: 1,
}
const tooOld = { kind: 'lost_work', status: 'skipped', cause: 'sighting_too_old' }
const handled = { status: 'skipped', cause: 'already_handled' }

const ITEMS = [
  ['a refused event', {}, true],
  ['a Substrate event that expired in an outage', { input: 'substrate-event', status: 'failed', cause: 'run_interrupted' }, true],
  ['a threshold crossing that an admin cancelled', { input: 'state', status: 'cancelled', cause: 'operator_stopped' }, true],
  ['an event that waited too long', tooOld, true],
  ['an event whose observations were lost', { ...handled, reason: 'The chain does not show that it was carried out.' }, true],
  ['an event whose writes are on the chain', { ...handled, reason: 'Its writes are on chain.' }, false],
  ['a skipped request for randomness', { ...tooOld, key: 'random-request' }, false],
  ['an event that a worker has signed', { status: 'failed', isSigned: true }, false],
  ['an event whose signatures are packed', { status: 'failed', isPacked: true }, false],
  ['a retry that was refused', { kind: 'event_retry', status: 'skipped', cause: 'retry_refused' }, false],
  ['an event of last month', { ageDays: 30 }, false],
  ['a message', { kind: 'message' }, false],
]

let database: EarlierDatabase
const rowsOf = async (sql, ...values) => (await database.client.query(sql, values)).rows

async function store(id, number, { kind, input, key, status, cause, reason, ageDays, isSigned, isPacked }) {
  await rowsOf(
    `insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms, ended_ms, kind)
      values ($1, $2, 'd', 1, $3, jsonb_build_object('kind', $4::text, 'block', jsonb_build_object('timeMs', clock_ms() - $5::bigint)), 5, 0, $6, 5, 6, $7)`,
    ...[id, number, `${key}:${number}`, input, ageDays * 86_400_000, status, kind],
  )
  await rowsOf(
    `insert into open_item (run_id, slot, deployment_id, run_number, kind, cause, reason, remedy, opened_ms)
      values ($1, -1, 'd', $2, 'trigger', $3, $4, '', 6)`,
    ...[id, number, cause, reason],
  )
  if (isSigned)
    await rowsOf(`insert into attestation (run_id, worker, slot, digest, signature, created_ms) values ($1, '', 0, '', '', 0)`, id)
  if (isPacked) await rowsOf(`insert into packed_run (run_id, kept, text_bytes, slots) values ($1, '', 0, '{0}')`, id)
}

beforeAll(async () => {
  database = await openDatabaseBefore('20270105120517')
  await database.fill(async () => {
    await rowsOf(`insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
      values ('d', '', 0, '', 'running', 0, 1, 0, 0)`)
    for (const [at, [name, change]] of ITEMS.entries()) await store(name, at + 1, { ...STORED, ...change })
  })
  await database.migrate()
})
afterAll(() => database.drop())

test.each(ITEMS)('the stored item of %s, with %j, offers a retry: %s', async (name, _, canRetry) => {
  expect(await rowsOf('select can_retry from open_item where run_id = $1', name)).toEqual([{ can_retry: canRetry }])
})

import { toHex } from 'viem'
import { afterAll, expect, test } from 'vitest'
import { lostWorkRun, triggerItem } from '../../../protocol/record/lost-work'
import { RUN_KINDS, runStateSchema } from '../../../protocol/record/run-status'
import { runStatusSchema } from '../../../protocol/record/statuses'
import { itemsOfEffects } from '../../../runtime/runs/results/effect-items'
import { dueRun } from '../../../runtime/testing/runs.fixture'
import { cancelRun } from '../../../runtime/use-cases/cancel'
import { openDatabase } from '../client'
import { connect } from '../connect'
import { restartObserving } from '../safeguards/restart-observing'
import { createStore } from '../store'
import { createRunIn } from '../stores/run-store'
import { createTestDatabase } from '../test-database'
import { applyStop } from './apply-admin-stop'
import { updateChainCursorForStatus, updateChainCursorForVersion } from './update-chain-cursor'

const database = await createTestDatabase()
const [client, db, store] = [await connect(database.url), openDatabase(database.url, 1), createStore(database.url, { connections: 1 })]
afterAll(() => Promise.all([client.end(), db.$disconnect(), store.close()]).then(database.drop))
const query = async (text, values = []) => (await client.query(text, values)).rows

const owner = toHex(1, { size: 32 })
await query(`insert into owner values ('${owner}', 0, 0); insert into bundle values ('cid', '', 0)`)
const why = { code: 'stopped', reason: 'It was stopped.', remedy: '' }
const text = { version: 2, name: 'Orders', address: toHex(1, { size: 20 }) }
const signed = (act) => ({
  act: { instance: 'test', owner, nonce: 1, expiryMs: 1, deployment: owner, text, ...act },
  signature: toHex(1, { size: 64 }),
})
const sighted = (kind) => ({ queue: 'ordered', triggerKey: 'watch:0x01', input: { kind, block: { number: 1, timeMs: 1 } } })
const values = [{ name: 'amount', type: 'decimal', value: '250' }]
const release = { action: 'release', termsNonce: 0, untilMs: 1, ranges: [{ node: 'limit', name: '', min: '1', max: '2' }] }

const STARTS = {
  schedule: { triggerKey: 'cron:1' },
  manual: { triggerKey: 'act:1', act: signed({ action: 'run' }) },
  form: { triggerKey: 'act:1', act: signed({ action: 'run', values }) },
  range_release: { triggerKey: 'act:1', act: signed(release) },
  message: { queue: 'ordered', triggerKey: 'webhook:0x01' },
  event: sighted('event'),
  block: sighted('block'),
  call_retry: { queue: 'ordered', triggerKey: 'retry/0x01/0', act: signed({ action: 'retry', run: owner, slot: 0 }) },
  event_retry: { ...sighted('event'), triggerKey: 'watch:0x01:retry1', act: signed({ action: 'retry', run: owner, slot: -1 }) },
}

/** The change that takes a new run to each state. None has a reason, because nothing may depend on one. */
const STATES = {
  due: {},
  in_line: { turn: 'waiting', wakeMs: null },
  postponed: { waitsFor: 'precondition' },
  observing: { to: 'observing' },
  interrupted: { to: 'observing', waitsFor: 'precondition' },
  beside_feed: { to: 'observing', release: true },
  parked: { to: 'observing', waitsFor: 'owner', release: true, wakeMs: null },
  attesting: { to: 'attesting' },
  settling: { to: 'settling' },
  unsent: { to: 'settling', waitsFor: 'relayer' },
  non_blocking: { to: 'settling', release: true },
  write_result: { to: 'settling', waitsFor: 'write_result', retryingSinceMs: 1 },
  effect_attempt: { to: 'settling', waitsFor: 'effect_attempt', retryingSinceMs: 1 },
  effect_retry: { to: 'settling', waitsFor: 'effect_retry', retryingSinceMs: 1 },
  followed: { to: 'failed', endedMs: 1, wakeMs: 1 },
}
const isReachable = (kind, state) =>
  ({ in_line: RUN_KINDS[kind].isQueued, parked: RUN_KINDS[kind].canPark, beside_feed: kind === 'call_retry' })[state] ?? true

/**
 * Kinds, states, and then:
 * - whether a scheduled run may start next, and whether the queue’s next run may;
 * - what becomes of the run after a pause that is resumed without catching up, and after an admin’s pause;
 * - whether an upgrade queues its event again, its owner can cancel it, and a restore has it observed again;
 * - where health counts it.
 * `queue-head.test.ts` has what a queued run itself does about a pause or an upgrade when it is claimed.
 */
const TABLE = `
kinds                         | states                                   | next  | queue | pause | admin | upgrade | cancel | restore | health
schedule manual range_release | due postponed observing interrupted      | waits | -     | -     | ends  | -       | ends   | -       | agreeing
schedule manual range_release | attesting                                | waits | -     | -     | ends  | -       | ends   | -       | agreeing
form                          | due postponed observing interrupted      | waits | -     | -     | item  | -       | ends   | -       | agreeing
form                          | attesting                                | waits | -     | -     | item  | -       | ends   | -       | agreeing
message event_retry           | due in_line postponed                    | waits | waits | -     | item  | -       | ends   | again   | queue
message event_retry           | observing interrupted                    | waits | waits | -     | item  | -       | ends   | again   | agreeing
event                         | due in_line postponed                    | waits | waits | item  | item  | again   | ends   | again   | queue
event                         | observing interrupted                    | waits | waits | item  | item  | again   | ends   | again   | agreeing
event                         | parked                                   | -     | -     | -     | -     | -       | ends   | -       | -
block                         | due in_line postponed                    | waits | waits | ends  | item  | again   | ends   | again   | queue
block                         | observing interrupted                    | waits | waits | ends  | item  | again   | ends   | again   | agreeing
call_retry                    | due                                      | waits | waits | -     | item  | -       | ends   | -       | queue
call_retry                    | in_line postponed                        | -     | waits | -     | item  | -       | ends   | -       | queue
call_retry                    | observing interrupted                    | waits | waits | -     | item  | -       | ends   | -       | agreeing
call_retry                    | beside_feed                              | -     | -     | -     | item  | -       | ends   | -       | agreeing
queued                        | attesting                                | waits | waits | -     | item  | -       | ends   | -       | agreeing
queued                        | settling unsent                          | waits | waits | -     | -     | -       | -      | -       | settling
unqueued                      | settling unsent                          | waits | -     | -     | -     | -       | -      | -       | settling
queued unqueued               | non_blocking                             | -     | -     | -     | -     | -       | -      | -       | settling
queued unqueued               | write_result effect_attempt effect_retry | -     | -     | -     | -     | -       | -      | -       | retrying
queued unqueued               | followed                                 | -     | -     | -     | -     | -       | -      | -       | -`
const [columns, ...rows] = TABLE.trim()
  .split('\n')
  .map((line) => line.split('|').map((cell) => cell.trim()))

function expectedOf(kind, state) {
  const names = [kind, RUN_KINDS[kind].isQueued ? 'queued' : 'unqueued']
  const row = rows.find(([kinds, states]) => kinds.split(' ').some((name) => names.includes(name)) && states.split(' ').includes(state))
  return Object.fromEntries(columns.map((column, at) => [column, row[at]]).slice(2))
}

let deployments = 0
/** Creates a deployment that watches a chain, and its only run. */
async function create(start, build = dueRun) {
  const id = toHex(++deployments, { size: 32 })
  await query(`insert into owner_act values ('${owner}', ${deployments}, 'deploy', '{}', '', '', 0);
    insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
      values ('${id}', '${owner}', ${deployments}, '', 'running', 1, 1, 0, 0);
    insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ('${id}', 1, 'cid', '{}', 0);
    insert into chain_cursor (deployment_id, chain, brick, since_ms) values ('${id}', 'eip155:1', 'watch', 0);
    insert into sighting (deployment_id, key, name, position, until_ms) values ('${id}', 'watch:0x01', '', '{1}', 9)`)
  const place = { deployment: id, version: 1, input: {}, dueMs: 1, atMs: 1 }
  const created = build({ ...place, ...start }, why)
  await query('select create_run($1)', [created])
  const { run } = created
  const advance = async (change) => expect(await store.advance({ run, from: runStatusSchema.options, atMs: 1, ...change })).toBe(true)
  return { id, run, place, advance, read: () => store.run(run) }
}

/** Returns the result of `work`, and rolls back what it wrote. */
const tryOut = (work) =>
  db.$transaction(async (tx) => {
    await tx.$executeRaw`savepoint trial`
    const result = await work(tx)
    await tx.$executeRaw`rollback to trial`
    return result
  })

async function answersOf({ id, run, place }) {
  const fateAfter = (action) =>
    tryOut(async (tx) => {
      await action(tx)
      if ((await tx.run.count({ where: { id: run, status: 'cancelled' } })) === 0) return '-'
      return (await tx.openItem.count({ where: { deploymentId: id } })) > 0 ? 'item' : 'ends'
    })
  const stop = { seen: await store.deployment(id), status: 'paused', operatorStop: null, nextMs: null, cancel: why, atMs: 2 }
  const next = await tryOut((tx) => createRunIn(tx, dueRun({ ...place, triggerKey: 'cron:2', exclusive: true })))
  const [{ busy, turn }] = await query('select has_active_run($1) as busy, first_turn($1) as turn', [id])
  expect(busy).toBe(next === 'busy')
  await query(`insert into workers.observation values ($1, 'worker', '0x', '{}', 0)`, [run])
  await restartObserving(query)
  const [{ openRuns, queuedRuns }] = await store.deploymentActivity([id])
  return {
    next: busy ? 'waits' : '-',
    queue: turn ? 'waits' : '-',
    pause: await fateAfter((tx) => updateChainCursorForStatus(tx, { id, status: 'running', atMs: 2 })),
    admin: await fateAfter((tx) => applyStop({ $transaction: (work) => work(tx) }, stop)),
    upgrade: await tryOut(async (tx) => {
      await updateChainCursorForVersion(tx, { id, version: { n: 2 }, wokenBy: { chain: 'eip155:1', brick: 'watch' }, atMs: 2 })
      return (await tx.sighting.count({ where: { deploymentId: id } })) > 1 ? 'again' : '-'
    }),
    cancel: await cancelRun({ store, clock: { nowMs: () => 2 } }, owner, run).then(
      () => 'ends',
      (error) => (['run_ended', 'run_on_its_way'].includes(error.code) ? '-' : error),
    ),
    restore: (await query('select from workers.observation where run = $1', [run])).length === 0 ? 'again' : '-',
    health: openRuns[0]?.phase ?? (queuedRuns ? 'queue' : '-'),
  }
}

const cases = Object.keys(STARTS).flatMap((kind) =>
  Object.keys(STATES).flatMap((state) => (isReachable(kind, state) ? [[kind, state]] : [])),
)

test.each(cases)('a run of the kind %s in the state %s', async (kind, state) => {
  const subject = await create(STARTS[kind])
  await subject.advance(STATES[state])
  expect(await subject.read()).toMatchObject({ kind, waitsFor: STATES[state].waitsFor ?? null })
  expect(await answersOf(subject)).toEqual(expectedOf(kind, state))
})

test('a record of lost work affects nothing, and a release with values is a Form’s run', async () => {
  const lost = await create({ name: 'dropped' }, lostWorkRun)
  expect(await answersOf(lost)).toEqual(expectedOf('lost_work', 'followed'))
  expect([...Object.keys(STARTS), (await lost.read()).kind]).toEqual(Object.keys(RUN_KINDS))
  const { read } = await create({ ...STARTS.form, act: signed({ ...release, values }) })
  expect((await read()).kind).toBe('form')
})

test('the database accepts exactly the states that `RunState` has', async () => {
  const { run } = await create(STARTS.event)
  for (const status of runStatusSchema.options)
    for (const waitsFor of new Set([...Object.values(STATES).map((change) => change.waitsFor ?? null), 'other'])) {
      const result = await query('update run set status = $2, waits_for = $3 where id = $1', [run, status, waitsFor]).catch(
        (error) => error,
      )
      const isLegal = runStateSchema.safeParse({ status, waitsFor }).success
      expect(result.constraint, `${status}, ${waitsFor}`).toBe(isLegal ? undefined : 'run_state_check')
    }
})

test('a wait keeps the run’s note and ends with its status, and a late report of a delay does not replace a wait for effects', async () => {
  const { advance, read } = await create({ ...STARTS.schedule, reason: 'Two times were missed.' })
  for (const [change, waitsFor] of [
    [{ ...STATES.postponed, reason: 'It waits.' }, 'precondition'],
    [{ wakeMs: 5 }, 'precondition'],
    [STATES.settling, null],
    [STATES.write_result, 'write_result'],
    [{ waitsFor: 'relayer' }, 'write_result'],
    [STATES.effect_retry, 'effect_retry'],
    // A reorg has removed the write.
    [{ to: 'settling', endedMs: null }, null],
  ]) {
    await advance(change)
    expect(await read()).toMatchObject({ waitsFor, note: 'Two times were missed.' })
  }
})

test('a run that ended before kinds were stored is read with its kind, and stores it when it is reopened', async () => {
  const { run, advance, read } = await create(STARTS.form)
  await advance(STATES.followed)
  await query('update run set kind = null where id = $1', [run])
  expect((await read()).kind).toBe('form')
  await advance({ to: 'settling', endedMs: null })
  expect(await query('select kind from run where id = $1', [run])).toEqual([{ kind: 'form' }])
})

test('the search for blocking runs uses the index of runs that have not ended', async () => {
  const plan = await tryOut(async (tx) => {
    await tx.$executeRaw`set local enable_seqscan = off`
    return tx.$queryRaw`explain select from run where deployment_id = ${owner} and blocks_later_runs(run)`
  })
  expect(JSON.stringify(plan)).toContain('run_unended_idx')
})

test.each(['message', 'form'])('each given-up message of a %s run is open until it succeeds, whatever was dismissed', async (kind) => {
  const { id, run, advance } = await create(STARTS[kind])
  const bundle = { content: { plan: { steps: [{ id: 'mail' }, { id: 'chat' }] } } }
  const record = (step, status) =>
    advance({ effects: [{ step, status }], ...itemsOfEffects({ run: { kind }, bundle }, { effects: [{ step, status }], events: [] }) })
  const dismiss = async (slot) => expect(await store.dismissOpenItems(id, { runId: run, slot }, 2)).toBe(1)
  const slots = async () =>
    (await query('select slot from open_item where run_id = $1 and closed_ms is null order by 1', [run])).map(({ slot }) => slot)

  await advance({ ...STATES.followed, openItems: [triggerItem(why)] })
  await record('mail', 'failed')
  expect(await slots()).toEqual([-1, 900_000])
  await dismiss(-1)
  await dismiss(900_000)
  await record('chat', 'failed')
  // The run ends again, and has read its effects before that one was given up.
  await advance({ ...STATES.followed, openItems: [] })
  expect(await slots()).toEqual([900_001])

  for (const resendEffect of ['mail', 'chat']) await advance({ resendEffect })
  await record('mail', 'failed')
  expect(await slots()).toEqual([900_000, 900_001])
  expect(await store.failedMessageTimes(id, 9, 9)).toEqual(kind === 'message' ? [1] : [])
  await record('chat', 'done')
  expect(await slots()).toEqual([900_000])
  expect(itemsOfEffects({ run: { kind: 'schedule' }, bundle }, { effects: [{ step: 'mail', status: 'failed' }], events: [] })).toEqual({})
})

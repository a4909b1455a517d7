import { describe, expect, test } from 'vitest'
import { blockAt } from '../../../bricks/kit/sighting.fixture'
import { bundleOf, graphOf } from '../../analysis/rehearse/record.fixture'
import { nextAttemptKey } from '../../protocol/chain-watch/event-retry'
import { sightingKey } from '../../protocol/chain-watch/sighting'
import { lostWorkRun, triggerItem } from '../../protocol/record/lost-work'
import { triggerOf } from '../../protocol/schedule/due'
import { isUnapprovedAlert } from '../alerts/unapproved-actions'
import { CHAIN, catalogue, NOW_MS, word } from '../member/fake-deps.fixture'
import { actOf, feedBundle, OWNER, payoutBundle, signAct, taskOf, upgradeOf } from '../member/task.fixture'
import { openStoredVersions } from '../recovery/stored-versions.fixture'
import { findRetryConflict } from '../runs/retry-conflict'
import { TWO_OF_THREE } from '../testing/approvers.fixture'
import { NODE_DOWN, resultOrCode } from '../testing/stand-ins.fixture'
import { dismissOpenItems } from './dismiss-open-items'
import { createRunRateLimiter } from './limits/run-rate-limit'
import { retryCall } from './retry-call'

const { store, client, deploy, addVersion } = await openStoredVersions()
const deps = { store, catalogue, clock: { nowMs: () => NOW_MS } }
const LOST = { code: 'runs_lost', reason: 'It was lost.', remedy: 'Look.' }

/** Stores a run with an open item, and returns its id. */
async function openItem(deployment, name, change = {}) {
  const run = { ...lostWorkRun({ deployment, version: 1, name, atMs: NOW_MS }, LOST), ...change }
  await store.recordRun(run)
  return run.run
}

describe('dismissing', () => {
  const task = taskOf('named', payoutBundle)

  /** Adds a call that the database does not know, and returns the run of the item that holds the calls. */
  async function holdCalls(id, delivered) {
    const call = {
      chain: CHAIN,
      runId: word('unknown'),
      slot: 0,
      receiver: '0x',
      hash: '0x01',
      timeMs: 10,
      delivered,
      work: 'work',
      summary: 'A call',
      status: 'open',
      updatedMs: 10,
      matchedBy: null,
      hasKnownIds: false,
    }
    await store.addUnknownCalls(id, [call], 1)
    return (await client.query(`select run_id from open_item where deployment_id = $1 and key = 'fence' and closed_ms is null`, [id]))
      .rows[0].run_id
  }

  test.each([
    ['dismissing all', () => ({ openedUntilMs: NOW_MS, total: 2 }), [1, 'held', 'alerted']],
    ['dismissing one', ({ lost }) => ({ runId: lost, slot: -1 }), [1, 'held', 'alerted']],
    ['dismissing the hold', ({ hold }) => ({ runId: hold, slot: -1 }), [0, 'held', 'silent']],
    ['resuming', ({ hold }) => ({ runId: hold, slot: -1, resume: true }), [1, 'resumed', 'alerted']],
    [
      'resuming after more calls were found',
      ({ earlierHold }) => ({ runId: earlierHold, slot: -1, resume: true }),
      ['open_items_changed', 'held', 'silent'],
    ],
  ])('the result of %s, whether calls stay held, and whether approvers are told', async (_, select, expected) => {
    const id = await deploy(task)
    const keyChanges = [upgradeOf(task, 2, { approvers: TWO_OF_THREE })]
    await client.query('update deployment set key_changes = $2 where id = $1', [id, JSON.stringify(keyChanges)])
    const items = { lost: await openItem(id, 'lost'), earlierHold: await holdCalls(id, false), hold: await holdCalls(id, true) }
    const result = await resultOrCode(dismissOpenItems(deps, OWNER, id, select(items)))
    const isHeld = (await store.fenceSummary(id)).newestOpenMs !== null
    const isAlerted = (await store.alerts(id)).some((alert) => isUnapprovedAlert(alert, 'items'))
    expect([result, isHeld ? 'held' : 'resumed', isAlerted ? 'alerted' : 'silent']).toEqual(expected)
  })
})

describe('retrying', () => {
  const nodes = { start: ['new-block', { chain: CHAIN }], value: ['constant', { value: '5' }], write: ['feed-write'] }
  const bundle = bundleOf(graphOf(nodes, 'start.run>value.run value.value>write.value'))
  const task = taskOf('drawn', bundle)

  /** Opens the item of a block that no run has handled. `onRead` is called when the retry reads the chain, before its run is stored. */
  async function openEvent(nonce, onRead = async (_id) => {}) {
    const id = await deploy(task)
    const { watch } = triggerOf(bundle.content, catalogue, id)
    const input = blockAt(NOW_MS, watch.everyBlocks)
    const key = sightingKey(watch, input)
    const run = await openItem(id, key, { input, openItems: [{ ...triggerItem(LOST), canRetry: true }] })
    const text = { version: 2, name: 'Test', address: OWNER }
    const signed = signAct({ ...actOf(task, 'run', nonce).act, action: 'retry', text, deployment: id, run, slot: -1 })
    const chainReads = { request: () => onRead(id).then(() => Promise.reject(NODE_DOWN)) }
    return { key, run, signed, retry: () => retryCall({ ...deps, chainReads, runs: createRunRateLimiter() }, signed, signed.act) }
  }

  test('an event joins the queue with its act and closes its item, and that act starts no other run', async () => {
    const event = await openEvent(100)
    const { run } = await event.retry()
    expect(await store.run(run)).toMatchObject({ triggerKey: nextAttemptKey(event.key), act: event.signed, turn: expect.any(String) })
    expect(await store.itemState(event.run, -1)).toMatchObject({ closedAs: 'retried' })
    await expect((await openEvent(100)).retry()).rejects.toMatchObject({ code: 'act_replayed' })
  })

  test('an event is planned again after an upgrade in between', async () => {
    let upgraded: Promise<void> | undefined
    const event = await openEvent(101, (id) => {
      upgraded ??= addVersion(id, { ...task, signedAct: upgradeOf(task, 2) })
      return upgraded
    })
    expect(await store.run((await event.retry()).run)).toMatchObject({ version: 2 })
  })

  test.each([
    ['a latest value', feedBundle, false, undefined],
    ['a latest value whose later runs were deleted', feedBundle, true, expect.stringContaining('Retention')],
    ['a payment whose later runs were deleted', payoutBundle, true, undefined],
  ])('why %s is not signed again', async (_, written, isDeleted, reason) => {
    const id = await deploy(taskOf('drawn', written))
    const [run, later] = [await openItem(id, 'cron:1'), await openItem(id, 'cron:2'), await openItem(id, 'cron:3')]
    if (isDeleted) await client.query('delete from run where id = $1', [later])
    expect((await findRetryConflict(deps, 1, { chain: CHAIN, report: { run, slot: 0 } }))?.reason).toEqual(reason)
  })
})

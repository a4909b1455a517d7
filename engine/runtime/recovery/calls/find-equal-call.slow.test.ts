import { afterAll, expect, onTestFinished, test } from 'vitest'
import { UNPAID_CALLS } from '../../../protocol/deploy/features'
import { PENDING_WRITES_FEATURE, QUEUES_FEATURE } from '../../../protocol/deploy/node-features'
import { CHAIN, LOGGING, openQueue, pay, rowGraph } from '../../coordinator/queue.fixture'
import { chainOf } from '../../deps'
import { scanCalls } from '../../fence/scan-loop'
import { openCoordinator } from '../../member/coordinator.fixture'
import { observeRun, tasksOf } from '../../member/drive.fixture'
import { openAccount } from '../../relayer/open-account'
import { createOwner } from '../../testing/installation.fixture'
import { placeReceiver } from '../../testing/receivers.fixture'
import { secondGeneration, testOperators } from '../../testing/second-generation.fixture'
import { openHome, type TestBackup, type TestHome } from '../../use-cases/recovery/installations.fixture'
import { findEqualCalls } from './find-equal-call'
import { reconcileCalls } from './recall-loop'

const operators = testOperators('North', 'East', 'South', 'West')
const owner = createOwner('equal calls', 'owner of orders')
const base = await openCoordinator(undefined, { finalityLag: 3 })
afterAll(() => base.close())

// The messages have no id, so one that is signed again starts another run.
const graph = rowGraph(pay)
delete graph.nodes[0].config.idAt
delete graph.nodes[0].config.repeats

const poll = (home: TestHome) =>
  Promise.all(operators.map((one) => home.reconnect(one, [QUEUES_FEATURE, PENDING_WRITES_FEATURE, UNPAID_CALLS.name])))

async function open(backup?: TestBackup) {
  await base.pass(2_000)
  const home = await openHome(base, operators, owner, backup)
  onTestFinished(() => home.close())
  await poll(home)
  await openAccount(home.deps, chainOf(home.deps, CHAIN))
  await scanCalls(home.deps)
  return home
}

/** Has the nodes sign a run, and loses their signatures. */
async function signWithoutSending(home: TestHome, run) {
  await observeRun(home, run)
  const agreement = await home.deps.store.agreement(run)
  for (const task of await tasksOf(home.deps, run)) await home.deps.nodes.attest(task, agreement)
}

test.each(['restored', 'original'])(
  'after two restores, the repeat of a message that the %s installation paid needs a declaration',
  async (payer) => {
    const original = await open()
    const { address: receiver } = await placeReceiver(base.installation, LOGGING)
    const terms = { ...secondGeneration(operators), targets: { out: [{ chain: CHAIN, contract: receiver }] } }
    const queue = await openQueue(original, graph, terms)
    await queue.send(1).then(queue.finish)
    const older = await original.backUp()
    await signWithoutSending(original, (await queue.send(2)).run)
    const newer = await original.backUp()

    const first = await open(older)
    const repeating = await openQueue(first, graph, {}, queue.id)
    const { run: repeat } = await repeating.send(2)
    await signWithoutSending(first, repeat)
    if (payer === 'original') await queue.finish()

    const second = await open(newer)
    const restored = await openQueue(second, graph, {}, queue.id)
    await restored.finish()
    const [{ content }] = await base.nodeJournal.kept(queue.id, operators[0].address, 'call', 1)
    expect(content.report.run).toBe(repeat)
    const equalTimesMs = await findEqualCalls(second.deps, queue.id, [content])
    expect(equalTimesMs.get(content), 'the database’s own run shows the equal call').toBeGreaterThan(older.atMs - 1)
    await base.pass(200_000)
    await base.installation.node.finalize()
    await poll(second)
    await reconcileCalls(second.deps)
    expect(await queue.paid(receiver)).toEqual([1, 2])
    expect(await second.deps.store.itemState(repeat, 0)).toMatchObject({ canRetry: true, closedAs: null })

    const refusal = await restored.retry(repeat, 0).catch((error) => error)
    await restored.finish()
    expect(await queue.paid(receiver)).toEqual([1, 2])
    expect(refusal).toMatchObject({ code: 'retry_refused', message: expect.stringContaining('an equal call') })

    const { engine, owner: here } = second.installation
    const text = { version: 2, name: graph.name, address: owner.key }
    await engine.act(here.sign({ ...here.act('run', queue.id).act, action: 'retry', text, run: repeat, slot: 0, unpaid: true }))
    await restored.finish()
    expect(await queue.paid(receiver)).toEqual([1, 2, 2])
  },
)

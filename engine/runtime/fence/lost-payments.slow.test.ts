import { afterAll, expect, test } from 'vitest'
import { graphOf, payListSettings } from '../../workflow/compile/safe-calls.fixture'
import { openModelDatabase } from '../chaos/model/database.fixture'
import { CHAIN } from '../coordinator/queue.fixture'
import { openPayments, payeeOf } from '../runs/safe/payments.fixture'
import { openSafe } from '../testing/safe.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { scanCalls } from './scan-loop'

const payments = await openPayments()
const { installation, clock } = payments.coordinator
const database = await openModelDatabase(installation.engine.settings.databaseUrl, [])
afterAll(() => database.close().then(payments.close))

const rowsOf = (...ids: number[]) => ids.map((id) => ({ id, ref: `r${id}`, to: payeeOf(id), amount: '10' }))

/** Deploys a list with simulated workers, and takes a backup. `restore` returns to it, and searches the chain. */
async function openJob(change = (graph, _safe) => graph) {
  await payments.restart()
  const safe = await openSafe(payments.url)
  const graph = change(payments.listGraph(safe), safe)
  const job = await payments.deploy(safe, graph, [])
  await job.setUp()
  // The first run registers the committee, which the backup must know.
  await job.run(rowsOf(9))
  const [fromMs, backup] = [clock.nowMs(), await database.backUp()]
  return {
    ...job,
    safe,
    paid: (...ids: number[]) => Promise.all(ids.map(async (id) => Number(await safe.tokensOf(payeeOf(id))) / 1e6)),
    isFenced: async () => (await database.openItems(job.queue.id)).some(({ key }) => key === 'fence'),
    async restore() {
      await payments.pass(2_000)
      const deps = await payments.restart(async () => {
        const gap = { fromMs, toMs: clock.nowMs(), terms: backup.terms }
        await database.restore(backup, gap)
        return gap
      })
      await scanCalls(deps)
      return payments.deploy(safe, graph, [], job.queue.id)
    },
  }
}

test('a list goes on after a restore without an item, and its next run does not get the lost run’s id', async () => {
  const job = await openJob()
  const lost = await job.run(rowsOf(1))
  const { run } = await (await job.restore()).run(rowsOf(1, 2))
  expect(run.id).not.toBe(lost.run.id)
  expect([run.status, await job.paid(1, 2), await database.openItems(job.queue.id)]).toEqual(['settled', [10, 10], []])
})

test('a list is held if the restore has taken back an upgrade that paid it under other ids', async () => {
  const job = await openJob()
  const upgraded = payments.listGraph(job.safe, { idField: 'ref' })
  await job.queue.upgrade(
    { ...upgraded, name: 'A feed' },
    { ...secondGeneration([]), targets: { pay: [{ chain: CHAIN, contract: 'safe' }] } },
  )
  await job.run(rowsOf(1))
  const { run } = await (await job.restore()).run(rowsOf(1))
  expect([run.status, await job.paid(1), await job.isFenced()]).toEqual(['cancelled', [10], true])
})

test('a list that passes through a Script is held', async () => {
  const script = { code: 'return inputs.rows', inputs: { rows: 'json' }, output: 'json' }
  const job = await openJob(({ nodes }, { address, token }) =>
    graphOf(
      {
        start: ['manual@1'],
        fetch: ['http-fetch@5', nodes[1].config],
        agree: ['identical@1'],
        script: ['script@2', script],
        pay: ['safe-calls@3', payListSettings({ safe: address, token })],
      },
      ['start.run > fetch.run', 'fetch.body > agree.value', 'agree.value > script.rows', 'script.value > pay.items'],
    ),
  )
  await job.run(rowsOf(1))
  const { run } = await (await job.restore()).run(rowsOf(1, 2))
  expect([run.status, await job.paid(1, 2), await job.isFenced()]).toEqual(['cancelled', [10, 0], true])
})

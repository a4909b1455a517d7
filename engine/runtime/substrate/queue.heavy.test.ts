import { afterAll, expect, test, vi } from 'vitest'
import { EVENTS_KEY, splitEvents } from '../../adapters/substrate/split-events'
import { dedupe, feedWrite, rowGraph } from '../coordinator/queue.fixture'
import { bundleOf, deployGraph, feedGraph } from '../testing/installation.fixture'
import { testKey } from '../testing/saved-chain.fixture'
import { signedMessage, started } from '../testing/webhook.fixture'
import { openSubstrateLab, payingGraph, substrateTerms, TOKEN } from './substrate.fixture'

const EXPIRY_MS = 30 * 60_000

const lab = await openSubstrateLab()
afterAll(() => lab.close())

test('deployments that share their founders send no extrinsic that fails', { timeout: 480_000 }, async () => {
  const { engine, source } = lab.installation
  await engine.start()
  const { number: first } = await lab.chain.head()
  const graph = feedGraph(source.origin)
  const ids = []
  for (const _ of [1, 2, 3]) ids.push(await deployGraph(lab.installation, graph, 4, substrateTerms(graph)))
  for (const id of ids) await lab.account(id)
  for (let block = await lab.chain.head(); block.number > first; block = await lab.chain.block(block.number - 1)) {
    const events = splitEvents(await lab.metadata(), await lab.chain.storage(EVENTS_KEY, block.hash))
    expect(events.filter(({ name }) => name === 'ExtrinsicFailed')).toEqual([])
  }
})

test('orders are paid once, and one that fails holds up no other and can be signed again', { timeout: 240_000 }, async () => {
  const { engine, owner, clock } = lab.installation
  const payee = testKey('payee')
  const call = (await payingGraph(lab, payee, { arguments: { dest: payee } })).nodes.find(({ id }) => id === 'pay')
  const row = rowGraph(dedupe, call)
  const graph = {
    ...row,
    nodes: [...row.nodes, { ...feedWrite, position: { x: 0, y: 0 } }],
    wires: [...row.wires, { from: { node: 'dedupe', port: 'value' }, to: { node: feedWrite.id, port: 'value' } }],
  }
  await engine.start()
  const deployment = await lab.deploy(graph)
  const { address } = await lab.account(deployment)
  const fund = (tokens) => lab.node.transfer(address, tokens * TOKEN).then(() => lab.node.build())
  const paid = async () => (await lab.balance(payee)).free / TOKEN
  await fund(100n)

  const runs = []
  for (const [id, value] of ['1', '500', '2', '1'].entries())
    runs.push((await started(engine.deliver(deployment, signedMessage(JSON.stringify({ id, value }))))).run)
  const statuses = []
  for (const run of runs) statuses.push((await lab.ended(run)).run.status)
  expect([statuses, await paid()]).toEqual([['settled', 'failed', 'settled', 'skipped'], 3n])
  const { slot } = bundleOf(graph).content.settlements.find(({ node }) => node === 'pay')
  expect(await lab.store.itemState(runs[1], slot * 256)).toMatchObject({ closedAs: null, canRetry: true })

  const text = { version: 2, name: graph.name, address: owner.key }
  const act = { ...owner.act('run', deployment).act, action: 'retry', text, run: runs[1], slot: slot * 256 }
  const retry = () => engine.act(owner.sign({ ...act, expiryMs: clock.nowMs() + 600_000 }))
  await expect(retry()).rejects.toMatchObject({ code: 'retry_too_early' })

  // A block takes its time from `Date.now`, and is never older than its parent.
  const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + EXPIRY_MS)
  await lab.node.build().finally(() => now.mockRestore())
  clock.shiftWallClock(EXPIRY_MS)
  await fund(1_000n)
  expect([(await lab.ended((await retry()).run)).run.status, await paid()]).toEqual(['settled', 503n])
})

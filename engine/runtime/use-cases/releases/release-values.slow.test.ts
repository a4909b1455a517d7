import { readFileSync } from 'node:fs'
import { afterAll, expect, test, vi } from 'vitest'
import { DEFAULT_MARGIN_PERCENT, rangeOfJump } from '../../../../bricks/kit/numbers/released-range'
import { verifyEvidence } from '../../../analysis/dry-run/verify-evidence'
import { sealEvidence } from '../../../protocol/record/evidence'
import { driveRun } from '../../coordinator/drive'
import { CHAIN, feedWrite, openQueue, rowGraph } from '../../coordinator/queue.fixture'
import { OPERATORS, openQueueSuite } from '../../coordinator/queue-suite.fixture'
import { latestOf } from '../../member/counter.fixture'
import { observeRun, tasksOf } from '../../member/drive.fixture'
import { approvedBy, TWO_OF_THREE } from '../../testing/approvers.fixture'
import { deployGraph, feedGraph } from '../../testing/installation.fixture'
import { secondGeneration } from '../../testing/second-generation.fixture'
import { startWatchers } from '../../testing/watchers.fixture'

const { coordinator, watchAlerts, pass } = await openQueueSuite(undefined, { finalityLag: 600 })
const { installation, deps, clock } = coordinator
const { engine, owner } = installation
const watchers = await startWatchers(deps)
afterAll(() => watchers.stop().then(coordinator.close))
const limit = { id: 'limit', brick: 'jump-limit', version: 1, config: { percent: '10' }, position: { x: 0, y: 0 } }
const wire = (from: string, to: string, port = 'value') => ({ from: { node: from, port }, to: { node: to, port: 'value' } })

function pairsGraph(count: number) {
  const graph = feedGraph(installation.source.origin)
  const write = graph.nodes.find(({ id }) => id === 'write')
  const rows = Array.from({ length: count }, (_, at) => at)
  const nodes = rows.flatMap((at) => [
    { ...limit, id: `limit${at}` },
    { ...write, id: `feed${at}`, config: { decimals: 8, description: `P${at}/USD` } },
  ])
  const wires = rows.flatMap((at) => [wire('agree', `limit${at}`), wire(`limit${at}`, `feed${at}`)])
  return { ...graph, nodes: [...graph.nodes.filter((node) => node !== write), ...nodes], wires: [...graph.wires.slice(0, 3), ...wires] }
}

async function open(graph, terms) {
  const timely = { ...owner, deploy: (...args) => owner.sign({ ...owner.deploy(...args).act, expiryMs: clock.nowMs() + 600_000 }) }
  const id = await deployGraph({ engine, owner: timely }, graph, 4, terms)
  const text = { version: 2, name: graph.name, address: owner.key }
  const sign = (fields) => owner.sign({ ...owner.act('run', id).act, text, expiryMs: clock.nowMs() + 3_000_000, ...fields })
  const send = (signed) => engine.act(terms.approvers && signed.act.action !== 'pause' ? approvedBy(signed, 'A', 'B') : signed)
  return {
    id,
    sign,
    send,
    async runAt(price: string, fields = {}) {
      installation.setPrice(price)
      return settle((await send(sign(fields))).run)
    },
    async draft(change = {}) {
      const { limits, termsNonce, values, durationMs } = await engine.planRelease(id)
      const ranges = limits.map(({ node, name, held }) => ({ node, name, ...rangeOfJump(held, DEFAULT_MARGIN_PERCENT) }))
      return sign({ action: 'release', termsNonce, ranges, untilMs: clock.nowMs() + durationMs, ...(values && { values }), ...change })
    },
    async onChain() {
      const feeds = Object.values((await engine.getDeployment(id)).targets).flat()
      return [...new Set(await Promise.all(feeds.map(async ({ receiver }) => (await latestOf(coordinator, receiver)).value)))]
    },
  }
}

/** Drives a run until it is mined or has ended, without waiting for finality. */
const settle = (id) =>
  vi.waitFor(
    async () => {
      await driveRun(deps, await deps.store.run(id))
      watchers.kick(CHAIN)
      const [run, [settlement]] = await Promise.all([deps.store.run(id), deps.store.settlements(id)])
      if (run.endedMs === null && !(run.letsNextStart && settlement?.txHash)) throw new Error(`${run.status}: ${run.reason}`)
      return run
    },
    { timeout: 40_000, interval: 200 },
  )

test('three signatures put 20 falling prices of a group on chain before finality, and nothing outside their range', async () => {
  const feed = await open(pairsGraph(20), { ...secondGeneration(OPERATORS, { group: true }), approvers: TWO_OF_THREE })
  const scan = await watchAlerts()
  await feed.runAt('100')
  await feed.runAt('70')
  expect(await scan()).toEqual([expect.stringMatching(/(P\d+\/USD.*){20}phat deployments release/s)])
  const signed = await feed.draft()
  await expect(engine.act(signed)).rejects.toMatchObject({ code: 'approval_needed' })
  const proposal = await engine.propose({ signed, proposer: null })
  const [first, second] = approvedBy(signed, 'A', 'B').approvals
  await engine.approveProposal(proposal.id, first)
  await feed.runAt('62')
  expect(await feed.onChain()).toEqual([100])
  const { result } = await engine.approveProposal(proposal.id, second)
  await settle(result.runId)
  await expect.poll(feed.onChain).toEqual([62])
  expect((await scan()).slice(1)).toEqual([expect.stringMatching(/^Recovered(.*?P\d+\/USD){20}/s)])
  await expect(feed.send(signed)).rejects.toMatchObject({ code: 'act_replayed' })

  const later = await feed.runAt('54')
  await expect.poll(feed.onChain).toEqual([54])
  expect(await feed.runAt('34.9')).toMatchObject({ status: 'skipped' })

  expect(await verifyEvidence(await engine.getEvidence(result.runId), deps.catalogue)).toMatchObject({ ok: true })
  const evidence = await engine.getEvidence(later.id)
  const isValid = async (releases) =>
    (await verifyEvidence(sealEvidence({ ...evidence, run: { ...evidence.run, releases } }), deps.catalogue)).ok
  expect([await isValid(evidence.run.releases), await isValid([]), await isValid([signed])]).toEqual([true, false, false])

  const { run } = await feed.send(feed.sign({}))
  await observeRun(coordinator, run)
  const [[task], agreement] = await Promise.all([tasksOf(deps, run), deps.store.agreement(run)])
  const attestWith = (releases) => deps.nodes.attest({ ...task, prepared: { ...task.prepared, releases } }, agreement)
  await expect(attestWith([signed])).rejects.toThrow('needs 2 of the deployment’s 3 approvers')
  await attestWith(task.prepared.releases)
  await expect(attestWith([])).rejects.toMatchObject({ code: 'bound_elsewhere' })
}, 300_000)

test('a release waits for a run in progress, outlasts a failed run and a pause, and ends on time', async () => {
  const feed = await open(pairsGraph(1), secondGeneration(OPERATORS))
  await feed.runAt('100')
  await feed.runAt('70')
  const { run: earlier } = await feed.send(feed.sign({}))
  await observeRun(coordinator, earlier)
  const signed = await feed.draft({ untilMs: clock.nowMs() + 120_000 })
  const sent = await Promise.allSettled(Array.from({ length: 5 }, () => feed.send(signed)))
  const [run, ...repeats] = sent.flatMap(({ value }) => value?.run ?? [])
  expect(repeats).toEqual([])
  await driveRun(deps, await deps.store.run(run))
  expect(await deps.store.run(run)).toMatchObject({ status: 'due', reason: 'The run waits until the previous run has ended.' })
  await settle(earlier)
  installation.setPrice('none')
  expect(await settle(run)).toMatchObject({ status: 'refused' })
  for (const action of ['pause', 'resume']) await feed.send(feed.sign({ action }))
  await feed.runAt('60')
  await expect.poll(feed.onChain).toEqual([60])
  await pass(120_000)
  expect(await feed.runAt('45')).toMatchObject({ status: 'skipped' })
})

test('a release runs a form’s held values again, unless they have been corrected', async () => {
  const example = JSON.parse(readFileSync('bricks/form/example.json', 'utf8'))
  const graph = { ...example, nodes: [...example.nodes, limit], wires: [wire('trigger', 'limit', 'nav'), wire('limit', 'feed')] }
  const feed = await open(graph, secondGeneration(OPERATORS))
  const enter = (value: string) => feed.runAt(value, { values: [{ name: 'nav', type: 'decimal(USD)', value }] })
  await enter('100')
  await enter('7')
  const mistaken = await feed.draft()
  const late = feed.sign({ values: mistaken.act.values })
  await enter('70')
  await expect(feed.send(late)).rejects.toThrow('has newer values')
  await expect(feed.send(mistaken)).rejects.toThrow('no longer held')
  await settle((await feed.send(await feed.draft())).run)
  await expect.poll(feed.onChain).toEqual([70])
})

test('a release starts no run that would repeat a call beside the limit', async () => {
  const graph = pairsGraph(1)
  const config = { mode: 'function', signature: 'pay(uint256 value)', decimalsOf: { value: 8 } }
  const nodes = [...graph.nodes, { ...limit, id: 'pay', brick: 'contract-write', version: 4, config }]
  const chain = 'eip155:31337'
  const targets = { feed0: [{ chain, contract: 'feed' }], pay: [{ chain, contract: `0x${'11'.repeat(20)}` }] }
  const { id } = await open({ ...graph, nodes, wires: [...graph.wires, wire('agree', 'pay')] }, { ...secondGeneration(OPERATORS), targets })
  expect(await engine.planRelease(id)).toMatchObject({ startsRun: false })
})

test('a release starts no run that would repeat a message beside the limit', async () => {
  const graph = pairsGraph(1)
  const config = { url: `${installation.source.origin}/hook`, message: '{{value}}' }
  const nodes = [...graph.nodes, { ...limit, id: 'tell', brick: 'notify', version: 2, config }]
  const { id } = await open({ ...graph, nodes, wires: [...graph.wires, wire('agree', 'tell')] }, secondGeneration(OPERATORS))
  expect(await engine.planRelease(id)).toMatchObject({ startsRun: false })
})

test('a release applies to a webhook’s next message, ends with its version, and needs upgraded nodes', async () => {
  const graph = rowGraph(limit, feedWrite)
  const feed = await open(graph, secondGeneration(OPERATORS))
  const queue = await openQueue(coordinator, graph, {}, feed.id)
  for (const value of [100, 70]) await queue.send(value).then(queue.drain)
  const signed = await feed.draft()
  const [range] = signed.act.ranges
  for (const ranges of [[{ ...range, name: 'Other' }], [{ ...range, min: '101' }], [range, range]])
    await expect(feed.send(await feed.draft({ ranges }))).rejects.toMatchObject({ code: 'act_unfit' })
  expect(await feed.send(signed)).toEqual({ deployment: feed.id })
  await queue.send(62).then(queue.drain)
  await queue.upgrade(graph)
  await queue.send(40).then(queue.drain)
  expect((await queue.rounds()).map(({ value }) => value)).toEqual([100, 62])
})

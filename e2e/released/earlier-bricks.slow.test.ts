import path from 'node:path'
import { decodeFunctionData, erc20Abi, type Hex, parseAbi } from 'viem'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { feedAbi } from '@/engine/contracts/abi.gen'
import { compile, graphSchema, loadBundle, makeBundle } from '@/engine/core'
import { listDiscardedState } from '@/engine/workflow/upgrade/discarded-state'
import { OUTSIDE_HOST, type Outside, serveOutside } from '../../scripts/release/interrupted/outside.fixture'
import { signedMessage } from '../../scripts/release/owner-actions'
import { LOCAL_CHAIN, THROWAWAY } from '../../scripts/release/throwaway'
import { catalogue, confirmChanges } from './graphs.fixture'
import { openAt, POLL } from './pending-work.fixture'
import { readReleased } from './releases.fixture'

type Deployed<Fields> = { id: Hex; bundleId: string } & Fields

/** “Earlier bricks” in README.md describes these deployments. */
interface EarlierBricks {
  deployments: {
    init: Deployed<{ feedAddress: Hex }>
    payList: Deployed<{ token: Hex }>
    jsonNumber: Deployed<{ feedAddress: Hex; receiver: Hex }>
    feed: Deployed<{ feedAddress: Hex }>
  } & Record<'weights' | 'orders', Deployed<{ receiver: Hex; queuedRunId: Hex }>>
  recordedMs: number
}

/** The feed’s heartbeat is due within this time. */
const DOWNTIME_MS = 15 * 60_000
const { owner, sender } = THROWAWAY
const folder = path.join(import.meta.dirname, '648c95f1/separate')
const { deployments, recordedMs } = readReleased<EarlierBricks>(folder, 'earlier-bricks.json')
const { init, payList, jsonNumber, feed } = deployments
const receiverAbi = parseAbi(['function setWeights(uint256 id, uint256[] weights)', 'function pay(string id)'])
const cleanUp: (() => unknown)[] = []
let opened: Awaited<ReturnType<typeof openAt>>
let outside: Outside

beforeAll(async () => {
  outside = await serveOutside({ genesisMs: recordedMs, transferBlocks: [] }, () => opened.clock.nowMs())
  cleanUp.unshift(outside.close)
  opened = await openAt(folder, recordedMs + DOWNTIME_MS, (step) => cleanUp.unshift(step), [OUTSIDE_HOST])
  for (const [name, { id }] of Object.entries(deployments))
    await opened.engine.putDestination(owner.key, id, { channel: 'webhook', url: `http://${OUTSIDE_HOST}/alerts/${name}` })
  // From here on, only a hold keeps the queued messages waiting.
  for (const { id } of [deployments.weights, deployments.orders])
    await opened.engine.deleteBudget({ chain: LOCAL_CHAIN, kind: 'deployment', subject: id })
  await opened.engine.start()
  await opened.startNode()
}, 180_000)
afterAll(async () => {
  for (const step of cleanUp) await step()
})

const callsTo = (address: Hex) => opened.chain.getLogs({ address, fromBlock: 0n })
const latestRound = async (address: Hex) => (await opened.chain.readContract({ address, abi: feedAbi, functionName: 'latestRoundData' }))[0]

async function runNow({ id }: { id: Hex }, ...statuses: string[]) {
  const { run } = await opened.engine.act(await opened.signAs(owner, id, { action: 'run' }))
  await opened.expectEnd(run ?? '0x', ...statuses)
}

const countAlerts = (name: string) => outside.messagesTo(`/alerts/${name}`).filter((text) => text.includes('Upgrade bricks')).length

/** Compiles a deployment’s stored graph as Upgrade bricks does. Returns the state that it would discard, and a function that signs it. */
async function prepareUpgrade(id: Hex) {
  const { name, versions } = await opened.engine.getDeployment(id)
  const { rows } = await opened.database.query<{ text: string }>('select text from drawing where deployment_id = $1', [id])
  const drawing = confirmChanges(graphSchema.parse(JSON.parse(rows[0]?.text ?? '')))
  const { compiled } = compile(drawing, catalogue)
  const [running] = versions
  if (!compiled || !running || !('terms' in running.signedAct.act)) throw new Error(`${name} cannot be upgraded.`)
  const bundle = makeBundle(compiled)
  const { text, terms } = running.signedAct.act
  const before = { content: loadBundle(running.bundleText, catalogue).content, calls: ['pay'] }
  return {
    discarded: listDiscardedState(before, { ...before, content: bundle.content }, catalogue, { isChangeover: false }),
    async sign() {
      const signed = await opened.signAs(owner, id, { action: 'upgrade', text, terms: { ...terms, bundleId: bundle.id } })
      await opened.engine.deploy({ signed, bundleText: bundle.text, name, drawing })
    },
  }
}

test('each deployment is running, and keeps its bundle id', async () => {
  for (const [name, { id, bundleId }] of Object.entries(deployments))
    expect(await opened.engine.getDeployment(id), name).toMatchObject({ status: 'running', versions: [{ bundleId }] })
})

describe('without a new signature', () => {
  test('the project of “phat init” writes its feed', async () => {
    await runNow(init, 'settled')
    expect(await latestRound(init.feedAddress)).toBeGreaterThan(1n)
  })

  test('the custom brick json-number writes its feed, and makes one call for each run', async () => {
    await runNow(jsonNumber, 'settled')
    expect(await latestRound(jsonNumber.feedAddress)).toBe(2n)
    expect(await callsTo(jsonNumber.receiver)).toHaveLength(2)
  })

  test('the feed with corrected bricks is written', async () => {
    await runNow(feed, 'settled')
    expect(await latestRound(feed.feedAddress)).toBeGreaterThan(1n)
  })

  test('the template’s pay list is read again, and repeats neither a payment nor its message', async () => {
    await runNow(payList, 'skipped')
    const balanceOf = (byte: string) =>
      opened.chain.readContract({ address: payList.token, abi: erc20Abi, functionName: 'balanceOf', args: [`0x${byte.repeat(20)}`] })
    expect(await Promise.all(['a1', 'b2', 'c3'].map(balanceOf))).toEqual([120_000_000n, 75_500_000n, 240_000_000n])
    expect(outside.messagesTo('/summary')).toEqual([])
  })
})

test('the owner gets an alert about the corrected feed and about each held deployment', async () => {
  const readCounts = () => opened.clock.advance(5_000).then(() => ['feed', 'weights', 'orders'].map(countAlerts))
  await expect.poll(readCounts, POLL).toEqual([1, 1, 1])
})

const WEIGHTS = [5000n, 3000n, 2000n]

describe.each([
  { name: 'weights', message: { id: '3' }, discarded: [], before: [[1n, [5n, 3n, 2n]]], after: [2n, 3n].map((id) => [id, WEIGHTS]) },
  // Dedupe has stored the paid id in its former spelling, so the owner must confirm that it could be paid again.
  { name: 'orders', message: { id: 8 }, discarded: ['dedupe'], before: [['1.5e+21']], after: [['7'], ['8']] },
] as const)('the held deployment $name', ({ name, message, discarded, before, after }) => {
  const { id, receiver, queuedRunId } = deployments[name]
  const accepted = [queuedRunId]
  const readCalls = async () => (await callsTo(receiver)).map(({ data }) => decodeFunctionData({ abi: receiverAbi, data }).args)

  test('accepts another message, and signs and sends nothing', async () => {
    const delivered = await opened.engine.deliver(id, signedMessage(sender, message, opened.clock.nowMs()))
    accepted.push('run' in delivered ? delivered.run : '0x')
    const readHead = () => opened.clock.advance(5_000).then(async () => (await opened.engine.getRun(queuedRunId)).run.reason)
    await expect.poll(readHead, POLL).toContain('held')
    for (const run of accepted) expect(await opened.engine.getRun(run)).toMatchObject({ run: { status: 'due' }, settlements: [] })
    expect(await readCalls()).toEqual(before)
  })

  test('carries out each accepted message once, after the owner has signed the upgrade', async () => {
    const upgrade = await prepareUpgrade(id)
    expect(upgrade.discarded.map(({ step }) => step.id)).toEqual(discarded)
    await upgrade.sign()
    for (const run of accepted) await opened.expectEnd(run, 'settled')
    expect(await readCalls()).toEqual([...before, ...after])
  })
})

test('no alert was repeated, and the other deployments got none', () => {
  const counts = Object.fromEntries(Object.keys(deployments).map((name) => [name, countAlerts(name)]))
  expect(counts).toEqual({ init: 0, payList: 0, jsonNumber: 0, feed: 1, weights: 1, orders: 1 })
})

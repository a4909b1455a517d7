import path from 'node:path'
import { erc20Abi, type Hex } from 'viem'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { feedAbi } from '@/engine/contracts/abi.gen'
import { OUTSIDE_HOST, type Outside, serveOutside } from '../../scripts/release/interrupted/outside.fixture'
import { THROWAWAY } from '../../scripts/release/throwaway'
import { openAt } from './pending-work.fixture'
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
const { owner } = THROWAWAY
const folder = path.join(import.meta.dirname, '648c95f1/separate')
const { deployments, recordedMs } = readReleased<EarlierBricks>(folder, 'earlier-bricks.json')
const { init, payList, jsonNumber } = deployments
const cleanUp: (() => unknown)[] = []
let opened: Awaited<ReturnType<typeof openAt>>
let outside: Outside

beforeAll(async () => {
  outside = await serveOutside({ genesisMs: recordedMs, transferBlocks: [] }, () => opened.clock.nowMs())
  cleanUp.unshift(outside.close)
  opened = await openAt(folder, recordedMs + DOWNTIME_MS, (step) => cleanUp.unshift(step), [OUTSIDE_HOST])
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

  test('the template’s pay list is read again, and repeats neither a payment nor its message', async () => {
    await runNow(payList, 'skipped')
    const balanceOf = (byte: string) =>
      opened.chain.readContract({ address: payList.token, abi: erc20Abi, functionName: 'balanceOf', args: [`0x${byte.repeat(20)}`] })
    expect(await Promise.all(['a1', 'b2', 'c3'].map(balanceOf))).toEqual([120_000_000n, 75_500_000n, 240_000_000n])
    expect(outside.messagesTo('/summary')).toEqual([])
  })
})

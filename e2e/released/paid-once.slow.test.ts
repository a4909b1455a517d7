import { erc20Abi, type Hex, slice } from 'viem'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { closeDatabase } from '@/app/_server/database'
import { readRun } from '@/app/_server/runs/runs'
import { getWorkflow } from '@/app/_server/workflows/workflows'
import type { Graph } from '@/engine/core'
import { RECEIVERS } from '../../scripts/release/interrupted/receivers'
import { signedMessage } from '../../scripts/release/owner-actions'
import { BRICK_NAMES, PAID_ROUND, SALARIES } from '../../scripts/release/paid-once/workflows'
import { THROWAWAY } from '../../scripts/release/throwaway'
import { openAt } from './pending-work.fixture'
import { readReleased, recordingsWith } from './releases.fixture'

interface PaidOnce extends Record<'once' | 'rearmed', { id: Hex; runId: Hex; workflowId: string }> {
  round: { id: Hex; token: Hex }
  bundleIds: Record<Hex, string>
  recordedMs: number
}

const DOWNTIME_MS = 15 * 60_000
const { owner, sender } = THROWAWAY

const namesIn = ({ nodes }: Pick<Graph, 'nodes'>) => Object.fromEntries(nodes.flatMap(({ id, name }) => (name ? [[id, name]] : [])))

describe.each(recordingsWith('paid-once.json'))('what $name has paid', ({ folder }) => {
  const recorded = readReleased<PaidOnce>(folder, 'paid-once.json')
  const { round, once } = recorded
  const cleanUp: (() => unknown)[] = []
  let opened: Awaited<ReturnType<typeof openAt>>

  beforeAll(async () => {
    opened = await openAt(folder, recorded.recordedMs + DOWNTIME_MS, (step) => cleanUp.unshift(step))
    await opened.engine.start()
    await opened.startNode()
  }, 180_000)
  afterAll(async () => {
    for (const step of cleanUp) await step()
  })

  /** Sends each amount of rain in turn, and returns the amounts of all calls that the chain then shows. */
  async function reportRain(payout: 'once' | 'rearmed', amounts: string[]): Promise<bigint[]> {
    for (const rain of amounts) {
      const delivered = await opened.engine.deliver(recorded[payout].id, signedMessage(sender, { rain }, opened.clock.nowMs()))
      await opened.expectEnd('run' in delivered ? delivered.run : '0x', 'settled', 'skipped')
    }
    const calls = await opened.chain.getLogs({ address: RECEIVERS[payout], fromBlock: 0n })
    return calls.map(({ data }) => BigInt(slice(data, 4, 36)))
  }

  /** Runs the round `name`, and returns how many salaries each recipient has then received. */
  async function payRound(name: string, status: string): Promise<number[]> {
    const values = [{ name: 'round', type: 'text', value: name }]
    const { run } = await opened.engine.act(await opened.signAs(owner, round.id, { action: 'run', values }))
    await opened.expectEnd(run ?? '0x', status)
    const balanceOf = (to: Hex) => opened.chain.readContract({ address: round.token, abi: erc20Abi, functionName: 'balanceOf', args: [to] })
    return Promise.all(SALARIES.map(async ({ to, amount }) => Number(await balanceOf(to)) / 1e6 / Number(amount)))
  }

  test('each deployment keeps its bundle id', async () => {
    for (const { id } of [round, once, recorded.rearmed])
      expect((await opened.engine.getDeployment(id)).versions).toMatchObject([{ bundleId: recorded.bundleIds[id] }])
  })

  test('the paid round is listed by its name and is not paid again, but the next one is paid', async () => {
    const sources = { httpOf: () => expect.fail('Listing the rounds reads no source.'), tick: () => performance.now() }
    const jobs = await opened.engine.reviewRounds({ deployment: round.id, version: 1, values: undefined, ...sources })
    const paidRound = { name: PAID_ROUND.toLowerCase(), paid: { count: SALARIES.length }, unpaid: { count: 0 } }
    expect(jobs).toMatchObject([{ rounds: [paidRound], unnamedCount: 0 }])
    expect(await payRound(PAID_ROUND, 'skipped')).toEqual([1, 1])
    expect(await payRound('February 2027', 'settled')).toEqual([2, 2])
  })

  test('the call behind Only once is not made again', async () => {
    expect(await reportRain('once', ['70', '10', '80'])).toEqual([60n])
  })

  test('with “Again after the condition was false”, the call is made once after the next false run', async () => {
    expect(await reportRain('rearmed', ['70', '10', '80', '90'])).toEqual([60n, 80n])
  })

  test('the bricks have their names in the saved workflow and in a run', async () => {
    vi.stubEnv('DATABASE_URL', opened.databaseUrl)
    onTestFinished(closeDatabase)
    const workflow = await getWorkflow({ params: { id: once.workflowId } })
    const run = await readRun(once.runId, { withTraces: false })
    expect([namesIn(workflow.graph), namesIn(run.graph), run.brickNames]).toEqual([BRICK_NAMES, BRICK_NAMES, BRICK_NAMES])
  })
})

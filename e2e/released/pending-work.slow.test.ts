import { type Hex, parseAbi } from 'viem'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { OFFLINE_AFTER_MS } from '@/engine/protocol/health/operator-uptime'
import { OLDEST_DUE_MS } from '@/engine/protocol/schedule/due'
import { approvalOf, signAct, signedMessage } from '../../scripts/release/owner-actions'
import { LOCAL_CHAIN } from '../../scripts/release/throwaway'
import { openAt, type PendingWork } from './pending-work.fixture'
import { contentOfEvidence, readReleased, recordingsWith } from './releases.fixture'

const HOUR_MS = 3_600_000
const feedAbi = parseAbi([
  'function decimals() view returns (uint8)',
  'function latestRoundData() view returns (uint80, int256, uint256, uint256, uint80)',
])

describe.each(recordingsWith('proposal.json'))('the pending work of $name', ({ folder }) => {
  const expected = readReleased<PendingWork>(folder, 'expected.json')
  const { queued, proposals } = expected
  const { owner, sender, newOwner, approvers } = expected.throwaway
  const idOf = (purpose: string) => expected.deployments.find(({ is }) => is === purpose)?.id ?? '0x'
  let opened: Awaited<ReturnType<typeof openAt>>

  function openForSuite(startMs: number) {
    const cleanUp: (() => unknown)[] = []
    beforeAll(async () => {
      opened = await openAt(folder, startMs, (step) => cleanUp.unshift(step))
      await opened.engine.start()
    }, 180_000)
    afterAll(async () => {
      for (const step of cleanUp) await step()
    })
  }

  const expectEnd = (id: Hex, ...statuses: string[]) => opened.expectEnd(id, ...statuses)
  const act = async (purpose: string, fields: object) =>
    (await opened.engine.act(await opened.signAs(owner, idOf(purpose), fields))).run ?? '0x'

  async function send(purpose: string, body: object): Promise<Hex> {
    const result = await opened.engine.deliver(idOf(purpose), signedMessage(sender, body, opened.clock.nowMs()))
    return 'run' in result ? result.run : '0x'
  }

  /** Reads a deployment’s first live feed at its recorded address. */
  async function feedOf(purpose: string) {
    const { address = '0x' } = expected.feeds.find(({ deployment, now }) => deployment === idOf(purpose) && now.state === 'live') ?? {}
    const decimals = await opened.chain.readContract({ address, abi: feedAbi, functionName: 'decimals' })
    const [round, answer] = await opened.chain.readContract({ address, abi: feedAbi, functionName: 'latestRoundData' })
    return { round: Number(round), value: Number(answer) / 10 ** decimals }
  }

  const healthOf = async (purpose: string) => (await opened.engine.deploymentHealth([idOf(purpose)])).get(idOf(purpose))
  const liftBudget = () => opened.engine.deleteBudget({ chain: LOCAL_CHAIN, kind: 'deployment', subject: idOf('queue') })
  const approvePending = () => opened.engine.approveProposal(proposals.pending.id, approvalOf(approvers[0], proposals.pending.signed.act))

  async function openItemsOf(purpose: string) {
    const sql = 'select run_id from open_item where deployment_id = $1 and closed_ms is null order by run_number'
    return (await opened.database.query<{ run_id: Hex }>(sql, [idOf(purpose)])).rows.map((row) => row.run_id)
  }

  async function expectOpenCallToBeDelivered() {
    expect(await openItemsOf('items')).toEqual(expected.openItems.map(({ runId }) => runId))
    for (const { runId: run, slot } of expected.openItems) await expectEnd(await act('items', { action: 'retry', run, slot }), 'settled')
    expect(await openItemsOf('items')).toEqual([])
  }

  describe('before it expires', () => {
    openForSuite(queued.sinceMs + HOUR_MS)

    test('all deployments, runs, proposals and evidence are as they were', async () => {
      const { engine } = opened
      for (const { id, is, name, status, runs, versions } of expected.deployments) {
        const deployment = await engine.getDeployment(id)
        expect({ ...deployment, versions: deployment.versions.length }).toMatchObject({ name, status, versions })
        if (is !== 'schedule') expect(await engine.listRuns({ deployment: id, limit: 200 }), name).toHaveLength(runs)
      }
      for (const { id, status, signed } of Object.values(proposals)) expect(await engine.getProposal(id)).toMatchObject({ status, signed })
      for (const [file, run] of Object.entries(expected.evidence))
        expect(contentOfEvidence(await engine.getEvidence(run)), file).toEqual(contentOfEvidence(readReleased(folder, file)))
    })

    test('orders that waited for a gas budget are carried out once and in order', async () => {
      await liftBudget()
      const nonces: number[] = []
      for (const { run } of queued.queue) nonces.push(...(await expectEnd(run, 'settled')).settlements.map(({ nonce }) => nonce))
      expect(nonces).toHaveLength(queued.queue.length)
      expect(nonces).toEqual(nonces.toSorted((a, b) => a - b))
    })

    test('the open call is signed again and delivered', expectOpenCallToBeDelivered)

    test('the held value stays held, and one near the stored reference is written', async () => {
      const held = expected.heldValues.map(({ value, reference, sinceMs }) => ({ value, reference, sinceMs }))
      expect((await healthOf('held'))?.heldValues).toMatchObject(held)
      await expectEnd(await send('held', { price: '40' }), 'skipped')
      await expectEnd(await send('held', { price: '401' }), 'settled')
      expect(await feedOf('held')).toEqual({ round: 2, value: 401 })
    })

    test('the group writes to the same feeds, and remembers since when one fails', async () => {
      await expectEnd(await act('group', { action: 'run' }), 'partly_settled')
      expect(await feedOf('group')).toMatchObject({ round: 2 })
      expect((await healthOf('group'))?.failingFeeds).toMatchObject(expected.failingFeeds)
    })

    describe('once the node is back', () => {
      beforeAll(() => opened.startNode(), 120_000)

      test('each message that waited is added to the sum once', async () => {
        for (const { run } of queued.nodeQueue) await expectEnd(run, 'settled')
        expect(await feedOf('nodeQueue')).toEqual({ round: 4, value: 100 + 1 + 20 + 300 })
      })

      test('it opens the sealed secret, without which the source refuses', async () => {
        await expectEnd(await act('sealed', { action: 'run' }), 'settled')
        expect(await feedOf('sealed')).toMatchObject({ round: 2 })
      })

      test('a second approval applies the upgrade, which raises a limit and keeps the sum', async () => {
        expect(await approvePending()).toMatchObject({ status: 'applied', problem: null })
        await expectEnd(await send('approvers', { price: '5000' }), 'settled')
        expect(await feedOf('approvers')).toMatchObject({ value: 300 + 5000 })
      })
    })
  })

  describe('after it has expired', () => {
    openForSuite(Math.max(queued.sinceMs + OLDEST_DUE_MS, proposals.pending.signed.act.expiryMs) + HOUR_MS)

    test.each(['queue', 'nodeQueue'] as const)('each message of the %s becomes an open item', async (purpose) => {
      if (purpose === 'nodeQueue') await opened.clock.advance(OFFLINE_AFTER_MS)
      // A message that was in progress when the node stopped ends as refused.
      for (const { run } of queued[purpose]) expect((await expectEnd(run, 'failed', 'refused')).settlements).toEqual([])
      expect(await openItemsOf(purpose)).toEqual(queued[purpose].map(({ run }) => run))
    })

    test('an expired order can be sent again', async () => {
      await liftBudget()
      await expectEnd(await send('queue', { id: '7' }), 'settled')
    })

    test('the open call is still signed again and delivered', expectOpenCallToBeDelivered)

    test('the proposal takes no approval, and the same upgrade can be proposed again', async () => {
      const { engine } = opened
      const { id, signed } = proposals.pending
      expect(await engine.getProposal(id)).toMatchObject({ status: 'expired' })
      await expect(approvePending()).rejects.toMatchObject({ code: 'proposal_ended' })
      // The stored description of the node may be of a release that is no longer served.
      await opened.startNode()
      const [{ version }, { nextNonce: nonce }] = await Promise.all([engine.getProposalContent(id), engine.owner(signed.act.owner)])
      const again = signAct(newOwner, { ...signed.act, nonce, expiryMs: signed.act.expiryMs + 24 * HOUR_MS })
      expect(await engine.propose({ signed: again, proposer: null, version })).toMatchObject({ status: 'pending' })
    })
  })
})

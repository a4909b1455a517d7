import { erc20Abi, type Hex, slice } from 'viem'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { checklistRiskSchema } from '@/app/_schemas/checklist'
import { paydayOfItem } from '@/engine/protocol/paydays/late-run'
import { OUTSIDE_HOST, type Outside, serveOutside } from '../../scripts/release/interrupted/outside.fixture'
import { RECEIVERS, SAFE_RECIPIENT } from '../../scripts/release/interrupted/receivers'
import { balanceAt, type SubstrateHistory } from '../../scripts/release/interrupted/substrate-node.fixture'
import { ledgerApprovalOf, signedMessage } from '../../scripts/release/owner-actions'
import { LOCAL_CHAIN, THROWAWAY } from '../../scripts/release/throwaway'
import { openAt, POLL } from './pending-work.fixture'
import { contentOfEvidence, readReleased, recordingsWith } from './releases.fixture'

interface Interrupted extends Record<'recovered' | 'parked' | 'waitingRetry' | 'form' | 'gated', { id: Hex; runId: Hex }> {
  /** Recordings have the Safe’s jobs from 0.5.0 on. */
  list?: { id: Hex; token: Hex }
  payday?: { id: Hex }
  /** Recordings have held calls from 0.6.0 on. `itemRunId` names the item with which the owner resumes them. */
  held?: { id: Hex; runId: Hex; itemRunId: Hex }
  awaited: { reverted: Hex; mined: Hex; confirmed: Hex }
  waived: string[]
  evidence: Record<string, Hex>
  substrate: SubstrateHistory
  stoppedMs: number
}

/** The reverted call expires within this time. */
const DOWNTIME_MS = 15 * 60_000
const { owner, approvers, sender } = THROWAWAY

describe.each(recordingsWith('interrupted.json'))('the waiting runs of $name', ({ name, folder }) => {
  const recorded = readReleased<Interrupted>(folder, 'interrupted.json')
  const { recovered, parked, waitingRetry, awaited, form, list, payday, held } = recorded
  const cleanUp: (() => unknown)[] = []
  let opened: Awaited<ReturnType<typeof openAt>>
  let outside: Outside

  beforeAll(async () => {
    outside = await serveOutside(recorded.substrate, () => opened.clock.nowMs())
    cleanUp.unshift(outside.close)
    opened = await openAt(folder, recorded.stoppedMs + DOWNTIME_MS, (step) => cleanUp.unshift(step), [OUTSIDE_HOST])
  }, 180_000)
  afterAll(async () => {
    for (const step of cleanUp) await step()
  })

  const runOf = async (id: Hex) => (await opened.engine.getRun(id)).run
  const callsTo = (name: keyof typeof RECEIVERS) => opened.chain.getLogs({ address: RECEIVERS[name], fromBlock: 0n })
  const paidTo = async (name: keyof typeof RECEIVERS) => (await callsTo(name)).map(({ data }) => BigInt(slice(data, 4, 36)))
  const retry = async ({ id, runId: run }: { id: Hex; runId: Hex }, slot: number, fields = {}) =>
    (await opened.engine.act(await opened.signAs(owner, id, { action: 'retry', run, slot, ...fields }))).run ?? '0x'

  test('each run still waits after the migrations, and evidence, waivers and a feed’s newest message are as they were', async () => {
    const { engine, database } = opened
    expect(await runOf(parked.runId)).toMatchObject({ kind: 'event', status: 'observing', waitsFor: 'owner' })
    expect(await runOf(waitingRetry.runId)).toMatchObject({
      kind: 'call_retry',
      status: 'due',
      waitsFor: 'precondition',
      note: '',
      reason: expect.stringContaining('gas budget'),
    })
    expect(await runOf(awaited.confirmed)).toMatchObject({
      status: 'settling',
      waitsFor: 'write_result',
      retryingSinceMs: expect.any(Number),
    })
    expect([(await runOf(form.runId)).kind, (await runOf(recovered.runId)).kind]).toEqual(['form', 'lost_work'])
    const filled = await database.query(`select distinct kind is not null as "hasKind", ended_ms is null or wake_ms is not null
      or id in (select run_id from open_item where closed_ms is null) as "isLive" from run order by 2`)
    // 0.4.0 stored no kinds, and the migration fills in only those of live runs.
    expect(filled.rows).toEqual([false, true].map((isLive) => ({ isLive, hasKind: isLive || !name.startsWith('528ff69b') })))
    const causes = await database.query('select cause from current_open_item where run_id = any($1) order by 1', [
      [recovered.runId, parked.runId],
    ])
    expect(causes.rows).toEqual([{ cause: 'call_recovered' }, { cause: 'event_pruned' }])
    const effects = await database.query(`select run_id from effect where status = 'pending'`)
    expect(effects.rows.map((row) => row.run_id).sort()).toEqual(Object.values(awaited).sort())
    for (const [file, run] of Object.entries(recorded.evidence))
      expect(contentOfEvidence(await engine.getEvidence(run)), file).toEqual(contentOfEvidence(readReleased(folder, file)))
    const messages = await database.query('select node, is_filtered from feed_message where deployment_id = $1', [recorded.gated.id])
    expect(messages.rows).toEqual([{ node: 'feed', is_filtered: true }])
    const waivers = await database.query('select item, risks from checklist_waiver order by created_ms')
    expect(waivers.rows.flatMap(({ item, risks }) => (checklistRiskSchema.array().safeParse(risks).success ? item : []))).toEqual(
      recorded.waived,
    )
  })

  describe('once the engine and the node are back', () => {
    beforeAll(async () => {
      Object.assign(outside.substrate.pruned, { events: true, balances: true })
      // The recorder raised the confirmations to keep a write waiting.
      await opened.engine.changeChain(LOCAL_CHAIN, { finality: { tag: 'latest', confirmations: 1, timeoutMs: 60_000 } })
      await opened.engine.start()
      await opened.startNode()
    }, 180_000)

    test('the awaited writes get their results, and are not made again', async () => {
      await opened.expectEnd(awaited.mined, 'settled')
      await opened.expectEnd(awaited.reverted, 'failed')
      expect(await paidTo('afterWrite')).toEqual([1n, 3n])
      await opened.expectEnd(awaited.confirmed, 'settled')
      expect(await paidTo('upkeep')).toEqual([1n])
    })

    test('the retry that waited for a gas budget makes its call once', async () => {
      expect(await paidTo('retry')).toEqual([])
      await opened.engine.deleteBudget({ chain: LOCAL_CHAIN, kind: 'deployment', subject: waitingRetry.id })
      await opened.expectEnd(waitingRetry.runId, 'settled')
      expect(await paidTo('retry')).toEqual([1n])
    })

    test('the parked event is verified with its stored proof, and runs once when its state can be read', async () => {
      await expect(retry(parked, -1)).rejects.toThrow('still lack the state')
      outside.substrate.pruned.balances = false
      await opened.expectEnd(await retry(parked, -1), 'settled')
      await expect(retry(parked, -1)).rejects.toMatchObject({ code: 'retry_refused' })
      expect(await paidTo('events')).toEqual(recorded.substrate.transferBlocks.map(balanceAt))
    })

    test('the call that only the node knew is signed again once', async () => {
      await opened.expectEnd(await retry(recovered, 0), 'settled')
      await expect(retry(recovered, 0)).rejects.toMatchObject({ code: 'retry_refused' })
      expect(await paidTo('recovered')).toEqual([1n, 2n])
    })

    test('the released range still lets a jump through, with a Ledger’s approval', async () => {
      const signed = await opened.signAs(owner, form.id, { action: 'run', values: [{ name: 'price', type: 'decimal(USD)', value: '50' }] })
      const { run } = await opened.engine.act({ ...signed, approvals: [ledgerApprovalOf(approvers[0], signed.act)] })
      await opened.expectEnd(run ?? '0x', 'settled')
    })

    if (held)
      test('the calls that a restore has put on hold stay held, and are made once after they are resumed', async () => {
        // The run gets a wake time after the downtime only once the current engine has looked at it.
        await expect.poll(async () => (await runOf(held.runId)).wakeMs ?? 0, POLL).toBeGreaterThan(recorded.stoppedMs + DOWNTIME_MS)
        expect(await runOf(held.runId)).toMatchObject({ status: 'due', reason: expect.stringContaining('the owner resumes') })
        expect(await paidTo('held')).toEqual([1n, 2n])
        await opened.engine.dismissOpenItems(owner.key, held.id, { runId: held.itemRunId, slot: -1, resume: true })
        await opened.expectEnd(held.runId, 'settled')
        expect(await paidTo('held')).toEqual([1n, 2n, 3n])
      })

    if (list && payday) {
      /** Each payment is 10 tokens of 6 decimals. */
      const countPayments = async () =>
        Number(await opened.chain.readContract({ address: list.token, abi: erc20Abi, functionName: 'balanceOf', args: [SAFE_RECIPIENT] })) /
        10e6

      test('a pay list that is sent again pays only its new row', async () => {
        const before = await countPayments()
        const rows = ['Inv-1', 'Inv-2', 'Inv-3'].map((id) => ({ id }))
        const delivered = await opened.engine.deliver(list.id, signedMessage(sender, { rows }, opened.clock.nowMs()))
        await opened.expectEnd('run' in delivered ? delivered.run : '0x', 'settled')
        // The release paid two rows and one payday.
        expect([before, await countPayments()]).toEqual([3, 4])
      })

      test('the payday that stayed open is paid once', async () => {
        const before = await countPayments()
        const { rows } = await opened.database.query(
          'select run_id, slot, key from open_item where deployment_id = $1 and closed_ms is null',
          [payday.id],
        )
        expect(rows).toHaveLength(1)
        const retryPayday = () => retry({ id: payday.id, runId: rows[0].run_id }, rows[0].slot, { paydayMs: paydayOfItem(rows[0].key) })
        await opened.expectEnd(await retryPayday(), 'settled')
        await expect(retryPayday()).rejects.toMatchObject({ code: 'retry_refused' })
        expect(await countPayments()).toBe(before + 1)
      })
    }

    test('the results of the writes and the alert to the former channel are each sent once', async () => {
      const texts = [
        `Delivered: ${(await callsTo('afterWrite'))[1]?.transactionHash}`,
        'Failed: ',
        'Performed: 0x',
        'changed the alert channel',
      ]
      const read = () =>
        opened.clock.advance(1_000).then(() => ['/delivered', '/failed', '/performed', '/former-channel'].map(outside.messagesTo))
      await expect.poll(read, POLL).toEqual(texts.map((text) => [expect.stringContaining(text)]))
    })
  })
})

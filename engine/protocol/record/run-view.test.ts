import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { NewRunEvent, RunEvent, RunEventData } from './events'
import { missingReports } from './missing-reports'
import { foldRun } from './run-view'
import { sampleAddress, sampleRuns } from './sample-run.fixture'

const anyRun = fc.constantFrom<readonly RunEvent[]>(...Object.values(sampleRuns))
const member = (events: readonly RunEvent[], index: number) =>
  foldRun(events).members.find(({ address }) => address === sampleAddress(index))
const stageStates = (events: readonly RunEvent[]) => foldRun(events).stages.map(({ state }) => state)
const until = (events: readonly RunEvent[], type: RunEvent['type']) =>
  events.slice(
    0,
    events.findIndex((event) => event.type === type),
  )

describe('folding events', () => {
  it('gives the same view whether they come at once or in two parts', () => {
    fc.assert(
      fc.property(anyRun, fc.nat(30), (events, cut) => {
        expect(foldRun(events.slice(cut), foldRun(events.slice(0, cut)))).toEqual(foldRun(events))
      }),
    )
  })

  it('gives the same view in any order and with any of them repeated', () => {
    fc.assert(
      fc.property(
        anyRun.chain((events) =>
          fc.tuple(fc.constant(events), fc.shuffledSubarray([...events], { minLength: events.length }), fc.subarray([...events])),
        ),
        ([events, shuffled, again]) => {
          expect(foldRun([...again, ...shuffled, ...again])).toEqual(foldRun(events))
        },
      ),
    )
  })

  it('never throws on a part of them and names exactly the missing numbers', () => {
    fc.assert(
      fc.property(
        anyRun.chain((events) => fc.tuple(fc.constant(events), fc.subarray([...events], { minLength: 1 }))),
        ([events, some]) => {
          const view = foldRun(some)
          const seen = new Set(some.map(({ seq }) => seq))
          expect(view.missing).toEqual(events.map(({ seq }) => seq).filter((seq) => seq < view.lastSeq && !seen.has(seq)))
        },
      ),
    )
  })

  it('knows nothing of a run without events', () => {
    expect(foldRun([])).toMatchObject({ status: { kind: 'unknown' }, members: [], lastSeq: 0, missing: [] })
  })
})

describe('a settled run', () => {
  const view = foldRun(sampleRuns.settled)

  it('has a transaction, a block and all six stages done', () => {
    expect(view.status).toMatchObject({
      kind: 'ended',
      end: 'settled',
      settlements: [{ slot: 0, state: 'final', inclusion: { block: 34_118_207 } }],
    })
    expect(stageStates(sampleRuns.settled)).toEqual(['done', 'done', 'done', 'done', 'done', 'done'])
  })

  it('times each stage from the end of the one before', () => {
    const times = view.stages.map((stage) => (stage.state === 'done' ? stage.endedMs - stage.startedMs : undefined))
    expect(times).toEqual([20, 710, 650, 1008, 1612, 24_000])
  })

  it('tells the set, the outlier and the one that only attested', () => {
    expect(member(sampleRuns.settled, 0)?.sight).toMatchObject({ state: 'in', off: { median: '0' } })
    expect(member(sampleRuns.settled, 5)?.sight).toMatchObject({ state: 'outlier', off: { median: '14.2' } })
    expect(member(sampleRuns.settled, 6)).toMatchObject({ sight: { state: 'silent' }, attestations: [{ slot: 0 }] })
  })

  it.each([
    ['was never sent', ({ type }: RunEvent) => !type.startsWith('settlement.')],
    ['was mined too late', () => true],
  ])('has ended, with no stage left running, when a request was already answered and its answer %s', (_, isKept) => {
    const data = { slot: 0, chain: 'eip155:31337', receiver: sampleAddress(9), hash: '0x01', isAnswered: true } as const
    const events = sampleRuns.settled
      .filter(isKept)
      .map((event) => (event.type === 'settlement.included' ? { ...event, data: { ...event.data, delivered: false } } : event))
    const view = foldRun([...events, { runId: events[0]?.runId ?? '', seq: 1_000, at: 0, type: 'settlement.skipped', data }])
    expect(view.status).toMatchObject({ kind: 'ended', end: 'settled' })
    expect(view.stages.slice(-2).map(({ state }) => state)).toEqual(['spared', 'spared'])
  })

  it('is gapped, not settled, when the events of its transaction are missing', () => {
    const view = foldRun(sampleRuns.settled.filter(({ type }) => !type.startsWith('settlement.')))
    expect(view.status).toMatchObject({ kind: 'gapped', end: 'settled' })
    expect(view.missing.length).toBeGreaterThan(0)
  })

  it('waits for finality when it ended with its transaction in a block', () => {
    const events = sampleRuns.settled.filter(({ type }) => type !== 'settlement.final')
    expect(stageStates(events).at(-1)).toBe('running')
  })
})

describe('a run under way', () => {
  it('is at the stage whose end is not known yet', () => {
    const at = (type: RunEvent['type']) => foldRun(until(sampleRuns.settled, type)).status
    expect(at('committee.ready')).toEqual({ kind: 'running', stage: 'trigger' })
    expect(at('observation.received')).toEqual({ kind: 'running', stage: 'observe' })
    expect(at('attestation.received')).toEqual({ kind: 'running', stage: 'attest' })
    expect(at('settlement.included')).toEqual({ kind: 'running', stage: 'settle' })
    expect(at('settlement.final')).toEqual({ kind: 'running', stage: 'final' })
  })

  it('shows members as heard or waiting until they are judged', () => {
    const events = sampleRuns.settled.slice(0, 4)
    expect(member(events, 0)?.sight.state).toBe('heard')
    expect(member(events, 5)?.sight.state).toBe('waiting')
  })

  it('goes back to broadcast when its block is replaced', () => {
    const events = until(sampleRuns.settled, 'settlement.final')
    const last = events.at(-1)
    if (!last) throw new Error('The sample run has no events.')
    const reorged: RunEvent = {
      seq: last.seq + 1,
      runId: last.runId,
      at: last.at + 1,
      type: 'settlement.reorged',
      data: { slot: 0, hash: '0x9c', block: 34_118_207 },
    }
    expect(foldRun([...events, reorged])).toMatchObject({
      status: { kind: 'running', stage: 'settle' },
      settlements: [{ state: 'broadcast', reorgs: 1 }],
    })
  })
})

describe('a run that is taken up again', () => {
  const more = (events: readonly RunEvent[], ...next: NewRunEvent[]): RunEvent[] => {
    const { seq = 0, runId = '', at = 0 } = events.at(-1) ?? {}
    return [...events, ...next.map((event, n) => ({ ...event, seq: seq + n + 1, runId, at: at + n + 1 }))]
  }
  const end = (data: RunEventData<'run.ended'>): NewRunEvent => ({ type: 'run.ended', data })
  const expired = { end: 'partly_settled', reason: '1 of 2 reports did not reach their chain.', code: 'settlement_expired' } as const
  const signed = { type: 'attestation.received', data: { worker: '0x', slot: 1, digest: '0x', signature: '0x' } } as const
  const short = more(until(sampleRuns.settled, 'run.ended'), signed, end(expired))

  it('lacks the signed reports that did not land, while it stands so and for that reason', () => {
    const agreedMs = short.find((event) => event.type === 'agreement.reached')?.data.nowMs ?? 0
    expect(missingReports(short, 60_000)).toEqual({ slots: [1], untilMs: agreedMs + 60_000 })
    expect(missingReports(more(short, { type: 'run.reopened', data: { slots: [1] } }), 60_000)).toBeNull()
    for (const events of Object.values(sampleRuns)) expect(missingReports(events, 60_000)).toBeNull()
  })

  it('does not offer a report that can never be delivered', () => {
    const failed = (code: string) => {
      const data = { slot: 1, chain: '', receiver: '', sent: true, code, message: '', remedy: '' }
      return more(until(sampleRuns.settled, 'run.ended'), signed, { type: 'settlement.failed', data }, end({ ...expired, code }))
    }
    for (const code of ['proxy_call_failed', 'delivery_overtaken', 'set_expired', 'original_runs', 'feed_unsupported'])
      expect(missingReports(failed(code), 60_000)).toBeNull()
    for (const code of ['proxy_missing', 'extrinsic_failed', 'runtime_changed'])
      expect(missingReports(failed(code), 60_000)?.slots).toEqual([1])
  })

  it('shows a mined revert without a recorded reason as failed, until a reorg or a resend takes it back', () => {
    const mined = until(sampleRuns.settled, 'run.ended').map((event) =>
      event.type === 'settlement.included' ? { ...event, data: { ...event.data, delivered: false } } : event,
    )
    expect(foldRun(mined)).toMatchObject({
      status: { stage: 'settle' },
      failedDeliveries: [{ slot: 0, sent: true, code: 'delivery_kept' }],
    })
    expect(missingReports(more(mined, end({ end: 'failed', reason: '', code: 'delivery_kept' })), 60_000)?.slots).toEqual([0])
    expect(foldRun(more(mined, { type: 'settlement.reorged', data: { slot: 0, hash: '0x', block: 1 } })).failedDeliveries).toEqual([])
    expect(foldRun(more(mined, { type: 'run.reopened', data: { slots: [0] } }))).toMatchObject({
      status: { stage: 'settle' },
      failedDeliveries: [],
    })
  })

  it('settles what is missing, and ends as its last end says', () => {
    const reopened = more(short, { type: 'run.reopened', data: { slots: [1] } })
    expect(foldRun(short).status).toMatchObject({ kind: 'ended', end: 'partly_settled' })
    expect(foldRun(reopened).status).toEqual({ kind: 'running', stage: 'settle' })
    expect(foldRun(more(reopened, end({ end: 'settled', reason: 'ok' }))).status).toMatchObject({ kind: 'ended', end: 'settled' })
  })
})

describe('a run that writes nothing', () => {
  it('spares the later stages when a condition said no', () => {
    expect(stageStates(sampleRuns.skipped)).toEqual(['done', 'done', 'done', 'done', 'spared', 'spared'])
    expect(foldRun(sampleRuns.skipped).status).toMatchObject({
      end: 'skipped',
      reason: 'moved 0.12 %, under 0.5 %. Writes anyway in 12 min',
    })
  })

  it('fails at agreement when too few agree, and still says how far off each was', () => {
    expect(stageStates(sampleRuns.refused)).toEqual(['done', 'done', 'failed', 'spared', 'spared', 'spared'])
    expect(foldRun(sampleRuns.refused).refusal).toMatchObject({ need: 5, got: 4 })
    expect(member(sampleRuns.refused, 5)?.sight).toMatchObject({ state: 'outlier', off: { median: '14.2' } })
  })

  it('keeps the remedy of a failure', () => {
    expect(foldRun(sampleRuns.failed).status).toMatchObject({
      end: 'failed',
      code: 'report_expired',
      remedy: expect.stringContaining('RPC'),
    })
  })

  it('may be cancelled before a committee was drawn', () => {
    expect(stageStates(sampleRuns.cancelled)).toEqual(['failed', 'spared', 'spared', 'spared', 'spared', 'spared'])
  })
})

import { keccak256 } from 'viem'
import { describe, expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { Fault } from '../../../bricks/kit'
import { keysOf } from '../../../bricks/kit/json/key-order'
import { catalogue, workflow } from '../../analysis/backtest/workflows.fixture'
import { bundleOf } from '../../analysis/rehearse/record.fixture'
import { catalogueOf } from '../../workflow/compile/catalogue'
import { sampleAct } from '../deploy/sample-act.fixture'
import { knownInputs, withOverrides } from '../evaluate/staging'
import { stateHash as hashState } from '../observe/witness'
import { encodeFeedWrite } from '../settle/encode'
import { effectsHash, evaluateTail, outcomeDigestOf } from './evaluate-tail'
import { digestOfReport, withDecimalStrings } from './families'
import { bundleOfRun } from './retry'
import { recoverSignedOutcome, withSignedOutcome } from './signed-outcome'
import { storedOutcomeSchema, toStoredOutcome } from './stored-outcome'

const id = (byte) => `0x${byte.repeat(32)}`
const NOW = 1_800_000_000_000
const target = { chain: 'eip155:1', anchor: `0x${'aa'.repeat(20)}`, receiver: `0x${'bb'.repeat(20)}`, setVersion: 3, feed: false }
const ids = { deployment: id('01'), run: id('04') }
const NODES = {
  feed: [['feed-write'], 'agree.value feed.value'],
  whole: [['feed-write', { decimals: 0 }], 'agree.value whole.value'],
  send: [['notify', { url: 'https://hooks.example/', message: '{{value}}' }], 'agree.value send.value'],
  gate: [['deviation'], 'agree.value gate.value'],
  inverse: [['formula', { expression: '1 / value' }], 'agree.value inverse.value'],
  low: [['condition', { operator: 'lt', right: '1' }], 'agree.value low.left'],
  stop: [['stop'], 'low.true stop.run'],
  call: [['contract-write', { signature: 'set(uint256 value)' }], 'agree.value call.value'],
  limit: [['jump-limit'], 'agree.value limit.value'],
  limited: [['feed-write'], 'limit.value limited.value'],
  announce: [['notify', { url: 'https://hooks.example/', message: '{{value}}' }], 'limit.value announce.value'],
}

/** The input of a tail that has the named bricks of `NODES` after its agreement. */
function inputOf(names, value, more = {}, wires = []) {
  const nodes = Object.fromEntries(names.map((name) => [name, NODES[name][0]]))
  return {
    ...ids,
    catalogue,
    bundle: bundleOf(workflow(nodes, [...names.map((name) => NODES[name][1]), ...wires])),
    validityMs: 600_000,
    targets: { feed: [target], whole: [target, target], call: [target], limited: [target] },
    agreement: { setHash: id('06'), nowMs: NOW, values: { agree: { value } }, settled: {} },
    trigger: { scheduledAtMs: NOW },
    state: { version: 3, values: { kept: 1 } },
    ...more,
  }
}
const tail = (...args) => evaluateTail(inputOf(...args))

/** The catalogue, with some members of one brick replaced. */
const replacing = (brickId, change) => catalogueOf(bricks.map((brick) => (brick.id === brickId ? { ...brick, ...change(brick) } : brick)))
const calling = (call) => replacing('contract-write', ({ settle }) => ({ settle: { ...settle, call } }))

describe('a brick after the agreement', () => {
  test('gets the trigger’s input, the agreed time, and the keys of an agreed value in one order', async () => {
    const execute = vi.fn(() => ({}))
    await tail(['gate'], { b: 1, a: 2 }, { catalogue: replacing('deviation', () => ({ execute })), notAfterMs: NOW - 5_000 })
    const [{ inputs, trigger, nowMs, offChain }] = execute.mock.lastCall
    expect({ trigger, nowMs, offChain }).toEqual({ trigger: { scheduledAtMs: NOW }, nowMs: NOW, offChain: true })
    expect(keysOf(inputs.value)).toEqual(['a', 'b'])
  })

  test('encodes a call with the run’s ids, its input types and the agreed time, even if a feed gets an earlier time', async () => {
    const call = vi.fn(() => ({ data: '0x01', deliveryGas: 5 }))
    const input = inputOf(['feed', 'call'], '7', { catalogue: calling(call), notAfterMs: NOW - 5_000 })
    await evaluateTail(input)
    expect((await evaluateTail(input)).reports[1].payload).toBe(encodeFeedWrite(700_000_000n, BigInt(NOW - 5_000)))
    const context = { ...ids, bundle: input.bundle.digest, nowMs: NOW, inputs: { value: '7' }, inputTypes: { value: { kind: 'decimal' } } }
    expect(call.mock.calls).toMatchObject([[context], [context]])
  })

  test('reads the input that a dry run overrides, and reports its step', async () => {
    const overrides = { outputs: new Map(), inputs: new Map([['whole', { value: '9' }]]) }
    const staging = { stage: (program) => withOverrides(program, overrides), known: knownInputs(overrides), onStep: vi.fn() }
    expect((await tail(['whole'], '7', { staging })).reports[0].payload).toBe(encodeFeedWrite(9n, BigInt(NOW)))
    expect(staging.onStep).toHaveBeenCalledWith('whole', expect.objectContaining({ state: 'ok' }))
  })

  test.each([
    ['write', 'limited'],
    ['message', 'announce'],
  ])('is told of the %s that its value reached, with the report’s time', async (_, output) => {
    const tracking = replacing('jump-limit', ({ state }) => ({ state: { ...state, afterWrite: (_, timeMs) => timeMs } }))
    expect((await tail(['limit', output], '7', { catalogue: tracking, notAfterMs: NOW - 5_000 })).state.limit).toBe(NOW - 5_000)
  })
})

describe('a report', () => {
  test('binds the deployment, bundle, set, run, slot, receiver, payload and times', async () => {
    const input = inputOf(['feed', 'whole'], '7')
    const { reports } = await evaluateTail(input)
    const payload = encodeFeedWrite(7n, BigInt(NOW))
    const report = {
      ...ids,
      bundle: input.bundle.digest,
      setVersion: 3n,
      slot: 257,
      receiver: target.receiver,
      payloadHash: keccak256(payload),
      deliveryGas: 120_000,
      setHash: id('06'),
      observedAt: BigInt(NOW),
      validUntil: BigInt(NOW + 600_000),
    }
    expect(reports.map(({ slot }) => slot)).toEqual([0, 256, 257])
    expect(reports[2]).toMatchObject({ node: 'whole', targetIndex: 1, payload, report, digest: digestOfReport(report, target) })
  })

  test.each([
    [NOW - 5_000, NOW - 5_000],
    [NOW + 5_000, NOW],
  ])('that may not be later than %i has the time %i, and is valid from the agreement', async (notAfterMs, timeMs) => {
    const [{ payload, report }] = (await tail(['whole'], '7', { notAfterMs })).reports
    expect([payload, report.observedAt, report.validUntil]).toEqual([
      encodeFeedWrite(7n, BigInt(timeMs)),
      BigInt(timeMs),
      BigInt(NOW + 600_000),
    ])
  })

  test('of a retry has the old payload and gas, in the new run', async () => {
    const input = inputOf(['feed'], '7')
    const [{ chain, anchor, payload, report }] = (await evaluateTail(input)).reports
    const committee = {
      signedAct: { act: sampleAct(), signature: `0x${'00'.repeat(64)}` },
      epoch: 1,
      randomness: '0x',
      epochBlock: '',
      draw: null,
    }
    const trigger = { chain, anchor, payload, report: withDecimalStrings({ ...report, deliveryGas: 77 }), signatures: [], committee }
    const retry = { ...input, bundle: bundleOfRun(input.bundle, { triggerKey: 'retry/' }), run: id('05'), trigger }
    const retried = await evaluateTail({ ...retry, targets: { feed: [{ ...target, setVersion: 4, deliveryMultiplier: 2 }] } })
    const renewed = { ...report, run: id('05'), setVersion: 4n, deliveryGas: 77 }
    expect(retried).toMatchObject({ kind: 'settle', reports: [{ payload, report: renewed }] })

    const malformed = [{ extra: 1 }, { signatures: ['0x01'] }, { signatures: Array(32).fill(`0x${'01'.repeat(65)}`) }]
    for (const change of [...malformed, { anchor: id('aa') }, { report: { ...trigger.report, slot: -1 } }])
      await expect(evaluateTail({ ...retry, trigger: { ...trigger, ...change } })).rejects.toMatchObject({ name: 'ZodError' })
  })
})

describe('an outcome', () => {
  test.each([
    [[], '7', { kind: 'skip', reason: 'The workflow writes nothing.' }],
    [['feed'], '7', { kind: 'settle', reason: 'Every run writes.' }],
    [['send'], '7', { kind: 'settle', reason: 'Every run sends.' }],
    [['inverse'], '0', { kind: 'fail', code: 'division_by_zero' }],
    [['whole'], '0.4', { kind: 'fail', code: 'value_lost', reports: [], traces: { whole: { state: 'fault' } } }],
    [['feed', 'whole'], '0.4', { kind: 'settle', code: 'value_lost', reports: [{ node: 'feed' }] }],
    [['send', 'low', 'stop'], '0', { kind: 'skip', traces: { send: { state: 'skipped' }, low: { state: 'ok' } } }],
  ])('of the bricks %j for the value %s is %j', async (names, value, outcome) => {
    expect(await tail(names, value)).toMatchObject(outcome)
  })

  test('is a skip if a workflow’s write is not reached, even though it sends a message', async () => {
    expect(await tail(['low', 'feed', 'send'], '7', {}, ['low.true feed.run'])).toMatchObject({ kind: 'skip', reports: [] })
  })

  test('is a skip, and signs no inputs of effects, if its only message is not reached', async () => {
    const { stateHash, outcomeDigest } = await tail(['low', 'send'], '7', {}, ['low.true send.run'])
    expect(outcomeDigest).toBe(outcomeDigestOf({ ...ids, kind: 'skip', stateVersion: 0, stateHash }))
  })

  test('has a state only if a brick keeps one', async () => {
    expect(await tail(['feed'], '7')).toMatchObject({ stateVersion: 0, state: expect.not.objectContaining({ kept: 1 }) })
    const { state, ...outcome } = await tail(['gate'], '7')
    expect(state).toMatchObject({ kept: 1, gate: { amount: '7' } })
    expect(outcome).toMatchObject({ stateVersion: 4, stateHash: hashState(4, state) })
  })

  test('says that a call reports a failure to its receiver, whichever other calls it has', async () => {
    const failure = new Fault('request_rejected', 'Unknown source.', { remedy: 'Fix the request.' })
    const failing = calling(() => ({ data: '0x01', deliveryGas: 5, failure }))
    const outcome = await tail(['call', 'feed'], '7', { catalogue: failing })
    expect(outcome).toMatchObject({
      kind: 'settle',
      reportsFailure: true,
      code: failure.code,
      reports: [{ node: 'call' }, { node: 'feed' }],
    })
    expect(await tail(['call', 'feed'], '7')).not.toHaveProperty('reportsFailure')
  })

  test.each([
    [['feed'], {}, false],
    [['gate'], { termsNonce: 0 }, false],
    [['send'], {}, true],
  ])('of %j with %j signs its kind, state and terms, and the inputs of effects: %s', async (names, terms, hasEffects) => {
    const input = inputOf(names, '7', terms)
    const { kind, stateVersion, stateHash, termsNonce, outcomeDigest } = await evaluateTail(input)
    const effects = hasEffects ? { effects: effectsHash(input.bundle.digest, id('06')) } : {}
    expect([termsNonce, outcomeDigest]).toEqual([
      terms.termsNonce,
      outcomeDigestOf({ ...ids, kind, stateVersion, stateHash, ...terms, ...effects }),
    ])
  })

  test('has a digest that never changes', () => {
    const effects = effectsHash(id('02'), id('06'))
    expect(outcomeDigestOf({ ...ids, kind: 'settle', stateVersion: 4, stateHash: id('07'), effects, termsNonce: 1 })).toMatchInlineSnapshot(
      `"0xf76c7884c458863f4d8009242cd92eb2adb50c86abf06a963f8c0ef5e8430d8b"`,
    )
  })
})

describe('an outcome that today’s bricks compute differently', () => {
  const inGroup = (byte) => ({ ...target, receiver: `0x${byte.repeat(20)}`, feed: true, group: `0x${'dd'.repeat(20)}` })
  const digestsOf = ({ outcomeDigest, reports }) => [{ slot: -1, digest: outcomeDigest }, ...reports]

  async function recover({ names = ['feed', 'call'], today = '8', more = {}, isSent = true }) {
    const signed = await evaluateTail(inputOf(names, '7', more))
    const input = inputOf(names, today, more)
    const computed = await evaluateTail(input)
    const sent = isSent ? signed.reports.map(({ node: _node, targetIndex: _index, feeds: _feeds, digest: _digest, ...row }) => row) : []
    const recovered = recoverSignedOutcome(input, computed, { attestations: digestsOf(signed), sent, isSettled: isSent, hasAllSlots: true })
    return { signed, computed, outcome: withSignedOutcome(computed, recovered) }
  }

  test('keeps the reports and the state that were stored', async () => {
    const signed = await evaluateTail(inputOf(['limit', 'limited'], '7'))
    const stored = storedOutcomeSchema.parse(JSON.parse(JSON.stringify(toStoredOutcome(signed))))
    const { reports, state, outcomeDigest } = signed
    expect(withSignedOutcome(await evaluateTail(inputOf(['limit', 'limited'], '8')), stored)).toMatchObject({
      reports,
      state,
      outcomeDigest,
    })
    expect(withSignedOutcome(signed, stored)).toBe(signed)
  })

  test.each([
    ['other values', {}],
    ['a fault', { names: ['whole'], today: '0.4' }],
    ['a feed group', { names: ['feed', 'whole'], more: { targets: { feed: [inGroup('b1')], whole: [inGroup('b2')] } } }],
  ])('takes the reports of an earlier release from its settlements: %s', async (_, options) => {
    const { signed, outcome } = await recover(options)
    expect([outcome.kind, outcome.code, outcome.reports]).toEqual(['settle', undefined, signed.reports])
  })

  test('marks an unsent report as lost, instead of taking today’s', async () => {
    const { signed, outcome } = await recover({ isSent: false })
    expect(outcome.reports).toMatchObject(
      signed.reports.map(({ slot, node, digest }) => ({ slot, node, digest, payload: '0x', isLost: true })),
    )
  })

  test.each([
    ['has no report that its members did not sign', true, ['feed']],
    ['keeps the reports whose signatures a member may have withheld', false, ['feed', 'call']],
  ])('of a run that has not settled %s', async (_, hasAllSlots, nodes) => {
    const input = inputOf(['feed', 'call'], '7')
    const computed = await evaluateTail(input)
    const attestations = digestsOf(computed).filter(({ node }) => node !== 'call')
    const { reports } = recoverSignedOutcome(input, computed, { attestations, sent: [], isSettled: false, hasAllSlots })
    expect(reports.map(({ node }) => node).sort()).toEqual(nodes.sort())
  })

  test('keeps no state that was not signed', async () => {
    const { signed, outcome } = await recover({ names: ['limit', 'limited'] })
    expect([outcome.state, outcome.outcomeDigest]).toEqual([{}, signed.outcomeDigest])
  })

  test('is the computed one if the signatures match it', async () => {
    const { computed, outcome } = await recover({ today: '7', isSent: false })
    expect(outcome).toBe(computed)
  })
})

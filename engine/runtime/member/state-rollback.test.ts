import { describe, expect, test, vi } from 'vitest'
import counter from '../../../bricks/counter'
import once from '../../../bricks/once'
import performOnce from '../../../bricks/perform-once'
import { workflowOf } from '../../protocol/delivery/workflows.fixture'
import { ACCEPTED, CHAIN, catalogue, NOW_MS, nodeDeps, OPERATORS, simulatedDeps, verdictOf, word } from './fake-deps.fixture'
import { advanceStateLog, logStartingState } from './state-log'
import { RECEIVER } from './task.fixture'

const deployment = { id: word('deployment') }
const PAID = word('paid')
const EXPIRY_MS = NOW_MS + 120_000
const HOUR_MS = 3_600_000
const termsAct = (nonce) => ({ act: { nonce, terms: { chains: {} } } })

/** The state log relies on `checkState` for signatures, so these states have none. */
const stateOf = (version, run, nonce = 1) => ({ version, values: { by: run }, proof: { run: word(run), signedAct: termsAct(nonce) } })
const START = stateOf(4, 'earlier')
const STATES = {
  'the same state': START,
  'the state that it left': stateOf(5, 'paid'),
  'another run’s next state': stateOf(5, 'other'),
  'a later state': stateOf(6, 'other'),
}

/** Returns the requests to a member for a workflow with one stateful brick, whose runs make the first of its two writes. */
function openLog({ deps = simulatedDeps(), brick = counter, isFeed = false, isAnswer = false, isQueued = false, beside = 'call' } = {}) {
  const {
    content,
    terms: { targets },
  } = workflowOf(`${isQueued ? 'webhook' : 'interval'} ${brick.id} ${isFeed ? 'feed' : 'call'}, ${beside}`)
  const [{ node }] = content.settlements
  for (const point of content.settlements) if (isAnswer || point.node !== node) point.answer = {}
  const place = { chain: CHAIN, anchor: RECEIVER, slot: 0, receiver: RECEIVER, node, targetIndex: 0 }
  const report = { ...place, report: { observedAt: BigInt(NOW_MS), validUntil: BigInt(EXPIRY_MS) } }
  function advance(run, state, { nonce = 1, ...terms }, outcome = undefined) {
    const task = {
      run: { id: word(run) },
      deployment,
      signedAct: termsAct(nonce),
      state,
      prepared: { targets: { [node]: [{ feed: isFeed }] }, pendingWrites: [] },
    }
    return verdictOf(advanceStateLog(task, { bundle: { content }, catalogue, terms: { targets, ...terms } }, deps, outcome))
  }
  return {
    deps,
    report,
    observe: (run, state, terms = {}) => advance(run, state, terms),
    sign: (run, state, terms = {}, change = {}) =>
      advance(run, state, terms, { outcomeDigest: word(run), state: { by: run }, reports: [report], ...change }),
    newest: (holder = '0x') => deps.journal.latestStateEntry(deployment.id, holder),
    show(status) {
      deps.chain.call = async () => (status.includes('delivered') ? '0x01' : '0x00')
      deps.chain.final = async () => ({ timeMs: status.includes('expired') ? EXPIRY_MS + 1 : EXPIRY_MS })
    },
  }
}

const RESERVED = `state_reserved: The call of run ${PAID} can still be delivered until ${new Date(EXPIRY_MS).toISOString()}, and this run could repeat it.`
const IGNORED = `The state ignores run ${PAID}, whose report was delivered on ${CHAIN}.`
const VERDICTS = { waits: RESERVED, 'is refused': IGNORED, starts: ACCEPTED }
const older = (version) => `The state is older than one that this worker has already used, version ${version}.`

const WORKFLOWS = {
  'a call': {},
  'a feed write': { isFeed: true },
  'a feed write behind Only once': { isFeed: true, brick: once },
  'a call beside a feed': { beside: 'feed' },
  'an answer': { isAnswer: true },
  'a queued call': { isQueued: true },
  'a queued call behind Perform once': { isQueued: true, brick: performOnce },
}

test.each([
  ['a call', 'pending', 'the same state', 'waits'],
  ['a call', 'delivered', 'the same state', 'is refused'],
  ['a call', 'expired', 'the same state', 'starts'],
  ['a call', 'delivered and expired', 'the same state', 'is refused'],
  ['a call', 'pending', 'the state that it left', 'waits'],
  ['a call', 'delivered', 'the state that it left', 'starts'],
  ['a call', 'expired', 'the state that it left', 'starts'],
  ['a call', 'pending', 'another run’s next state', 'waits'],
  ['a call', 'delivered', 'another run’s next state', 'is refused'],
  ['a call', 'expired', 'another run’s next state', 'starts'],
  ['a call', 'delivered', 'a later state', 'starts'],
  ['a feed write', 'pending', 'the same state', 'starts'],
  ['a feed write', 'delivered', 'the same state', 'is refused'],
  ['a feed write', 'delivered', 'another run’s next state', 'starts'],
  ['a feed write behind Only once', 'pending', 'the state that it left', 'waits'],
  ['a feed write behind Only once', 'pending', 'the same state', 'waits'],
  ['a call beside a feed', 'pending', 'the same state', 'waits'],
  ['a call beside a feed', 'pending', 'the state that it left', 'starts'],
  ['an answer', 'pending', 'the same state', 'waits'],
  ['an answer', 'pending', 'the state that it left', 'starts'],
  ['an answer', 'pending', 'another run’s next state', 'waits'],
  ['a queued call', 'pending', 'the same state', 'waits'],
  ['a queued call', 'pending', 'the state that it left', 'starts'],
  ['a queued call', 'pending', 'another run’s next state', 'waits'],
  ['a queued call behind Perform once', 'pending', 'the state that it left', 'waits'],
])('after %s that is %s, a run from %s %s', async (workflow, status, state, verdict) => {
  const log = openLog(WORKFLOWS[workflow])
  expect(await log.sign('paid', START)).toBe(ACCEPTED)
  log.show(status)
  expect(await log.observe('next', STATES[state])).toBe(VERDICTS[verdict])
})

const LEFT_BY_PAID = { ...START, proof: { ...START.proof, run: PAID } }

test.each([
  ['the same run waits if it is given another state', START, 'paid', STATES['another run’s next state']],
  ['a run from the same state waits even if that state’s proof names the call’s run', LEFT_BY_PAID, 'next', LEFT_BY_PAID],
])('while a call is pending, %s', async (_, first, run, state) => {
  const log = openLog({ isQueued: true })
  await log.sign('paid', first)
  expect(await log.observe(run, state)).toBe(RESERVED)
})

describe('the order of states', () => {
  test.each([
    ['the same state', stateOf(4, 'earlier', 2), ACCEPTED],
    ['a higher version', stateOf(5, 'other', 2), ACCEPTED],
    ['a lower version', stateOf(3, 'other', 2), older(4)],
    ['the empty state, whatever proof it has', { ...stateOf(0, 'other', 3), values: {} }, older(4)],
    ['another state of the same version', stateOf(4, 'other', 2), 'This worker has already used another state of version 4.'],
    ['a lower version of newer terms', stateOf(1, 'other', 3), ACCEPTED],
    ['a higher version of older terms', stateOf(9, 'other', 1), older(4)],
  ])('decides on %s', async (_, state, verdict) => {
    const log = openLog()
    await log.observe('before', stateOf(3, 'before', 2), { nonce: 3 })
    await log.observe('first', stateOf(4, 'earlier', 2), { nonce: 3 })
    expect(await log.observe('next', state, { nonce: 3 })).toBe(verdict)
  })

  test('does not apply to a workflow without state', async () => {
    const log = openLog({ brick: { id: 'constant', version: 1 } })
    await log.sign('paid', START)
    expect(await log.newest()).toBeNull()
  })

  test('is checked again if another member appends to the log first', async () => {
    const log = openLog()
    const { appendStateEntry } = log.deps.journal
    vi.spyOn(log.deps.journal, 'appendStateEntry').mockImplementationOnce(async (...args) => {
      await log.observe('first', stateOf(5, 'other'))
      return appendStateEntry(...args)
    })
    expect(await log.observe('next', START)).toBe(older(5))
  })
})

describe('the log', () => {
  test('records a run’s reports once, also if the run was observed first', async () => {
    const log = openLog()
    await log.observe('earlier', START)
    await log.observe('paid', START)
    expect(await log.newest()).toMatchObject({ seq: 1, run: null, deliveries: [] })
    await log.sign('paid', START)
    const restarted = openLog({ deps: { ...log.deps } })
    expect([await restarted.observe('paid', START), await restarted.sign('paid', START)]).toEqual([ACCEPTED, ACCEPTED])
    const delivery = {
      chain: CHAIN,
      anchor: RECEIVER,
      slot: 0,
      receiver: RECEIVER,
      isFeed: false,
      observedAtMs: NOW_MS,
      validUntilMs: EXPIRY_MS,
    }
    expect(await log.newest()).toEqual({
      seq: 2,
      termsNonce: 1,
      version: 4,
      stateHash: expect.any(String),
      run: PAID,
      deliveries: [delivery],
    })
  })

  test('keeps a run’s earlier reports when that run signs others', async () => {
    const log = openLog()
    await log.sign('paid', START)
    await log.sign('paid', START, {}, { reports: [{ ...log.report, slot: 1 }] })
    expect((await log.newest()).deliveries.map(({ slot }) => slot)).toEqual([0, 1])
  })

  test('forgets an expired call once another run has started from its state', async () => {
    const log = openLog()
    await log.sign('paid', START)
    log.show('expired')
    await log.observe('next', START)
    expect(await log.newest()).toMatchObject({ seq: 2, run: null, deliveries: [] })
  })

  test('checks every report of a run, and not only its first', async () => {
    const log = openLog()
    await log.sign(
      'paid',
      START,
      {},
      {
        reports: [
          { ...log.report, chain: 'eip155:1' },
          { ...log.report, slot: 1 },
        ],
      },
    )
    log.show('delivered')
    expect(await log.observe('next', START)).toBe(IGNORED)
  })

  test('records no report of a run that leaves the state unchanged', async () => {
    const log = openLog()
    await log.sign('paid', START, {}, { state: START.values })
    expect(await log.sign('next', START)).toBe(ACCEPTED)
  })

  test('of a node is its own', async () => {
    const log = openLog({ deps: nodeDeps() })
    await log.sign('paid', START)
    expect([await log.newest(), await log.newest(OPERATORS[0])]).toMatchObject([null, { run: PAID }])
  })

  test('checks a state that is sent outside a run, which never clears a run’s reports', async () => {
    const log = openLog()
    const send = (state) => verdictOf(logStartingState({ deployment, signedAct: termsAct(1), state }, {}, log.deps))
    await log.sign('paid', START)
    expect(await send(stateOf(3, 'other'))).toBe(older(4))
    expect(await send(stateOf(5, 'paid'))).toBe(RESERVED)
    log.show('expired')
    expect(await send(START)).toBe(ACCEPTED)
    expect(await log.newest()).toMatchObject({ seq: 1, run: PAID })
  })
})

describe('terms with stateFrom', () => {
  const reset = { nonce: 2, stateFrom: 3 }
  const RESTORED = stateOf(3, 'restored')

  test('allow only the version that the owner signed', async () => {
    expect(await openLog().observe('next', START, reset)).toBe('The owner signed to continue from state version 3, not 4.')
  })

  test('let the state go back past a delivered call, but only once', async () => {
    const log = openLog()
    await log.sign('earlier', stateOf(2, 'first'))
    log.show('delivered')
    expect(await log.sign('paid', RESTORED, reset)).toBe(ACCEPTED)
    expect(await log.observe('next', RESTORED, reset)).toBe(IGNORED)
    expect(await log.observe('next', stateOf(4, 'paid', 2), reset)).toBe(ACCEPTED)
    expect(await log.observe('last', RESTORED, reset)).toBe(older(4))
  })

  test('supersede the earlier state only once a run has signed a report', async () => {
    const log = openLog()
    await log.observe('first', START)
    expect(await log.observe('failed', RESTORED, reset)).toBe(ACCEPTED)
    expect(await log.observe('second', START, { nonce: 3 })).toBe(ACCEPTED)
    expect(await log.sign('paid', RESTORED, reset)).toBe(ACCEPTED)
    expect(await log.observe('third', START, { nonce: 3 })).toBe(older(3))
  })
})

describe('a call on a chain that the member cannot follow', () => {
  const LEFT = STATES['the state that it left']

  test.each([
    ['delays the next state for 3 hours after its expiry', 3 * HOUR_MS, LEFT, RESERVED],
    ['does not delay it longer', 3 * HOUR_MS + 1, LEFT, ACCEPTED],
    ['reserves its own state for ever', 100 * HOUR_MS, START, RESERVED],
  ])('%s', async (_, lateMs, state, verdict) => {
    const log = openLog({ deps: simulatedDeps(EXPIRY_MS + lateMs) })
    await log.sign('paid', START)
    log.show('pending')
    expect(await log.observe('next', state)).toBe(verdict)
  })

  test.each([
    ['stops a node from ignoring it', { deps: nodeDeps() }, START, `This node cannot check run ${PAID} on ${CHAIN}.`],
    ['lets a node continue after it', { deps: nodeDeps() }, LEFT, ACCEPTED],
    ['does not stop a node if it only writes a feed', { deps: nodeDeps(), isFeed: true }, START, ACCEPTED],
    ['does not stop simulated workers', {}, START, ACCEPTED],
  ])('without an RPC URL %s', async (_, options, state, verdict) => {
    const log = openLog(options)
    await log.sign('paid', START)
    log.deps.chains.clear()
    expect(await log.observe('next', state)).toBe(verdict)
  })
})

test.each([
  [{ fromMs: 0, toMs: NOW_MS - 1 }, IGNORED],
  [{ fromMs: 0, toMs: NOW_MS }, ACCEPTED],
  [{ fromMs: EXPIRY_MS, toMs: EXPIRY_MS + 5 }, ACCEPTED],
  [{ fromMs: EXPIRY_MS + 1, toMs: EXPIRY_MS + 5 }, IGNORED],
])('a restore excuses an ignored call only if its gap touches the call’s validity: %j', async (gap, verdict) => {
  const log = openLog()
  await log.sign('paid', START)
  log.show('delivered')
  log.deps.vault.gaps = [gap]
  expect(await log.observe('next', START)).toBe(verdict)
})

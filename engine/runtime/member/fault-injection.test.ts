import { describe, expect, test, vi } from 'vitest'
import example from '../../../bricks/http-fetch/example.json' with { type: 'json' }
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { observationHash } from '../../protocol/observe/witness'
import { sealWorkerFaults } from '../simulator/worker-faults-mac'
import { createMembers } from './create-members'
import { CHAIN, keyAt, NOW_MS, nodeDeps, STRANGER, simulatedDeps, verdictOf, word } from './fake-deps.fixture'
import { injectedFaultOf } from './fault-injection'
import { bundleOf, CONSTANT, CRON, OWNER, proposalOf, scheduledBundleOf, taskOf, withPrepared } from './task.fixture'

const drawn = taskOf('drawn')

describe('the admin’s fault setting', () => {
  const secrets = { authenticate: (text) => [word(text)] }
  const allLie = { parts: { lie: 100 }, seed: 'seed', owner: null, sinceMs: NOW_MS }
  const sealed = (change = {}) => sealWorkerFaults({ ...allLie, ...change }, secrets)
  const [target] = drawn.prepared.targets.write
  const alsoOn = (chain) => withPrepared(drawn, { targets: { write: [target], other: [{ ...target, chain }] } })

  function openWorkers() {
    const deps = simulatedDeps()
    deps.vault.secrets = secrets
    deps.chains.set('eip155:1', { settings: { local: false } })
    return deps
  }
  const kindOf = (faults, deps = openWorkers(), task = drawn) => injectedFaultOf({ ...task, faults }, deps)?.kind

  test.each([
    ['a run that is due when it begins', sealed(), drawn],
    ['a run of the owner that it names', sealed({ owner: OWNER }), drawn],
    ['a run that writes only to local chains', sealed(), alsoOn(CHAIN)],
  ])('applies to %s', (_, faults, task) => {
    expect(kindOf(faults, openWorkers(), task)).toBe('lie')
  })

  test.each([
    ['an earlier run', sealed({ sinceMs: NOW_MS + 1 }), drawn],
    ['another owner’s run', sealed({ owner: STRANGER }), drawn],
    ['a run that also writes to a public chain', sealed(), alsoOn('eip155:1')],
    ['a run that also writes to an unknown chain', sealed(), alsoOn('eip155:5')],
    ['a named operator', sealed(), taskOf('named')],
  ])('does not apply to %s', (_, faults, task) => {
    expect(kindOf(faults, openWorkers(), task)).toBeUndefined()
  })

  test('gives no fault to a worker outside its shares, or to a node', () => {
    expect(injectedFaultOf({ ...drawn, faults: sealed({ parts: {} }) }, openWorkers())).toBeUndefined()
    expect(kindOf(sealed(), { ...nodeDeps(), faults: { lie: 4 } })).toBeUndefined()
  })

  test('is ignored if its text or its code was changed, also after the real one was accepted', () => {
    const deps = openWorkers()
    expect(kindOf(sealed(), deps)).toBe('lie')
    expect(kindOf({ ...sealed(), text: sealed({ parts: { crash: 100 } }).text }, deps)).toBeUndefined()
    expect(kindOf({ ...sealed(), code: word('other') }, deps)).toBeUndefined()
  })

  test('is ignored once a newer setting has been seen', () => {
    const deps = openWorkers()
    const [older, newer] = [sealed({ sinceMs: NOW_MS - 1 }), sealed({ parts: { lag: 100 } })]
    expect([older, older, newer, older, newer].map((faults) => kindOf(faults, deps))).toEqual(['lie', 'lie', 'lag', undefined, 'lag'])
  })

  test('is overridden by the environment variable, which also applies without a setting', () => {
    const deps = { ...openWorkers(), workerFaults: { ...allLie, parts: { lag: 100 } } }
    expect([kindOf(sealed(), deps), kindOf(null, deps)]).toEqual(['lag', 'lag'])
    expect([deps, { ...deps, lagMs: 5 }].map((each) => injectedFaultOf(drawn, each).lagMs)).toEqual([6_000, 5])
  })

  test.each([
    ['collude', 1],
    ['lie', 4],
  ])('gives four workers that %s %i different seeds for their wrong values', (kind, count) => {
    const [faults, deps] = [sealed({ parts: { [kind]: 100 } }), openWorkers()]
    const seeds = drawn.prepared.committee.members.map((worker) => injectedFaultOf({ ...drawn, worker, faults }, deps).seed)
    expect(new Set(seeds).size).toBe(count)
  })
})

describe('a simulated worker', () => {
  const fetching = taskOf('drawn', scheduledBundleOf(example))
  const http = { request: async () => ({ status: 200, headers: {}, body: '{"price":"2000"}', receivedAtMs: NOW_MS }) }
  const workersThat = (kind, deps = simulatedDeps()) => createMembers({ ...deps, http, faults: { [kind]: 4 }, lagMs: 5 })

  test('that has crashed answers no request', async () => {
    const workers = workersThat('crash')
    for (const name of ['observe', 'attest', 'perform'])
      expect(await verdictOf(workers[name](drawn, proposalOf(drawn))), name).toBe('worker_silent: The worker is not responding.')
  })

  test.each([
    ['lie', false],
    ['collude', false],
    ['equivocate', true],
  ])('with the fault %s signs the true value: %s', async (kind, isTrue) => {
    const { body, signature, hash } = await workersThat(kind).observe(fetching)
    const honest = await workersThat('none').observe(fetching)
    expect(hash === honest.hash).toBe(isTrue)
    expect([hash, signature]).toEqual([observationHash(body), keyAt(body.worker).sign(hash)])
  })

  test.each([
    ['lag', true],
    ['lie', false],
  ])('with the fault %s waits before it answers: %s', async (kind, waits) => {
    const deps = simulatedDeps()
    const { sleep } = deps.clock
    const spy = vi.spyOn(deps.clock, 'sleep').mockImplementation(async (ms, options) => (ms === 5 ? undefined : sleep(ms, options)))
    await workersThat(kind, deps).observe(drawn)
    expect(spy.mock.calls.some(([ms]) => ms === 5)).toBe(waits)
  })

  test('that equivocates contradicts the outcome of a run without a report', async () => {
    const send = { id: 'send', brick: 'http-send', version: 3, config: { method: 'PUT', url: 'https://127.0.0.1:8001/values' } }
    const sending = taskOf('drawn', bundleOf(CRON, CONSTANT, send, 'body'))
    const [outcome, other] = await workersThat('equivocate').attest(sending, proposalOf(sending))
    expect([outcome.slot, other.slot]).toEqual([OUTCOME_SLOT, OUTCOME_SLOT])
    expect(other.digest).not.toBe(outcome.digest)
  })

  test('that equivocates adds a signature that contradicts its first report', async () => {
    const honest = await workersThat('lie').attest(drawn, proposalOf(drawn))
    const [outcome, report, other] = await workersThat('equivocate').attest(drawn, proposalOf(drawn))
    expect([outcome, report]).toEqual(honest)
    expect([outcome.slot, report.slot, other.slot]).toEqual([OUTCOME_SLOT, 0, 0])
    expect(other.digest).not.toBe(report.digest)
    expect(other.of).toMatchObject({ of: 'report', signature: keyAt(drawn.worker.address).sign(other.digest) })
  })
})

import { describe, expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import httpSend from '../../../bricks/http-send'
import { canonicalJson, Fault, RecipientsFault } from '../../../bricks/kit'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { hashOf } from '../../protocol/observe/witness'
import { epochMs } from '../../protocol/schedule/due'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { catalogueOf } from '../../workflow/compile/resolve'
import { evaluateProposal } from './evaluate-proposal'
import { ACCEPTED, keyAt, NOW_MS, OPERATORS, STRANGER, simulatedDeps, verdictOf } from './fake-deps.fixture'
import { performAsMember } from './perform'
import { bundleOf, CONSTANT, CRON, FEED, membersOf, OWNER, proposalOf, taskOf } from './task.fixture'

// The member’s HTTP client is a fake, so nothing is sent to these hosts.
const [HOST, OTHER_HOST, UNSIGNED_HOST] = ['127.0.0.1:8001', '127.0.0.1:8002', '127.0.0.1:8003']
const send = { id: 'send', brick: 'http-send', version: httpSend.version, config: { method: 'PUT', url: `https://${HOST}/values` } }
const { content } = bundleOf(CRON, CONSTANT, send, 'body')
/** The bundle also has a host and a secret that are for other bricks. */
const permissions = { ...content.permissions, hosts: [HOST, OTHER_HOST], secrets: ['OTHER', 'OWN'] }
const secrets = ['OWN', 'OTHER', 'UNSIGNED'].map((name) => ({ name, owner: STRANGER, hosts: [HOST] }))
const task = { ...taskOf('named', readBundle(canonicalJson({ ...content, permissions }))), secrets }
const [one, two, three] = OPERATORS

async function effectOf(signers = [one, two, three], { timeMs = NOW_MS, of = task, deps = simulatedDeps() } = {}) {
  const agreement = proposalOf(of, [timeMs, timeMs, timeMs])
  const { outcome } = await evaluateProposal(of, agreement, deps, {})
  const attestations = signers.map((worker) => ({ worker, slot: OUTCOME_SLOT, signature: keyAt(worker).sign(outcome.outcomeDigest) }))
  return { step: 'send', agreement, attestations }
}

/** Returns dependencies in which HTTP send has these changes. */
function depsWith(change = {}, nowMs = NOW_MS) {
  const deps = simulatedDeps(nowMs)
  const catalogue = catalogueOf(bricks.map((brick) => (brick.id === httpSend.id ? { ...brick, ...change } : brick)))
  const request = vi.fn(async () => ({ status: 200, headers: {}, body: '', receivedAtMs: nowMs }))
  deps.vault.secrets = { open: ({ name, owner }) => `${name} of ${owner}` }
  return { ...deps, http: { request }, mail: { send: async () => ({ accepted: [], rejected: [] }) }, bricksOf: async () => catalogue }
}

const performing = (perform) => ({ effect: { ...httpSend.effect, perform } })

test('a member performs an effect that a quorum attested', async () => {
  const deps = depsWith()
  expect(await performAsMember(task, await effectOf(), deps)).toEqual({ ok: true, line: expect.any(String) })
  expect(deps.http.request.mock.calls).toMatchObject([[{ method: 'PUT', url: send.config.url, body: expect.stringContaining('5') }]])
})

test('the effect gets the inputs and the time that the member computed, and a key for the run and the step', async () => {
  const perform = vi.fn(async () => ({ line: 'Stored.', document: { id: 'a' } }))
  const effect = await effectOf()
  const claimed = { ...effect, agreement: { ...effect.agreement, nowMs: 1 }, recipients: { done: ['a'] } }
  expect(await performAsMember(task, claimed, depsWith(performing(perform), NOW_MS + 5))).toEqual({
    ok: true,
    line: 'Stored.',
    document: { id: 'a' },
  })
  expect(perform.mock.calls[0][0]).toMatchObject({
    config: send.config,
    inputs: { body: '5' },
    deployment: task.deployment.id,
    run: task.run.id,
    nowMs: NOW_MS,
    idempotencyKey: hashOf('phat.effect/1', { run: task.run.id, step: 'send' }),
    recipients: { done: ['a'] },
  })
})

const only = (count) => `Only ${count} of 3 members signed this outcome.`

test.each([
  ['two members attested', () => effectOf([one, two]), only(2)],
  ['one member attested twice', () => effectOf([one, two, two]), only(2)],
  ['a stranger attested', () => effectOf([one, two, STRANGER]), only(2)],
  [
    'has the attestations of another set',
    ({ attestations }) => effectOf([], { timeMs: NOW_MS + 1 }).then((other) => ({ ...other, attestations })),
    only(0),
  ],
  [
    'has signatures of a report’s slot',
    (valid) => ({ ...valid, attestations: valid.attestations.map((signed) => ({ ...signed, slot: 0 })) }),
    only(0),
  ],
  ['names an unknown step', (valid) => ({ ...valid, step: 'other' }), 'The outcome has no effect at other.'],
  ['names a step that is no effect', (valid) => ({ ...valid, step: 'value' }), 'The outcome has no effect at value.'],
])('a member sends nothing for an effect that %s', async (_, change, refusal) => {
  const deps = depsWith()
  expect(await verdictOf(performAsMember(task, await change(await effectOf()), deps))).toBe(refusal)
  expect(deps.http.request).not.toHaveBeenCalled()
})

test('a member sends nothing for an effect whose input failed', async () => {
  const deps = depsWith()
  const execute = () => {
    throw new Fault('bad_value', 'There is no value.', { remedy: 'Enter one.' })
  }
  const catalogue = catalogueOf(bricks.map((brick) => (brick.id === 'constant' ? { ...brick, execute } : brick)))
  deps.bricksOf = async () => catalogue
  expect(await verdictOf(performAsMember(task, await effectOf(OPERATORS, { deps }), deps))).toBe('The outcome has no effect at send.')
})

test('a member sends nothing for a run that has failed in another brick', async () => {
  const tooLarge = { ...CONSTANT, config: { value: '1'.padEnd(76, '0') } }
  const failing = taskOf('named', bundleOf(CRON, tooLarge, send, 'body', [FEED]))
  const effect = await effectOf(OPERATORS, { of: failing })
  expect(await verdictOf(performAsMember(failing, effect, depsWith()))).toBe('The outcome has no effect at send.')
})

test('a member sends nothing for an effect that a successful run has skipped', async () => {
  const catalogue = catalogueOf(bricks.map((brick) => (brick.id === 'constant' ? { ...brick, execute: () => ({}) } : brick)))
  const deps = { ...depsWith(), bricksOf: async () => catalogue }
  expect(await verdictOf(performAsMember(task, await effectOf(OPERATORS, { deps }), deps))).toBe('The outcome has no effect at send.')
})

test('a member performs an effect although the chain’s gas multiplier has changed since the run', async () => {
  const writing = taskOf('v1', bundleOf(CRON, CONSTANT, send, 'body', [FEED]))
  const deps = depsWith()
  deps.chain.settings = { ...deps.chain.settings, gas: { deliveryMultiplier: 2 } }
  expect(await performAsMember(writing, await effectOf(membersOf(writing), { of: writing }), deps)).toMatchObject({ ok: true })
})

test('a member performs an effect for a day after its observations, even if they were late', async () => {
  const performAt = async (nowMs, observedMs) =>
    verdictOf(performAsMember(task, await effectOf(OPERATORS, { timeMs: observedMs }), depsWith({}, nowMs)))
  expect(await performAt(NOW_MS + epochMs, NOW_MS)).toBe(ACCEPTED)
  expect(await performAt(NOW_MS + epochMs + 1, NOW_MS)).toBe('The effect was due too long ago.')
  expect(await performAt(NOW_MS + 8 * epochMs, NOW_MS + 7 * epochMs)).toBe(ACCEPTED)
})

test('a failed attempt is a result, with the time to wait before the next', async () => {
  const fault = new Fault('http_status', 'The receiver is busy.', { remedy: 'Wait.', retry: true, retryAfterMs: 5_000 })
  const result = await performAsMember(task, await effectOf(), depsWith(performing(() => Promise.reject(fault))))
  expect(result).toEqual({ ok: false, fault: fault.toJSON(), retryAfterMs: 5_000, recipients: null })
})

test('a failed message names the recipients that it has reached, so that a retry leaves them out', async () => {
  const recipients = { accepted: ['first'], refused: [] }
  const fault = new RecipientsFault('mail_refused', 'A mailbox is full.', { remedy: 'Wait.', retry: true }, recipients)
  const result = await performAsMember(task, await effectOf(), depsWith(performing(() => Promise.reject(fault))))
  expect(result).toMatchObject({ ok: false, retryAfterMs: 0, recipients })
})

describe('an effect’s host', () => {
  const declared = {
    permissions: () => ({ hosts: [HOST, UNSIGNED_HOST], secrets: ['OWN', 'UNSIGNED'] }),
    limits: () => ({ requests: 1, bytes: 100 }),
  }
  const get = (host, secret = 'OWN') => ({ method: 'GET', url: `https://${host}/`, headers: { key: `{secret:${secret}}` }, maxBytes: 100 })

  async function perform(use) {
    const deps = depsWith({ ...declared, ...performing(({ host }) => use(host).then(() => 'Sent.')) })
    const { fault } = await performAsMember(task, await effectOf(), deps)
    return { code: fault?.code, sent: deps.http.request.mock.calls.map(([{ headers }]) => headers.key) }
  }

  test('opens the brick’s secret as the deployment’s owner, whoever the task says it belongs to', async () => {
    expect(await perform(({ http }) => http.request(get(HOST)))).toEqual({ code: undefined, sent: [`OWN of ${OWNER}`] })
  })

  test.each([
    ['another brick’s host', ({ http }) => http.request(get(OTHER_HOST)), 'host_not_permitted'],
    ['a host that the owner did not sign', ({ http }) => http.request(get(UNSIGNED_HOST)), 'host_not_permitted'],
    ['another brick’s mail server', ({ mail }) => mail.send({ server: OTHER_HOST }), 'host_not_permitted'],
    ['another brick’s secret', ({ http }) => http.request(get(HOST, 'OTHER')), 'secret_missing'],
    ['a secret that the owner did not sign', ({ http }) => http.request(get(HOST, 'UNSIGNED')), 'secret_missing'],
  ])('refuses %s', async (_, use, code) => {
    expect(await perform(use)).toEqual({ code, sent: [] })
  })

  test('allows only as many requests as the brick declares', async () => {
    const { code, sent } = await perform(({ http }) => http.request(get(HOST)).then(() => http.request(get(HOST))))
    expect([code, sent.length]).toEqual(['requests_exceeded', 1])
  })

  test('fills the brick’s secret into the password of its mail server', async () => {
    const message = { server: HOST, user: 'user', password: '{secret:OWN}' }
    const deps = depsWith({ ...declared, ...performing(({ host }) => host.mail.send(message).then(() => 'Sent.')) })
    const sendMail = vi.spyOn(deps.mail, 'send')
    await performAsMember(task, await effectOf(), deps)
    expect(sendMail).toHaveBeenCalledWith({ ...message, password: `OWN of ${OWNER}` })
  })

  test('has no chain', async () => {
    const verdict = await verdictOf(performAsMember(task, await effectOf(), depsWith({ needs: ['http', 'chain'] })))
    expect(verdict).toBe('not_lent: HTTP send needs “chain”, which effects cannot access.')
  })
})

test('a request is not sent with values that a changed brick computes, although its run was signed', async () => {
  const effect = await effectOf()
  const migrate = ({ settings }) => ({ verdict: 'corrected', change: 'It spells ids differently.', settings })
  const deps = depsWith({ version: httpSend.version + 1, migrate })
  await expect(performAsMember(task, effect, deps)).rejects.toThrow('A brick has changed since this run was signed')
  expect(deps.http.request).not.toHaveBeenCalled()
})

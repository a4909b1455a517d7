import { hexToBytes } from '@noble/hashes/utils.js'
import { expect, it } from 'vitest'
import { verifyOffence } from '../../analysis/offences/verify-offence'
import { outcomeDigestOf } from '../attest/evaluate-tail'
import { reportDigest } from '../attest/report-digest'
import type { ObservationBody } from '../observe/observation'
import { addressOfKey, signDigest } from '../observe/signature'
import { type Hex, hashOf, observationHash } from '../observe/witness'
import { equivocationIn, type Statement } from './equivocation'
import { equivocationFile, offenceHash } from './offence-file'

const keyOf = (name: string) => hexToBytes(hashOf('test-key', name).slice(2))
const [alice, bob] = [keyOf('alice'), keyOf('bob')]
const run = hashOf('test', 'run')

function observed(value: string, key = alice, change: Partial<ObservationBody> = {}): Statement {
  const hash = hashOf('test', 'same')
  const worker = addressOfKey(key)
  const values = { agree: { value } }
  const body = { run, worker, inputHash: hash, stateHash: hash, observedAtMs: 1, values, settled: {}, exchangesHash: hash, ...change }
  return { of: 'observation', body, signature: signDigest(observationHash(body), key) }
}

function reported(payload: string, slot = 0, key = alice): Statement {
  const receiver: Hex = `0x${'22'.repeat(20)}`
  const numbers = { setVersion: '1', observedAt: '1795357920000', validUntil: '1795358520000' }
  const parts = { deployment: run, bundle: run, run, slot, receiver, payloadHash: hashOf('test', payload), deliveryGas: 1, setHash: run }
  const whole = { setVersion: 1n, observedAt: 1_795_357_920_000n, validUntil: 1_795_358_520_000n }
  const digest = reportDigest({ ...parts, ...whole }, { chainId: 31337, anchor: receiver })
  return { of: 'report', chain: 'eip155:31337', anchor: receiver, report: { ...parts, ...numbers }, signature: signDigest(digest, key) }
}

function ended(kind: 'settle' | 'skip'): Statement {
  const outcome = { deployment: run, run, kind, stateVersion: 0, stateHash: run }
  return { of: 'outcome', outcome, signature: signDigest(outcomeDigestOf(outcome), alice) }
}

it('two conflicting statements on one subject prove that their signer equivocated', async () => {
  for (const [first, second, about] of [
    [observed('1'), observed('2'), 'what it saw'],
    [reported('a'), reported('b'), 'the report of slot 0'],
    [ended('settle'), ended('skip'), 'how the run ended'],
  ] as const) {
    const strike = { kind: 'equivocated', level: 4, run, worker: addressOfKey(alice), about }
    expect(equivocationIn(first, second)).toEqual(strike)
    const file = JSON.parse(JSON.stringify(equivocationFile(first, second)))
    expect(await verifyOffence(file, new Map())).toMatchObject({ ok: true, upheld: true, strike })
  }
})

it.each([
  ['two identical statements', observed('1'), observed('1')],
  ['two workers', observed('1'), observed('2', bob)],
  ['two runs', observed('1'), observed('2', alice, { run: hashOf('test', 'next') })],
  ['two slots', reported('a', 0), reported('b', 1)],
  ['a report and an observation', reported('a'), observed('1')],
  ['one that names another worker', observed('1'), observed('2', alice, { worker: addressOfKey(bob) })],
  ['one without a signature', observed('1'), { ...observed('2'), signature: `0x${'00'.repeat(65)}` } as Statement],
])('no equivocation is proven by %s', (_, first, second) => {
  expect(() => equivocationFile(first, second)).toThrow(/do not prove double-signing/)
})

it('a proof that accuses another worker than the signer fails, even with a correct content hash', async () => {
  const file = { ...equivocationFile(reported('a'), reported('b')), worker: addressOfKey(bob) }
  const { ok, checks } = await verifyOffence({ ...file, contentHash: offenceHash(file) }, new Map())
  expect(ok).toBe(false)
  expect(checks.at(-1)?.detail).toContain('signed both, not')
})

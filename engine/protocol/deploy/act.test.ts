import { expect, test } from 'vitest'
import { ownerActSchema, signedActSchema, signedTransferSchema } from './act'
import { signedRecoveryRequestSchema } from './recovery-request'
import { sampleAct } from './sample-act.fixture'
import { signInSchema } from './sign-in'

const hex = (bytes, byte = 'ab') => `0x${byte.repeat(bytes)}`
const letters = (count) => 'a'.repeat(count)
const addresses = (count) => Array.from({ length: count }, (_, at) => hex(20, String(at + 10)))
const operators = (count) => addresses(count).map((address) => ({ name: 'Ada', address }))
const targets = (count) => Array(count).fill({ chain: 'eip155:1', contract: 'feed' })

const { instance, owner, expiryMs, terms } = sampleAct()
const [address, signature] = [hex(20), hex(64)]
const common = { instance, owner, expiryMs, nonce: 0, text: { version: 2, name: 'Feed', address } }
const pause = { ...common, action: 'pause', deployment: hex(32) }
const transfer = { ...pause, action: 'transfer', move: 1, status: 'paused', termsAct: { nonce: 0, hash: hex(32) } }
const secondGeneration = { ...terms, committee: { operators: operators(1) }, chains: { 'eip155:1': { controller: address } } }

/** A valid example of everything that an owner signs, with its schema. */
const SIGNED = {
  deploy: [ownerActSchema, { ...common, action: 'deploy', terms }],
  upgrade: [ownerActSchema, { ...pause, action: 'upgrade', terms: secondGeneration }],
  pause: [ownerActSchema, pause],
  retry: [ownerActSchema, { ...pause, action: 'retry', run: hex(32), slot: 0 }],
  transfer: [ownerActSchema, transfer],
  'signed act': [signedActSchema, { act: pause, signature }],
  'signed transfer': [signedTransferSchema, { act: transfer, signature }],
  'sign-in': [signInSchema, { instance, owner, expiryMs, text: { version: 2, address } }],
  'recovery request': [signedRecoveryRequestSchema, { request: { instance, owner, expiryMs, address }, signature }],
}

/** Whether an example is valid once the field at a dotted path has this value. */
function isValidWith(name, path, value) {
  const [schema, example] = SIGNED[name]
  const withValue = (parent, [key, ...rest]) =>
    Object.assign(Array.isArray(parent) ? [] : {}, parent, { [key]: rest.length > 0 ? withValue(parent[key], rest) : value })
  return schema.safeParse(withValue(example, path.split('.'))).success
}

/** Returns the dotted prefix of every object in a value, at any depth. */
function objectPaths(value, prefix = '') {
  if (typeof value !== 'object') return []
  return [...(Array.isArray(value) ? [] : [prefix]), ...Object.keys(value).flatMap((key) => objectPaths(value[key], `${prefix}${key}.`))]
}

test.each(Object.keys(SIGNED))('“%s” refuses an unknown field at any depth, because its signed text would not show it', (name) => {
  const [schema, example] = SIGNED[name]
  expect(schema.parse(example)).toEqual(example)
  expect(objectPaths(example).filter((prefix) => isValidWith(name, `${prefix}unknown`, 1))).toEqual([])
})

test.each([
  ['deploy', 'nonce', 0, Number.MAX_SAFE_INTEGER],
  ['deploy', 'expiryMs', 0, 8_640_000_000_000_000],
  ['deploy', 'text.version', 2, 3],
  ['deploy', 'terms.committee.n', 1, 31],
  ['deploy', 'terms.committee.minConfidence', 1, 5],
  ['deploy', 'terms.stakePha', 1, 1_000_000_000],
  ['deploy', 'terms.validityMs', 60_000, 86_400_000],
  ['upgrade', 'terms.stateFrom', 0, 2_000_000_000],
  ['upgrade', 'terms.chains.eip155:1.deliveryMultiplier', 2, 1_000_000],
  ['transfer', 'move', 1, 2_000_000_000],
  ['transfer', 'termsAct.nonce', 0, Number.MAX_SAFE_INTEGER],
  ['retry', 'slot', -1, 1_000_000],
  ['sign-in', 'expiryMs', 0, 8_640_000_000_000_000],
  ['sign-in', 'text.version', 2, 5],
])('in “%s”, %s is an integer from %i to %i', (name, path, min, max) => {
  expect([min - 1, min, min + 0.5, max, max + 1].filter((value) => isValidWith(name, path, value))).toEqual([min, max])
})

test.each([
  ['deploy', 'instance', 1, 80, letters],
  ['deploy', 'text.name', 1, 120, letters],
  ['deploy', 'text.address', 40, 60, letters],
  ['deploy', 'founders', 1, 31, addresses],
  ['deploy', 'terms.bundleId', 21, 81, (count) => 'b'.repeat(count)],
  ['deploy', 'terms.targets.n6', 1, 8, targets],
  ['upgrade', 'terms.committee.operators', 1, 31, operators],
  ['upgrade', 'terms.committee.operators.0.name', 1, 40, letters],
  ['upgrade', 'terms.chains.eip155:1.calls', 1, 64, (count) => Array(count).fill('A.b')],
  ['sign-in', 'instance', 1, 80, letters],
])('in “%s”, %s has a length from %i to %i', (name, path, min, max, make) => {
  expect([min - 1, min, max, max + 1].filter((count) => isValidWith(name, path, make(count)))).toEqual([min, max])
})

/** A text with a line before it, and with a line after it. Either would add a line to the signed text. */
const withLines = (text) => [`a\n${text}`, `${text}\na`]

test.each([
  ['deploy', 'owner', [hex(20), hex(32)], [hex(21), hex(20, 'AB'), hex(32, 'AB')]],
  ['deploy', 'text.address', [hex(20, 'Ab')], [hex(32), ...withLines(address)]],
  ['deploy', 'terms.bundleId', [], withLines(terms.bundleId)],
  ['deploy', 'terms.committee.regions', [[], Array(20).fill(letters(40))], [[letters(41)], Array(21).fill('a')]],
  ['deploy', 'terms.targets.n6.0.feed', [true], [false]],
  ['upgrade', 'deployment', [], [hex(20), undefined]],
  ['upgrade', 'founders', [], [addresses(1)]],
  ['upgrade', 'terms.committee.operators.0.name', ['A & B (EU)'], [' A', 'A ', 'A"B', 'Börse', ...withLines('A')]],
  ['upgrade', 'terms.committee.operators.0.address', [], [hex(32), hex(20, '00'), hex(20, 'AB')]],
  ['upgrade', 'terms.chains.eip155:1.controller', [hex(32)], [hex(21), hex(20, 'AB'), undefined]],
  ['upgrade', 'terms.chains.eip155:1.keepsAll', [true], [false]],
  ['upgrade', 'terms.chains.eip155:1.calls', [['Assets.transfer_all']], ['Assets', 'A.b.c', ...withLines('A.b')].map((call) => [call])],
  ['pause', 'action', ['resume', 'close', 'run'], ['deploy', 'upgrade', 'transfer', 'retry', 'delete']],
  ['pause', 'deployment', [], [hex(20), hex(32, 'AB'), undefined]],
  ['transfer', 'status', ['running'], ['closed', undefined]],
  ['transfer', 'termsAct.hash', [], [hex(20), undefined]],
  ['retry', 'run', [], [hex(20), undefined]],
  ['signed act', 'signature', [hex(65), hex(66)], [hex(63), hex(68), hex(64, 'AB'), ...withLines(signature)]],
  ['signed transfer', 'act', [], [pause]],
  ['sign-in', 'instance', [], ['a b', ...withLines('a')]],
  ['recovery request', 'request.instance', [], withLines('a')],
])('in “%s”, %s accepts only well-formed values', (name, path, valid, invalid) => {
  expect([...valid, ...invalid].filter((value) => isValidWith(name, path, value))).toEqual(valid)
})

test.each(['transfer', 'retry'])('a %s needs the details for its signed text', (name) => {
  const { text: _, ...withoutText } = SIGNED[name][1]
  expect(ownerActSchema.safeParse(withoutText).success).toBe(false)
})

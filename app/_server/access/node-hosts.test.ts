import { expect, test } from 'vitest'
import { withoutHostsOf } from './node-hosts'

const chainAt = (url: string) => new Map([['chain', { settings: { rpcUrls: [url] } }]])
const engine = { chains: chainAt('https://evm.example'), substrateChains: chainAt('wss://substrate.example') }

test.each([
  ['an EVM node', { reason: 'evm.example is down' }, { reason: '[hidden] is down' }],
  ['a Substrate node', { reason: 'substrate.example is down' }, { reason: '[hidden] is down' }],
  ['a node in nested lists', { runs: [{ notes: ['evm.example is down'] }] }, { runs: [{ notes: ['[hidden] is down'] }] }],
])('the host of %s is hidden in a copy of the reply', (_, reply, expected) => {
  const before = structuredClone(reply)
  expect(withoutHostsOf(engine, reply)).toEqual(expected)
  expect(reply).toEqual(before)
})

test.each([
  ['another host', { reason: 'source.example is down' }],
  ['a text that is not a message', { url: 'https://evm.example/price' }],
  ['values that are not text', { a: null, b: undefined, c: 1, d: true }],
])('a reply with %s is unchanged', (_, reply) => {
  expect(withoutHostsOf(engine, reply)).toEqual(reply)
})

const VERBATIM = ['graph', 'bundle', 'signed', 'input', 'inputs', 'outputs', 'values', 'request', 'reply']
test.each(VERBATIM)('the field %s is kept verbatim', (key) => {
  const kept = { [key]: { text: 'evm.example is down' } }
  expect(withoutHostsOf(engine, { ...kept, reason: 'evm.example is down' })).toEqual({ ...kept, reason: '[hidden] is down' })
})

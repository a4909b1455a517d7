import { bytesToHex } from '@noble/hashes/utils.js'
import { describe, expect, test } from 'vitest'
import substrateEvent from '../../substrate-event'
import { decodeEvent } from '../../substrate-event/event-values'
import substrateRead from '../../substrate-read'
import { readEntry } from '../../substrate-read/read-entry'
import { withBigIntegersOf } from './big-integers'
import { readCallValues } from './call-payload-values'
import { type EntryRef, type Excerpt, excerptOf } from './excerpt'
import { checkCompatible, encodeArguments } from './fields'
import { checkEntrySettings } from './settings'
import { storageKeyOf } from './storage-key'

/** Returns an entry as settings store it and as runs receive it. Type 2 is the big integer, and 1 is the plain array that it wraps. */
function excerpts(kind: EntryRef['kind'], bits = 256) {
  const variant = (name: string, index: number, fields: object[]) => ({ name, index, fields })
  const fields = Object.entries({ amount: 2, words: 1, inner: 4, choice: 6 }).map(([name, type]) => ({ name, type }))
  const lookup = [
    ['primitive', { tag: 'u64' }],
    ['array', { type: 0, len: bits / 64 }],
    ['composite', [{ type: 1 }], ['primitive_types', `U${bits}`]],
    ['variant', [variant('None', 0, []), variant('Some', 1, [{ type: 2 }])], ['Option']],
    ['composite', [{ name: 'maybe', type: 3 }]],
    ['variant', [variant('entry', 0, fields)]],
    ['variant', [variant('Pair', 0, [{ type: 2 }, { type: 0 }]), variant('Again', 1, [{ type: 6 }])]],
  ].map(([tag, value, path = []], id) => ({ id, path, def: { tag, value } }))
  const item = { name: 'entry', modifier: 0, type: { tag: 'map', value: { hashers: [{ tag: 'Identity' }], key: 2, value: 2 } } }
  const pallets = [{ name: 'Revive', index: 1, events: { type: 5 }, calls: { type: 5 }, storage: { prefix: 'Revive', items: [item] } }]
  const metadata = {
    lookup: {},
    decoded: { lookup, pallets, apis: [{ name: 'Revive', methods: [{ name: 'entry', inputs: [], output: 2 }] }] },
  }
  const ref = { kind, pallet: 'Revive', name: 'entry' }
  return { stored: excerptOf(metadata, ref, { joinsWords: true }), served: excerptOf(metadata, ref) }
}

test('a balance of 100 DOT is one number, while an earlier excerpt keeps its words and warns', async () => {
  const { stored, served } = excerpts('api')
  // This is the reply of asset-hub-westend-runtime 0.57.0 to ReviveApi.balance.
  const reply = '0x000010632d5ec76b050000000000000000000000000000000000000000000000'
  const host = { chain: { request: async ({ method }) => (method === 'state_call' ? reply : { excerpt: served }) } }
  async function read(entry: Excerpt, amounts = {}) {
    const config = substrateRead.config.parse({ entry, amounts })
    const { value } = await readEntry({ config, inputs: {}, host }, entry, { hash: '0x' })
    return [value, checkEntrySettings(config).map(({ code }) => code)]
  }
  expect(await read(stored, { value: { decimals: 18, unit: 'DOT' } })).toEqual(['100', []])
  expect(await read(stored)).toEqual(['100000000000000000000', ['balance_unscaled']])
  expect(await read(served)).toEqual([['7766279631452241920', '5', '0', '0'], ['integer_as_words']])
})

test('a release that does not join the words refuses the entry, as this one does if the size changes', () => {
  const { stored, served } = excerpts('api')
  expect(() => checkCompatible(stored, served)).toThrow('another type')
  expect(() => checkCompatible(stored, withBigIntegersOf(stored, excerpts('api', 512).served))).toThrow('another type')
})

describe.each([128, 256, 512])('a U%s', (bits) => {
  const amount = String(2n ** BigInt(bits) - 2n)
  const values = { amount, words: Array(bits / 64).fill('7'), inner: { maybe: amount }, choice: { type: 'Pair', value: [9, 1] } }
  const call = excerpts('call', bits)
  const bytes = encodeArguments(call.stored, values, {})

  test('gives a call the meaning that signers compute from the runtime', () => {
    expect(readCallValues(call.stored, bytes).meaning).toBe(readCallValues(call.served, bytes).meaning)
  })

  test('is one number anywhere in an event, beside a plain array', () => {
    const { stored, served } = excerpts('event', bits)
    const event = { name: 'entry', data: `0x${bytesToHex(bytes)}`, excerpt: served }
    expect(decodeEvent(substrateEvent.config.parse({ entry: stored }), event)).toEqual(values)
  })

  test('is a storage key', () => {
    const { stored, served } = excerpts('storage', bits)
    expect(storageKeyOf(withBigIntegersOf(stored, served), { key: amount }, {})).toMatch(new RegExp(`fe(ff){${bits / 8 - 1}}$`))
  })
})

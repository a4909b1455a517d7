import fc from 'fast-check'
import { concat, decodeAbiParameters, encodeAbiParameters, type Hex, parseAbiParameters, size, slice, toFunctionSelector } from 'viem'
import { describe, expect, it } from 'vitest'
import { decodeSafePayload } from '../../bricks/kit/safe/payload'
import { createMemoryChain } from '../../engine/contracts/memory-chain.fixture'
import { bricks, dryRun, workflow } from '../../engine/sdk'
import {
  type AbiType,
  type AbiValue,
  anyType,
  anyValueOf,
  compileReceiver,
  digestOf,
  partType,
  rangeOf,
  type Spelling,
  solidityType,
  spell,
  wireType,
} from './abi-values.fixture'

const SEED = Number(process.env.PHAT_TEST_SEED ?? 1)
const RUNS = process.env.PHAT_TEST_FULL === '1' ? 200 : 15
const CONTRACT = `0x${'77'.repeat(20)}`
const API = 'https://api.example/data'
const PORT = 'given'
/** A Safe enforces a fixed argument, and can do so only within this many bytes. */
const MAX_PINNED_BYTES = 1_024

const UINT: AbiType = { kind: 'integer', signed: false, bits: 256 }
const TYPES = [UINT, { kind: 'list', of: UINT, length: undefined }, ...fc.sample(anyType(3), { seed: SEED, numRuns: 22 })]
const chain = await createMemoryChain()
const receiver = await chain.deploy(compileReceiver(TYPES))

const anyCall = fc.nat(TYPES.length - 1).chain((index) => fc.record({ index: fc.constant(index), value: anyValueOf(TYPES[index]) }))

const SPELLINGS: Record<string, Spelling> = {
  'Transaction Builder': { tuples: 'square', separator: ',' },
  'Etherscan and Remix': { tuples: 'square', quotesNumbers: true, quotesHex: true },
  cast: { tuples: 'round', separator: ',' },
  'hex numbers': { tuples: 'round', hexNumbers: true },
  'named fields': { tuples: 'named', quotesHex: true },
}
const JSON_SPELLINGS = ['Etherscan and Remix', 'named fields']

/** Starts a workflow. `add` adds a brick’s newest version, unless `versions` has another. */
function start(trigger: string, versions: Record<string, number>) {
  const flow = workflow('Values')
  const add = (brick: string, settings: object, inputs?: object) => {
    const version = versions[brick] ?? Math.max(...Object.keys(bricks[brick]).map((key) => Number(key.slice(1))))
    const id = `b${flow.toJSON().nodes.length}`
    const outputs = flow.add(id, bricks[brick][`v${version}`](settings, inputs))
    if (brick === 'contractWrite') flow.setTargets(id, [{ chain: 'eip155:31337', contract: CONTRACT }])
    return outputs
  }
  const settings = trigger === 'request' ? { consumers: [CONTRACT], source: 'return 1' } : {}
  return { flow, add, trigger: add(trigger, settings) }
}

const bytesArgument = (payload: Hex, types: string, index: number) =>
  decodeAbiParameters(parseAbiParameters(types), slice(payload, 4))[index]
const safeCalls = (signature: string, args: object) => ({
  safe: `0x${'5a'.repeat(20)}`,
  job: 'Values',
  calls: [{ action: 'function', contract: CONTRACT, signature, args }],
})
const evmRead = (signature: string, args: object) => ({
  chain: 'eip155:31337',
  mode: 'call',
  contract: CONTRACT,
  function: `${signature} returns (bytes32)`,
  args,
})
const safeArguments = ({ payload }) => slice(decodeSafePayload(payload).items[0].calls[0].data, 4)

/** Each place that encodes a call. `build` adds its bricks, and `encoded` finds the ABI-encoded argument in what the run did. */
const PLACES = {
  'Contract write': {
    build: ({ add, run, signature, given }) => add('contractWrite', { signature }, { run, given }),
    encoded: ({ payload }) => slice(payload, 4),
  },
  'Contract write’s report': {
    build: ({ add, run, parameter, given }) => add('contractWrite', { mode: 'onReport', report: parameter }, { run, given }),
    encoded: ({ payload }) => bytesArgument(payload, 'bytes, bytes', 1),
  },
  Encode: {
    build: ({ add, run, parameter, given }) =>
      add('contractWrite', { signature: 'relay(bytes data)' }, { run, data: add('encode', { types: parameter }, { given }).value }),
    encoded: ({ payload }) => bytesArgument(payload, 'bytes', 0),
  },
  Answer: {
    trigger: 'request',
    name: /response/i,
    build: ({ add, request, parameter, given }) => add('answer', { types: parameter }, { request, response: given }),
    encoded: ({ payload }) => bytesArgument(payload, 'bytes32, bytes, bytes', 1),
  },
  'Safe calls': {
    pinsFixedValues: true,
    build: ({ add, run, signature, given }) => add('safeCalls', safeCalls(signature, {}), { run, given }),
    encoded: safeArguments,
  },
  'a fixed argument of Safe calls': {
    pinsFixedValues: true,
    isSetting: true,
    build: ({ add, run, signature, given }) => add('safeCalls', safeCalls(signature, { given }), { run }),
    encoded: safeArguments,
  },
  'EVM read': {
    readsBeforeAgreement: true,
    build: ({ add, run, signature, given }) => add('evmRead', evmRead(signature, {}), { run, given }),
    encoded: ({ read }) => read,
  },
  'Arguments of EVM read': {
    isSetting: true,
    build: ({ add, run, signature, given }) => add('evmRead', evmRead(signature, { given }), { run }),
    encoded: ({ read }) => read,
  },
}

/** The ways in which a text reaches a port. `reply` is what the API answers. */
const WAYS = {
  typed: ({ text }) => ({ given: text }),
  wired: ({ add, type, text }) => ({ given: add('constant', { type: wireType(type), value: text }).value }),
  'wired from JSON': ({ add, run, type, text, readsBeforeAgreement }) => {
    const as = { integer: 'decimal', string: 'text', list: 'json', tuple: 'json' }[type.kind] ?? type.kind
    const hasSize = type.kind === 'bytes' && type.size !== undefined
    const selected = add(
      'jsonSelect',
      { path: '$.given', as: hasSize ? 'text' : as },
      { json: add('httpFetch', { url: API }, { run }).body },
    )
    const value = hasSize ? add('decode', { format: 'hex', size: type.size }, { value: selected.value }).value : selected.value
    return {
      given: readsBeforeAgreement ? value : add('identical', {}, { value }).value,
      reply: `{"given": ${type.kind === 'string' ? JSON.stringify(text) : text}}`,
    }
  },
}

/** Enters a text, and returns the digest of what the contract decodes, if a call is made, and all that the user is told. */
async function enter(place, way: string, index: number, text: string, versions: Record<string, number> = {}) {
  const type = TYPES[index]
  const parameter = `${solidityType(type)} ${PORT}`
  const signature = `take${index}(${parameter})`
  const { flow, add, trigger } = start(place.trigger ?? 'manual', versions)
  const { given, reply = '' } = WAYS[way]({ add, run: trigger.run, type, text, readsBeforeAgreement: place.readsBeforeAgreement })
  place.build({ add, run: trigger.run, request: trigger.request, parameter, signature, given })

  let read: Hex | undefined
  const record = (argument: unknown) => {
    read = encodeAbiParameters(parseAbiParameters(parameter), [argument])
    return `0x${'00'.repeat(32)}`
  }
  const contracts = { [CONTRACT]: { [`${signature} returns (bytes32)`]: record } }
  const run = await dryRun(flow, { committee: 1, sample: true, replies: { [API]: { body: reply } }, contracts })
  const faults = [run.reason, ...Object.values(run.steps).map(({ fault }) => fault)].flatMap((fault) => fault?.message ?? [])
  const messages = [...run.diagnostics.map(({ port = '', message }) => `${port} ${message}`), ...faults].join('\n')
  const payload = run.status === 'completed' ? run.writes[0]?.payload : undefined
  const data = payload || read ? concat([toFunctionSelector(signature), place.encoded({ payload, read })]) : undefined
  return { decoded: data && (await chain.call({ to: receiver, data })), messages }
}

const waysOf = (place): [way: string, spelling: string][] => [
  ...Object.keys(SPELLINGS).map((spelling) => ['typed', spelling]),
  ...(place.isSetting ? [] : [['wired', 'named fields'], ...JSON_SPELLINGS.map((spelling) => ['wired from JSON', spelling])]),
]

/** Replaces the first leaf that can be wrong with one that its type does not have. Returns undefined if there is none. */
function damage(type: AbiType, value: AbiValue): AbiValue | undefined {
  if (type.kind === 'integer') return rangeOf(type).max + 1n
  if (type.kind === 'bytes') return `${value}${type.size === undefined ? 'f' : 'ff'}`
  if (type.kind === 'address') return '0xABcdEFABcdEFabcdEfAbCdefabcdeFABcDEFabCE'
  if (!Array.isArray(value)) return undefined
  const parts = value.map((part, index) => damage(partType(type, index), part))
  const first = parts.findIndex((part) => part !== undefined)
  return first < 0 ? undefined : value.with(first, parts[first])
}

describe.each(Object.entries(PLACES))('%s', (_, place) => {
  it.each(waysOf(place))('gives the contract a value that is %s as in %s', async (way, spelling) => {
    const property = fc.asyncProperty(anyCall, async ({ index, value }) => {
      const text = spell(TYPES[index], value, SPELLINGS[spelling])
      const { decoded, messages } = await enter(place, way, index, text)
      const isPinned = place.pinsFixedValues && way !== 'wired from JSON'
      const isTooLong = isPinned && size(encodeAbiParameters(parseAbiParameters(solidityType(TYPES[index])), [value])) > MAX_PINNED_BYTES
      const expected = isTooLong ? undefined : digestOf(TYPES[index], value)
      expect(decoded, `${solidityType(TYPES[index])}: ${text}\n${messages}`).toBe(expected)
      if (isTooLong) expect(messages).toContain('beyond the first 1,024 bytes')
    })
    const examples = [[{ index: 0, value: 8453n }], [{ index: 1, value: [5000n, 3000n, 2000n] }]]
    await fc.assert(property, { numRuns: RUNS, examples })
  })

  it('refuses a value that its type does not have, and names the field', async () => {
    const property = fc.asyncProperty(anyCall, fc.constantFrom(...Object.values(SPELLINGS)), async ({ index, value }, spelling) => {
      const damaged = damage(TYPES[index], value)
      fc.pre(damaged !== undefined)
      const { decoded, messages } = await enter(place, 'typed', index, spell(TYPES[index], damaged, spelling))
      expect(decoded).toBeUndefined()
      expect(messages).toMatch(place.name ?? PORT)
    })
    await fc.assert(property, { numRuns: RUNS })
  })

  it('in the versions of 0.5.0, sends the value or refuses it', async () => {
    const versions = { contractWrite: 4, encode: 2, answer: 1, safeCalls: 2, evmRead: 4 }
    const property = fc.asyncProperty(anyCall, fc.constantFrom(...Object.values(SPELLINGS)), async ({ index, value }, spelling) => {
      const text = spell(TYPES[index], value, spelling)
      const { decoded } = await enter(place, 'typed', index, text, versions)
      expect([digestOf(TYPES[index], value), undefined], `${solidityType(TYPES[index])}: ${text}`).toContain(decoded)
    })
    const examples = [
      [{ index: 0, value: 8453n }, SPELLINGS['hex numbers']],
      [{ index: 1, value: [5000n, 3000n, 2000n] }, SPELLINGS.cast],
    ]
    await fc.assert(property, { numRuns: RUNS * 2, examples })
  })
})

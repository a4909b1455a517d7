import { readFileSync } from 'node:fs'
import { encodeFunctionData, parseAbi } from 'viem'
import { describe, expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf, newestBrick } from '../../workflow/compile/catalogue'
import { compile } from '../../workflow/compile/compile'
import { type Graph, type GraphNode, graphSchema, type Wire } from '../../workflow/graph/graph'
import { type ExactCallOptions, exactCalls } from './exact-calls'
import { listExactCalls } from './list-exact-calls'

const catalogue = catalogueOf(bricks)
const nowMs = 1_795_357_920_214
const ALICE = '0xa0Ee7A142d267C1f36714E4a8F75612F20a79720'
const TOKEN = `0x${'22'.repeat(20)}`
type Settings = GraphNode['config']

const nodeOf = (id: string, brick: string, config: Settings) => ({
  id,
  brick,
  version: newestBrick(catalogue, brick)?.version,
  config,
  position: { x: 0, y: 0 },
})
const wireOf = (node: string, output: string, port: string): Wire => ({ from: { node, port: output }, to: { node: 'call', port } })
const graphOf = (nodes: readonly object[], wires: readonly Wire[] = []): Graph =>
  graphSchema.parse({ format: 'phat.graph/1', name: 'Calls', nodes: [nodeOf('start', 'manual', {}), ...nodes], wires, meta: {} })
const callsOf = (graph: Graph, options: Partial<ExactCallOptions> = {}) =>
  exactCalls(graph, 'call', { catalogue, views: compile(graph, catalogue).nodes, nowMs, ...options })
const typedCalls = (brick: string, config: Settings) => callsOf(graphOf([nodeOf('call', brick, config)]))
const sentBy = (...args: Parameters<typeof typedCalls>) => typedCalls(...args).flatMap((call) => call.args.map(({ sent }) => sent?.text))

describe('Contract write', () => {
  const weights = { signature: 'setWeights(uint256[] weights)', $inputs: { weights: '[5000, 3000, 2000]' } }

  it('shows each argument as it was entered, and as the contract gets it', () => {
    const argument = {
      name: 'weights',
      type: 'uint256[]',
      entered: { kind: 'typed', text: '[5000, 3000, 2000]' },
      sent: { text: '[5000, 3000, 2000]', basis: 'fixed' },
    }
    expect(typedCalls('contract-write', weights)).toEqual([{ name: 'setWeights', args: [argument], status: 'made' }])
  })

  it('shows base units, Unix seconds, a checksum, padding and invisible characters', () => {
    const signature = 'f(uint256 amount, uint64 at, address to, bytes32 symbol, string note, int256 large)'
    const large = `-${2n ** 255n}`
    const $inputs = { amount: '1.5', at: '2030-01-01T00:00:00Z', to: ALICE.toLowerCase(), symbol: 'ETH', note: 'a\u200b, b ', large }
    const sent = ['1500000', '1893456000', ALICE, `0x455448${'00'.repeat(29)}`, '"a\\u{200b}, b "', large]
    expect(sentBy('contract-write', { signature, decimalsOf: { amount: 6 }, $inputs })).toEqual(sent)
  })

  it('shows the byte order mark that came along with a pasted text', () => {
    const config = { signature: 'f(string s, (string t)[] list)', $inputs: { s: '\ufeffabc', list: '[["\ufeffd"]]' } }
    expect(sentBy('contract-write', config)).toEqual([expect.stringMatching(/feff.?abc/i), expect.stringMatching(/feff.?d/i)])
  })

  it('writes nested tuples in full', () => {
    const config = { signature: 'f((address to, (uint8, bool) flags)[] legs)', $inputs: { legs: `[[${ALICE}, [7, true]]]` } }
    expect(typedCalls('contract-write', config)[0]?.args).toMatchObject([
      { type: '(address, (uint8, bool))[]', sent: { text: `[\n  (\n    to: ${ALICE},\n    flags: (7, true)\n  )\n]` } },
    ])
  })

  it('shows the other arguments beside one that is missing, unreadable or out of range', () => {
    const signature = 'f(uint8[3] missing, address unreadable, uint8 large, uint8 scaled, uint256 good)'
    const config = { signature, decimalsOf: { scaled: 18 }, $inputs: { unreadable: '0x12', large: '300', good: '7' } }
    expect(sentBy('contract-write', config)).toEqual([undefined, undefined, undefined, undefined, '7'])
    expect(typedCalls('contract-write', config)[0]?.args[2]?.problem).toContain('300')
  })

  it.each(['onReport', 'cre'])('decodes the values inside a report (%s)', (mode) => {
    expect(sentBy('contract-write', { mode, report: 'int256 a, bool b', $inputs: { a: '-1', b: 'true' } })).toEqual(['-1', 'true'])
  })

  it('marks a wired value as an example, or as that of a dry run', () => {
    const graph = graphOf(
      [nodeOf('count', 'counter', {}), nodeOf('call', 'contract-write', { signature: 'f(uint8 n, uint8 k)', $inputs: { k: '2' } })],
      [wireOf('count', 'value', 'n')],
    )
    const sent = (options: Partial<ExactCallOptions>) => callsOf(graph, options)[0]?.args.map((argument) => argument.sent)
    const fixed = { text: '2', basis: 'fixed' }
    const dryRunData = encodeFunctionData({ abi: parseAbi(['function f(uint8, uint8)']), args: [9, 2] })
    expect(callsOf(graph)[0]?.args[0]?.entered).toEqual({ kind: 'wire', from: { node: 'count', port: 'value' } })
    expect(sent({})).toEqual([{ text: '12', basis: 'example' }, fixed])
    expect(sent({ seen: { n: '9', k: '5' } })).toEqual([{ text: '9', basis: 'dry-run' }, fixed])
    expect(sent({ dryRunData })).toEqual([{ text: '9', basis: 'dry-run' }, fixed])
  })

  it('has no call while the signature is incomplete', () => {
    expect(typedCalls('contract-write', { signature: 'f(' })).toEqual([])
  })
})

describe('Safe calls', () => {
  const safe = { safe: `0x${'33'.repeat(20)}`, job: 'job' }
  const transfer = { action: 'transfer', contract: TOKEN, decimals: 6, to: ALICE, amount: '2.5', allowance: '10' }

  it('shows each call with its contract and its coins', () => {
    const deposit = { action: 'function', contract: TOKEN, signature: 'f(uint8[] a) payable', args: { a: '[1, 2]' }, coins: '0.1' }
    const config = { ...safe, calls: [transfer, deposit, { action: 'pay', to: ALICE, amount: '1' }] }
    expect(typedCalls('safe-calls', config).map(({ contract }) => contract)).toEqual([TOKEN, TOKEN, undefined])
    expect(sentBy('safe-calls', config)).toEqual([ALICE, '2500000', '[1, 2]', `${10n ** 17n}`, ALICE, `${10n ** 18n}`])
  })

  it('shows the amount beside a recipient that is refused, and says if a payment is left out', () => {
    expect(typedCalls('safe-calls', { ...safe, calls: [{ ...transfer, to: '0x12' }] })[0]?.args).toMatchObject([
      { problem: expect.stringContaining('0x12') },
      { sent: { text: '2500000' } },
    ])
    expect(typedCalls('safe-calls', { ...safe, calls: [{ ...transfer, amount: '0' }] })[0]?.status).toBe('skipped')
  })

  it('has no values until the Safe is set', () => {
    expect(typedCalls('safe-calls', { calls: [transfer] })[0]?.status).toBe('incomplete')
  })

  it('does not say that a list is left out because its first item pays nothing', () => {
    const rows = ['0', '0.2'].map((amount, id) => ({ id, to: ALICE, amount }))
    const config = { ...safe, forEach: true, idField: 'id', calls: [{ ...transfer, to: '{{item.to}}', amount: '{{item.amount}}' }] }
    const list = nodeOf('list', 'constant', { type: 'json', value: JSON.stringify(rows) })
    expect(callsOf(graphOf([list, nodeOf('call', 'safe-calls', config)], [wireOf('list', 'value', 'items')]))[0]?.status).toBe('made')
  })

  it('shows the fixed arguments of a list’s payments before there is a list', () => {
    const config = { ...safe, forEach: true, idField: 'id', calls: [{ ...transfer, to: '{{item.wallet}}' }] }
    expect(typedCalls('safe-calls', config)[0]?.args).toEqual([
      { name: 'to', type: 'address', entered: { kind: 'item', field: 'wallet' } },
      expect.objectContaining({ decimals: 6, sent: { text: '2500000', basis: 'fixed' } }),
    ])
  })
})

it.each([
  [{ decimals: 2, $inputs: { response: '1.5' } }, ['150']],
  [{ $inputs: { response: 'sunny' } }, ['"sunny"']],
  [{ types: 'uint8[] a, bool b', $inputs: { a: '[1, 2]', b: 'false' } }, ['[1, 2]', 'false']],
  [{ protocol: 'any-api', types: 'int256', $inputs: { response: '-3' } }, ['-3']],
  [{ protocol: 'any-api', types: 'string', $inputs: { response: 'long' } }, ['"long"']],
])('Answer shows what the consumer gets with %j', (config, sent) => {
  expect(sentBy('answer', config)).toEqual(sent)
})

const exampleOf = (brick: string) => graphSchema.parse(JSON.parse(readFileSync(`bricks/${brick}/example.json`, 'utf8')))

it('Feed write shows an example of its value', () => {
  const graph = exampleOf('feed-write')
  const id = graph.nodes.find(({ brick }) => brick === 'feed-write')?.id ?? ''
  const [call] = exactCalls(graph, id, { catalogue, views: compile(graph, catalogue).nodes, nowMs })
  expect(call?.args.map(({ sent }) => sent?.text)).toEqual([expect.stringMatching(/^\d+0{6}$/), String(nowMs)])
})

it.each(['contract-write', 'safe-calls', 'answer', 'substrate-call'])('lists the calls of the example of %s', (brick) => {
  const args = listExactCalls(exampleOf(brick), catalogue, nowMs).flatMap(({ calls }) => calls.flatMap((call) => call.args))
  expect(args.length).toBeGreaterThan(0)
  expect(args.filter(({ entered, sent }) => entered.kind !== 'item' && !sent)).toEqual([])
})

it('lists no calls for a feed', () => {
  expect(listExactCalls(exampleOf('feed-write'), catalogue, nowMs)).toEqual([])
})

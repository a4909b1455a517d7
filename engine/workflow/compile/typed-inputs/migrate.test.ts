import { describe, expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { emptyGraph, type Graph, type GraphNode } from '../../graph/graph'
import { applyUpgrades, upgradeFixOf } from '../../graph/upgrade'
import { catalogueOf } from '../catalogue'
import { compile } from '../compile'
import { newestVersion } from '../newest-version.fixture'

const catalogue = catalogueOf(bricks)
const WRONG_CHECKSUM = '0xABcdEFABcdEFabcdEfAbCdefabcdeFABcDEFabCE'

const node = (id: string, brick: string, version: number, config: GraphNode['config'] = {}) => ({
  id,
  brick,
  version,
  config,
  position: { x: 0, y: 0 },
})
const wire = (from: string, to: string) => {
  const [start, end] = [from, to].map((text) => ({ node: text.split('.')[0], port: text.split('.')[1] }))
  return { from: start, to: end }
}
const graphOf = (nodes: GraphNode[], wires: Graph['wires'] = []): Graph => ({
  ...emptyGraph(),
  nodes: [node('trigger', 'manual', 1), ...nodes],
  wires: [wire('trigger.run', 'write.run'), ...wires],
})
const call = (version: number, type: string, x: unknown, more = {}) =>
  graphOf([node('write', 'contract-write', version, { signature: `set(${type} x)`, ...more, $inputs: { x } })])

/** A graph as `graphOfBundle` gives it, with the Constant that was inserted for a typed value. */
const signedCall = (type: string, value: string, readAs: string, more = {}, id = 'write-x') =>
  graphOf(
    [node(id, 'constant', 1, { value, type: readAs }), node('write', 'contract-write', 4, { signature: `set(${type} x)`, ...more })],
    [wire(`${id}.value`, 'write.x')],
  )

const WRITE = newestVersion('contract-write')
const diagnosticsOf = (graph: Graph) => compile(graph, catalogue).diagnostics
const constantOf = (graph: Graph, id = 'write-x') => compile(graph, catalogue).compiled?.plan.steps.find((step) => step.id === id)?.config
const upgraded = (graph: Graph) =>
  applyUpgrades(
    graph,
    diagnosticsOf(graph).flatMap((diagnostic) => upgradeFixOf(diagnostic) ?? []),
  )
const CHANGED = expect.objectContaining({ severity: 'error', code: 'brick_changed' })

const MISREAD = [
  ['uint256[]', '[5000, 3000, 2000]', 'list<time>', { type: 'list<decimal>', value: '["5000","3000","2000"]' }],
  ['uint256[]', '[1893456000000]', 'list<time>', { type: 'list<decimal>', value: '["1893456000000"]' }],
  ['uint256', '0x2105', 'time', { type: 'decimal', value: '8453' }],
  ['bytes32', '"ETH"', 'text', { type: 'bytes(32)', value: `0x455448${'00'.repeat(29)}` }],
] as const

describe('a value typed into an earlier version', () => {
  it.each(MISREAD)('needs a confirmation if the %s %s was read as %s, and then is what was entered', (type, text, _, entered) => {
    const graph = call(4, type, text)
    expect(diagnosticsOf(graph)).toEqual([CHANGED])
    expect(constantOf(upgraded(graph))).toEqual(entered)
  })

  it.each([
    ['uint256', '8453'],
    ['uint256', '2030-01-01T00:00:00Z'],
    ['uint256[]', '["5000", "3000"]'],
    ['bytes32', 'ETH'],
  ])('needs none for the %s %s', (type, text) => {
    expect(diagnosticsOf(call(4, type, text))).toEqual([])
  })

  it('does not give a misread list the 8 decimals of version 1, which a time never had', () => {
    const graph = graphOf([
      node('write', 'contract-write', 1, { signature: 'set(uint256[] x, uint256 y)', $inputs: { x: '[5000]', y: '2' } }),
    ])
    expect(constantOf(upgraded(graph), 'write')?.decimalsOf).toEqual({ y: 8 })
  })
})

describe('a typed value in a signed bundle', () => {
  it.each(MISREAD)('needs a confirmation if the %s %s was read as %s, and then is what was entered', (type, text, readAs, entered) => {
    const graph = signedCall(type, text, readAs)
    expect(diagnosticsOf(graph)).toContainEqual(CHANGED)
    expect(constantOf(upgraded(graph))).toEqual(entered)
  })

  it.each([
    ['uint256', '8453', 'decimal'],
    ['uint256', '2030-01-01T00:00:00Z', 'time'],
    ['uint256[]', '["5000", "3000"]', 'list<decimal>'],
    ['uint256[]', '[0, 0]', 'list<time>'],
    ['bytes32', 'ETH', 'text'],
  ])('goes on if the %s %s was read right', (type, value, readAs) => {
    expect(constantOf(signedCall(type, value, readAs))).toEqual({ value, type: readAs })
  })

  it('goes on if the call writes times in milliseconds, which gave the entered numbers', () => {
    expect(constantOf(signedCall('uint256[]', '[5000, 3001]', 'list<time>', { timeUnit: 'ms' }))).toEqual({
      type: 'list<time>',
      value: '["1970-01-01T00:00:05Z","1970-01-01T00:00:03.001Z"]',
    })
  })

  it.each([
    ['uint256', '0b11', 'time', 'bad_value'],
    ['address', WRONG_CHECKSUM, 'address(evm)', 'address_checksum'],
  ])('has an error after the upgrade if the %s %s is now refused', (type, text, readAs, code) => {
    expect(diagnosticsOf(upgraded(signedCall(type, text, readAs)))).toMatchObject([{ severity: 'error', code }])
  })

  it('is told from the owner’s own Constant of times', () => {
    const own = (value: string) => signedCall('uint256[]', value, 'list<time>', {}, 'times')
    expect(constantOf(own('[1893456000000]'), 'times')).toEqual({ type: 'list<time>', value: '[1893456000000]' })
    expect(diagnosticsOf(upgraded(own('[5000]')))).toMatchObject([{ severity: 'error', code: 'time_unit' }])
  })
})

describe('an input’s value that is not text', () => {
  const guard = (version: number) =>
    graphOf(
      [
        node('guard', 'condition', version, { $inputs: { left: '5', right: 3000 } }),
        node('write', 'contract-write', WRITE, { signature: 'sell()' }),
      ],
      [wire('trigger.run', 'guard.run')],
    )

  it('needs a confirmation where an earlier version ignored it', () => {
    expect(diagnosticsOf(guard(2))).toContainEqual(CHANGED)
    expect(constantOf(upgraded(guard(2)), 'guard')?.right).toBe('3000')
  })

  it('is used', () => {
    expect(constantOf(guard(newestVersion('condition')), 'guard')?.right).toBe('3000')
    expect(constantOf(call(WRITE, 'uint256[]', [5000, '3000']))?.value).toBe('["5000","3000"]')
  })

  it('is refused if a double may have rounded it', () => {
    expect(diagnosticsOf(call(WRITE, 'uint256[]', [2 ** 60]))).toMatchObject([
      { code: 'bad_value', message: expect.stringContaining('Put the number in quotes') },
    ])
  })
})

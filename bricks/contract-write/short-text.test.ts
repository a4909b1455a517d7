import { expect, it } from 'vitest'
import { catalogueOf, compile } from '../../engine/core'
import { anyBrick, workflow } from '../../engine/sdk'
import { graphSchema } from '../../engine/workflow/graph/graph'
import { bricks } from '..'
import { withShortText } from '../kit/abi/write-text'

const convert = (text: string) => withShortText('symbol', { kind: 'bytes', size: 32 }, { kind: 'text' }, text)

it('pads text on the right, keeps a hash, and refuses more than 32 bytes', () => {
  expect(convert('ETH')).toBe(`0x455448${'00'.repeat(29)}`)
  expect(convert(`0x${'AB'.repeat(32)}`)).toBe(`0x${'ab'.repeat(32)}`)
  expect(() => convert('é'.repeat(17))).toThrow('longer than the 32 bytes')
})

function findings(version: number, type: string, id: string): string[] {
  const flow = workflow('Typed')
  const { run } = flow.add('trigger', anyBrick('manual', 1)())
  flow.add('write', anyBrick('contract-write', version)({ mode: 'function', signature: `set(${type} id)` }, { run, id }))
  return compile(graphSchema.parse(flow.toJSON()), catalogueOf(bricks))
    .diagnostics.filter(({ code }) => code === 'bytes32_suspect' || code === 'bad_value')
    .map(({ severity, message }) => `${severity}: ${message}`)
}

it.each([
  [2, 'bytes32', `0x${'ab'.repeat(31)}`, /^warning: Every run will be refused.*it has 31 bytes, not 32/],
  [4, 'bytes32', `0x${'ab'.repeat(31)}`, /^error: .*it has 31 bytes, not 32/],
  [3, 'bytes32', `0x${'a'.repeat(63)}`, /^warning: Every run.*63 hexadecimal digits, not 64/],
  [3, 'bytes32', `0x${'a'.repeat(63)}O`, /^warning: Every run.*“O” is not a hexadecimal digit/],
  [3, 'bytes32', 'a1'.repeat(32), /^warning: Every run.*does not start with 0x/],
  [3, 'bytes32', 'z'.repeat(33), /^warning: Every run.*longer than 32 bytes/],
  [4, 'bytes32', 'a1'.repeat(16), /^warning: .*is sent as text: it does not start with 0x/],
  [4, 'bytes32', '42', /^warning: .*is sent as text.*0x0{62}2a.*0x34320{60}/],
  [3, 'bytes32[]', '["ETH", "0xabcd"]', /^warning: Every run.*“id\[1]”: it has 2 bytes/],
  [3, 'bytes4', '0xabcdef', /^error: .*it has 3 bytes, not 4/],
])('says in version %i what is wrong with the typed %s %s', (version, type, id, expected) => {
  expect(findings(version, type, id)).toEqual([expect.stringMatching(expected)])
})

it.each(['ETH', '1INCH', 'face', `0x${'AB'.repeat(32)}`])('accepts the typed bytes32 %s', (id) => {
  expect(findings(4, 'bytes32', id)).toEqual([])
})

import { expect, it } from 'vitest'
import { parseType } from '../kit'
import { withShortText } from '../kit/abi/write-text'
import contractWrite from '.'

const convert = (text: string) => withShortText('symbol', { kind: 'bytes', size: 32 }, { kind: 'text' }, text)

it('pads text on the right, keeps a hash, and refuses more than 32 bytes', () => {
  expect(convert('ETH')).toBe(`0x455448${'00'.repeat(29)}`)
  expect(convert(`0x${'AB'.repeat(32)}`)).toBe(`0x${'ab'.repeat(32)}`)
  expect(() => convert('é'.repeat(17))).toThrow('longer than the 32 bytes')
})

/** Checks a text Constant that is wired to the parameter. */
function findings(type: string, id: string): string[] | undefined {
  const config = contractWrite.config.parse({ signature: `set(${type} id)` })
  const inputs = { id: parseType(type.endsWith('[]') ? 'list<text>' : 'text') }
  return contractWrite.check?.({ config, inputs, constants: { id } }).map(({ severity, message }) => `${severity}: ${message}`)
}

it.each([
  ['bytes32', `0x${'ab'.repeat(31)}`, /^error: Every run will be refused.*it has 31 bytes, not 32/],
  ['bytes32', `0x${'a'.repeat(63)}`, /^error: Every run.*63 hexadecimal digits, not 64/],
  ['bytes32', `0x${'a'.repeat(63)}O`, /^error: Every run.*“O” is not a hexadecimal digit/],
  ['bytes32', 'a1'.repeat(32), /^error: Every run.*does not start with 0x/],
  ['bytes32', 'z'.repeat(33), /^error: Every run.*longer than 32 bytes/],
  ['bytes32', 'a1'.repeat(16), /^warning: .*is sent as text: it does not start with 0x/],
  ['bytes32', '42', /^warning: .*is sent as text.*0x0{62}2a.*0x34320{60}/],
  ['bytes32[]', '["ETH", "0xabcd"]', /^error: Every run.*“id\[1]”: it has 2 bytes/],
])('says what is wrong with the fixed %s %s', (type, id, expected) => {
  expect(findings(type, id)).toEqual([expect.stringMatching(expected)])
})

it.each(['ETH', '1INCH', 'face', `0x${'AB'.repeat(32)}`])('accepts the fixed bytes32 %s', (id) => {
  expect(findings('bytes32', id)).toEqual([])
})

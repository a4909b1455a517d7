import { expect, it } from 'vitest'
import { withShortText } from './short-text'

const convert = (text: string) => withShortText('symbol', { kind: 'bytes', size: 32 }, { kind: 'text' }, text)

it('pads text on the right, keeps a hash, and refuses more than 32 bytes', () => {
  expect(convert('ETH')).toBe(`0x455448${'00'.repeat(29)}`)
  expect(convert(`0x${'AB'.repeat(32)}`)).toBe(`0x${'ab'.repeat(32)}`)
  expect(() => convert('é'.repeat(17))).toThrow('longer than the 32 bytes')
})

import { expect, test } from 'vitest'
import { decodeText } from './decode-text'
import { charsetThatDependedOnHost } from './older-decoders'

test.each([
  ['windows-1252', '96308092', '–0€’', true],
  ['ISO-8859-1', '80', '€', true],
  ['ISO-8859-1', 'fc', 'ü', false],
  ['iso-8859-15', 'a4', '€', false],
  ['iso-8859-16', '3132', '12', true],
  ['koi8-u', 'ae', 'ў', true],
  ['gb2312', 'a2e3', '€', true],
  ['gb2312', 'd4aa', '元', false],
  ['UTF-8', 'efbbbfe282ac', '€', false],
  ['utf-16', 'fffeac20', '€', false],
  ['utf-16be', 'd83dde00', '😀', false],
  ['big5', 'a4b8874031', '元\uf2661', false],
  ['euc-jp', '8ee1b1df', '£円', false],
  ['euc-kr', 'bff8c9a1', '원\ue000', false],
  ['shift_jis', '897e1a', '円\x1c', false],
  ['iso-2022-jp', '1b244230210a31', '亜\n1', false],
])('decodes the %s bytes %s as Node.js 24 does, and knows whether older versions did', async (label, hex, body, differed) => {
  expect(await decodeText(Buffer.from(hex, 'hex'), label)).toBe(body)
  const headers = { 'content-type': `text/plain; charset=${label}` }
  expect(charsetThatDependedOnHost({}, { headers, body })).toBe(differed ? label : undefined)
})

test.each([
  ['utf-8', 'ff', TypeError],
  ['utf-16le', '3100d8', TypeError],
  ['euc-kr', 'c652', TypeError],
  ['big5', 'fa', TypeError],
  ['utf-7', '31', RangeError],
  ['iso-2022-kr', '31', RangeError],
])('refuses the %s bytes %s', async (label, hex, kind) => {
  await expect(decodeText(Buffer.from(hex, 'hex'), label)).rejects.toThrow(kind)
})

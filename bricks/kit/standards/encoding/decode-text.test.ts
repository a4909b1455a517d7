import { expect, test } from 'vitest'
import { decodeText } from './decode-text'

test.each([
  ['windows-1252', '96308092', '–0€’'],
  ['ISO-8859-1', '80', '€'],
  ['ISO-8859-1', 'fc', 'ü'],
  ['iso-8859-15', 'a4', '€'],
  ['iso-8859-16', '3132', '12'],
  ['koi8-u', 'ae', 'ў'],
  ['gb2312', 'a2e3', '€'],
  ['gb2312', 'd4aa', '元'],
  ['UTF-8', 'efbbbfe282ac', '€'],
  ['utf-16', 'fffeac20', '€'],
  ['utf-16be', 'd83dde00', '😀'],
  ['big5', 'a4b8874031', '元\uf2661'],
  ['euc-jp', '8ee1b1df', '£円'],
  ['euc-kr', 'bff8c9a1', '원\ue000'],
  ['shift_jis', '897e1a', '円\x1c'],
  ['iso-2022-jp', '1b244230210a31', '亜\n1'],
])('decodes the %s bytes %s as Node.js 24 does', async (label, hex, body) => {
  expect(await decodeText(Buffer.from(hex, 'hex'), label)).toBe(body)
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

import { expect, test } from 'vitest'
import { inOneLine } from './in-one-line'

test('no control character, separator or change of direction is left, and a second pass changes nothing', () => {
  const all = Array.from({ length: 0xd800 }, (_, code) => String.fromCharCode(code)).join('')
  const escaped = inOneLine(all)
  expect(escaped).not.toMatch(/[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/u)
  expect(inOneLine(escaped)).toBe(escaped)
})

test('the escapes are those of JSON, and other text is unchanged', () => {
  expect(inOneLine('7\r\nPaid\u202e')).toBe('7\\r\\nPaid\\u202e')
  expect(inOneLine('Zoë שלום 👩‍💻 a\\b')).toBe('Zoë שלום 👩‍💻 a\\b')
})

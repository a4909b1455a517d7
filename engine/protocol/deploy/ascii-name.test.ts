import { expect, test } from 'vitest'
import { asciiName } from './ascii-name'

const letters = (count) => 'a'.repeat(count)

test.each([
  ['of 40 letters', letters(40), `"${letters(40)}"`, []],
  ['of 41 letters', letters(41), `"${letters(37)}..."`, [`"${letters(40)}"`, '"a"']],
  ['with a quote and a backslash', 'a"\\', '"a\\"\\\\"', []],
  ['with a combining accent', 'e\u0301', '"e"', ['"e\\u{301}"']],
  ['with a capital that becomes two letters', 'Жé', '"Zhe"', ['"\\u{416}\\u{e9}"']],
  ['with a letter whose case mapping is not used', '\u2126', '"\\u{2126}"', []],
])('the signed form of a name %s never changes', (_, name, short, exact) => {
  expect(asciiName(name)).toEqual({ short, exact })
})

test.each([
  ['ßæœøłđðþıỹ€£–—…', 'ssaeoeolddthiyEURGBP--...'],
  ['’‘“”ъь', "''''''"],
  ['абвгґдеёєжзиіїйклмнопрстуф', 'abvggdeeyezhziiyiiklmnoprstuf'],
  ['хцчшщыэюя', 'khtschshshchyeyuya'],
  ['αάβγδεέζηήθιίκλμνξοόπρσςτυύφχψωώ', 'aabgdeeziithiiklmnxooprsstyyfchpsoo'],
])('the signed transliteration of %s never changes', (name, short) => {
  expect(asciiName(name).short).toBe(`"${short}"`)
})

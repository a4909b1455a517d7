import { expect, it } from 'vitest'
import { readsClock, usesMathRandom } from './uses-math-random'

it.each([
  'return Math.random()',
  'return Math . random ()',
  'return Math?.random()',
  "return Math['random']()",
  'const { random } = Math\nreturn random()',
  'const { floor, random: draw } = Math; return floor(draw() * 6)',
  'return globalThis.Math.random()',
  `const text = \`a $\{Math.random()} b\`; return text`,
  'const half = 1 / 2 // "\nreturn Math.random()',
  'return inputs.text.replace(/["`]/g, "") + Math.random()',
  'const pick = Math.random\nreturn pick()',
])('%j draws lots', (code) => {
  expect(usesMathRandom(code)).toBe(true)
})
it.each([
  'return Math.floor(inputs.value)',
  '// Math.random() would be known\nreturn 1',
  '/* Math.random */ return 1',
  'return "Math.random()"',
  "return 'Math.random'",
  `return \`Math.random() $\{inputs.value}\``,
  'return inputs.Math.random',
  'return /Math.random/.test(inputs.value)',
  'const { floor } = Math; const random = 4; return floor(random)',
  'const random = () => 4; return random()',
  '',
  '`${',
  '/',
])('%j does not', (code) => {
  expect(usesMathRandom(code)).toBe(false)
})

it.each([
  ['return Date()', true],
  ['return +new Date', true],
  ['return Date.parse(inputs.a)', false],
  ['return "Date.now()"', false],
])('%s reads the clock: %s', (code, expected) => expect(readsClock(code)).toBe(expected))

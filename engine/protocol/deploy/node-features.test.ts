import { expect, test } from 'vitest'
import { isOlderVersion } from './node-features'

test.each([
  ['0.2.0', '0.3.0', true],
  ['0.9.9', '0.10.0', true],
  ['custom', '0.3.0', true],
  ['0.3.0', '0.3.0', false],
  ['1.0.0', '0.3.1', false],
])('a node of version %s is older than %s: %s', (node, installation, isOlder) => {
  expect(isOlderVersion(node, installation)).toBe(isOlder)
})

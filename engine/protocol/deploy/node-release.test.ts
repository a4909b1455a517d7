import { expect, test } from 'vitest'
import releases from '../../../e2e/released/releases.json' with { type: 'json' }
import packageJson from '../../../package.json' with { type: 'json' }
import { isOlderVersion, isServedRelease } from './node-release'

test.each([
  ['0.2.0', '0.3.0', true],
  ['0.9.9', '0.10.0', true],
  ['custom', '0.3.0', true],
  ['0.3.0', '0.3.0', false],
  ['1.0.0', '0.3.1', false],
  ['0.3.0', '0.3.1', true],
  ['0.3.0', 'custom', false],
  ['0.3.9', '0.3.10', true],
  ['10.0.0', '9.0.0', false],
  ['custom-1.0.0', '0.3.0', true],
])('a node of version %s is older than %s: %s', (node, installation, isOlder) => {
  expect(isOlderVersion(node, installation)).toBe(isOlder)
})

test('an installation serves its own release and the previous one, and no older one', () => {
  const earlier = releases.map(({ version }) => version).filter((version) => isOlderVersion(version, packageJson.version))
  expect([...earlier, packageJson.version].filter(isServedRelease)).toEqual([earlier.at(-1), packageJson.version])
})

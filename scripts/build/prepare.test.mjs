import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

test('the first command that npx runs in a clone builds nothing', () => {
  const env = { ...process.env, npm_package_resolved: 'null' }
  const { status, signal, stdout } = spawnSync(process.execPath, ['scripts/build/prepare.mjs'], { env, timeout: 10_000, encoding: 'utf8' })
  expect({ status, signal, stdout }).toEqual({ status: 0, signal: null, stdout: '' })
})

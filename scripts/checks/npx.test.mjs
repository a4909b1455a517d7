import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { expect, test } from 'vitest'

const root = path.resolve(import.meta.dirname, '../..')

/** npx or npm exec, then any options, then our command or package. */
const CALL = '(npx|npm exec|npm x)( +-[^ ]*)* +phat'

// Where our package is not installed, npx downloads and runs an unrelated one that is named like the command. The shorter `--no` is
// no substitute: npx takes the next word for its value, and then keeps options such as `--version` for itself.
test('every call of the phat command through npx forbids a download', () => {
  const { status, stdout, stderr } = spawnSync('git', ['grep', '-nIoE', CALL, '--', '.', ':!e2e/released'], { cwd: root, encoding: 'utf8' })
  expect(status, stderr).toBe(0)
  const calls = stdout.trim().split('\n')
  expect(calls.filter((call) => !call.endsWith(':npx --no-install phat'))).toEqual([])
})

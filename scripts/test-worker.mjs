// Vitest runs this before every test file.
import { AsyncLocalStorage } from 'node:async_hooks'
import path from 'node:path'
import fc from 'fast-check'
import { expect, vi } from 'vitest'
import { seedTestFile } from '../engine/runtime/testing/seed.fixture'

/** These tests compare the time with a clock that cannot be shifted: that of files, MinIO, geth, the supervisor or a recording. */
const REAL_CLOCK = [
  /^(scripts|e2e\/(aave|conformance)|engine\/host\/(supervisor|backup))\//,
  /^(engine\/cli\/commands\/setup|e2e\/released\/(installations|packed-evidence)|e2e\/storage\/write)\./,
  /^e2e\/.*\.long\.test\./,
]

// Vitest removes stubs only before each test. Those of the previous file’s last test would undo what this file’s `beforeAll` sets.
vi.unstubAllEnvs()
vi.unstubAllGlobals()
// Next.js reads this global once, when it is first imported, and test files share a process. Its own server sets the global too.
Object.assign(globalThis, { AsyncLocalStorage })
// Tests must not request coin prices from real exchanges.
process.env.PHAT_COIN_PRICES ??= 'off'
// Property tests generate the same inputs in every run. `npm run test:long` sets a random seed; a failure prints it.
fc.configureGlobal({ seed: Number(process.env.PHAT_TEST_SEED ?? 1) })

const file = path.relative(path.join(import.meta.dirname, '..'), expect.getState().testPath ?? '').replaceAll(path.sep, '/')
// The previous file may have left a mocked clock, and idle job processes that have its time.
vi.useRealTimers()
vi.restoreAllMocks()
const idleJobs = Reflect.get(globalThis, 'phatIdleJobProcesses')
for (const child of idleJobs?.keys() ?? []) child.kill('SIGKILL')
idleJobs?.clear()
seedTestFile(file, { hasRealClock: REAL_CLOCK.some((pattern) => pattern.test(file)) })

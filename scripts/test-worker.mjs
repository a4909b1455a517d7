// Vitest runs this before every test file.
import { AsyncLocalStorage } from 'node:async_hooks'
import fc from 'fast-check'
import { vi } from 'vitest'

// Vitest removes stubs only before each test. Those of the previous file’s last test would undo what this file’s `beforeAll` sets.
vi.unstubAllEnvs()
vi.unstubAllGlobals()
// Next.js reads this global once, when it is first imported, and test files share a process. Its own server sets the global too.
Object.assign(globalThis, { AsyncLocalStorage })
// Tests must not request coin prices from real exchanges.
process.env.PHAT_COIN_PRICES ??= 'off'
// Property tests generate the same inputs in every run. `npm run test:long` sets a random seed; a failure prints it.
fc.configureGlobal({ seed: Number(process.env.PHAT_TEST_SEED ?? 1) })

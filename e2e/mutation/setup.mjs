// Vitest runs this before every test file, after Stryker's own setup.
import fc from 'fast-check'
import { inject } from 'vitest'

// The process is reused, so the previous mutant and its iteration count would still apply while this file is imported.
const stryker = globalThis[inject('globalNamespace')]
if (inject('mutantActivation') !== 'static') stryker.activeMutant = undefined
stryker.hitCount = 0
// Stryker sees an endless loop after 100 times the usual iterations. That takes minutes in a draw, so long loops get 5 times as many.
if (stryker.hitLimit > 10_000) stryker.hitLimit = Math.max(10_000, stryker.hitLimit / 20)

// Shrinking a counterexample takes time, and nobody reads it.
fc.configureGlobal({ ...fc.readConfigureGlobal(), endOnFailure: true })

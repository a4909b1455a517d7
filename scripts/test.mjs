// npm test: the checks, the unit and integration tests, the build, and the journeys in a real browser.
// npm test -- --since REV skips the tests that no change since that revision can affect.
import { parseArgs } from 'node:util'
import { CHECKS } from './checks/list.mjs'
import { buildPhase, checkPhase, playwrightPhase, VITEST, vitestPhase } from './test-runner/phases.mjs'
import { finish, runPhases } from './test-runner/run-phases.mjs'
import { runProgram } from './test-runner/run-program.mjs'
import { changedSince, touchedBy } from './test-runner/since.mjs'

/** The arguments that limit Vitest and Playwright to the tests that a change can affect. @param {string} revision */
async function filtersSince(revision) {
  const touched = touchedBy(changedSince(revision))
  const { output } = await runProgram({ name: 'list', args: [VITEST, 'list', '--changed', revision, '--filesOnly'] })
  const importing = output.split('\n').flatMap((line) => /\S+\.test\.\w+$/.exec(line) ?? [])
  return {
    vitest: ['--passWithNoTests', ...importing, ...touched.tests, 'scripts/checks'],
    playwright: touched.journeys === 'changed' ? [`--only-changed=${revision}`, '--pass-with-no-tests'] : [],
  }
}

const { since } = parseArgs({ options: { since: { type: 'string' } } }).values
const filters = since === undefined ? undefined : await filtersSince(since)

// Integration tests and journeys spend much of their time waiting, so each lane fills the other's idle time.
const lanes = [
  [buildPhase, playwrightPhase('journeys', 'journeys', filters?.playwright)],
  [...CHECKS.map(checkPhase), vitestPhase('integration', filters?.vitest), vitestPhase('unit', filters?.vitest)],
]
finish(await runPhases(lanes))

// Runs the suites that are named, or the fast one. scripts/test-runner/README.md describes them.
//
//   node scripts/test.mjs [fast] [checks] [slow] [system] [model] [journeys] [heavy] [--full] [--resume] [--since REV] [--shard 1/2]
import path from 'node:path'
import { parseArgs } from 'node:util'
import { listVitestFiles } from './test-runner/phases.mjs'
import { planStages, SUITES } from './test-runner/plan.mjs'
import { makeResumable } from './test-runner/resume/resume.mjs'
import { finish, runPhases } from './test-runner/run-phases.mjs'
import { changedSince, touchedBy } from './test-runner/since.mjs'
import { isolateTemporaryFiles } from './test-runner/temporary-folder.mjs'

/** The arguments that limit Vitest and Playwright to the tests that a change can affect. @param {string} revision */
async function filtersSince(revision) {
  const touched = touchedBy(changedSince(revision))
  const importing = await listVitestFiles(['--changed', revision])
  return {
    vitest: ['--passWithNoTests', ...importing, ...touched.tests, 'scripts/checks'],
    playwright: touched.journeys === 'changed' ? [`--only-changed=${revision}`, '--pass-with-no-tests'] : [],
  }
}

const { values, positionals } = parseArgs({
  options: { full: { type: 'boolean' }, resume: { type: 'boolean' }, since: { type: 'string' }, shard: { type: 'string' } },
  allowPositionals: true,
})
const unknown = positionals.find((name) => !SUITES.includes(name))
if (unknown !== undefined) {
  console.error(`There is no suite “${unknown}”. The suites are ${SUITES.join(', ')}. To run one file: npx vitest run FILE`)
  process.exit(2)
}
if (values.resume && values.shard !== undefined) {
  console.error('A run with --shard cannot be resumed, because a shard’s files depend on which are left. Leave out one of the options.')
  process.exit(2)
}
isolateTemporaryFiles()
if (values.full) process.env.PHAT_TEST_FULL = '1'
const filters = values.since === undefined ? { vitest: [], playwright: [] } : await filtersSince(values.since)
const shard = values.shard === undefined ? [] : [`--shard=${values.shard}`]
const args = { vitest: [...filters.vitest, ...shard], playwright: [...filters.playwright, ...shard] }
const stages = planStages(positionals.length > 0 ? positionals : ['fast'], args)
finish(await runPhases(...(values.resume ? makeResumable(stages, path.resolve(import.meta.dirname, '..')) : stages)))

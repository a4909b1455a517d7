// npm test: every check, the unit and integration tests, the journeys in a real browser. A failing part does not keep the next from running.
// npm test -- --since REV leaves out the tests that no change since then can touch.
import { mkdirSync, rmSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { report, run, runChecks } from './checks/list.mjs'
import { add, countPlaywright, countVitest, inWords } from './test-runner/count.mjs'
import { playwrightFailures, tellFailures, vitestFailures } from './test-runner/failures.mjs'
import { changedSince, touchedBy } from './test-runner/since.mjs'

const VITEST = 'node_modules/vitest/vitest.mjs'
const { since } = parseArgs({ options: { since: { type: 'string' } } }).values
const touched = since === undefined ? undefined : touchedBy(changedSince(since))

/** Which test files to run; all where none is named. @returns {Promise<string[]>} */
async function chooseTests() {
  if (since === undefined || touched === undefined) return []
  const { output } = await run({ name: 'list', args: [VITEST, 'list', '--changed', since, '--filesOnly'] })
  return [...output.split('\n').filter((line) => /\.test\.\w+$/.test(line)), ...touched.tests]
}

const results = path.resolve(import.meta.dirname, '../test-results')
const unitReport = path.join(results, 'unit.json')
const journeyReport = path.join(results, 'journeys.json')
rmSync(results, { recursive: true, force: true })
mkdirSync(results, { recursive: true })

const checks = await runChecks()
const failedChecks = checks.filter(({ code }) => code !== 0).length

// The journeys install what this builds, and say so when it fails. The tests wait for processes and chains, and leave time for it.
const built = run({ name: 'build', args: ['scripts/build/build.mjs'] }, { behind: true })
const unit = await run(
  {
    name: 'tests',
    args: [
      ...[VITEST, 'run', '--reporter=dot', '--reporter=json', `--outputFile.json=${unitReport}`],
      // A revision that touches none is no failure, and neither is it all of them.
      ...(since === undefined ? [] : ['--passWithNoTests', ...(await chooseTests()), 'scripts/checks']),
    ],
  },
  { show: true },
)
const units = countVitest(unitReport, unit.code)
await built

const journey = await run(
  {
    name: 'journeys',
    args: [
      'node_modules/@playwright/test/cli.js',
      'test',
      '--reporter=list,json',
      ...(touched?.journeys === 'changed' ? [`--only-changed=${since}`, '--pass-with-no-tests'] : []),
    ],
  },
  { show: true, env: { PLAYWRIGHT_JSON_OUTPUT_NAME: journeyReport, CI: process.env.CI ?? '1' } },
)
const journeys = countPlaywright(journeyReport, journey.code)

console.log(`\n${tellFailures([...vitestFailures(unitReport), ...playwrightFailures(journeyReport)])}`)
for (const { name, code, seconds } of checks) report(name, code === 0 ? 'passed' : 'FAILED', seconds)
report('tests', inWords(units), unit.seconds)
report('journeys', inWords(journeys), journey.seconds)

const total = add([{ passed: checks.length - failedChecks, failed: failedChecks, skipped: 0 }, units, journeys])
console.log(`\n${inWords(total)}`)
process.exitCode = total.failed === 0 ? 0 : 1

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import ProgressReporter from './progress-reporter.mjs'
import { formatSlowest, playwrightTimes, vitestTimes } from './slowest.mjs'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-slowest-'))
const report = path.join(folder, 'report.json')
afterAll(() => rmSync(folder, { recursive: true }))

test('the slowest Vitest files come first, with their imports, up to the limit', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  const reporter = new ProgressReporter()
  for (const [name, duration] of Object.entries({ 'a.test.ts': 800, 'b.test.ts': 11_900, 'c.test.ts': 0 }))
    reporter.onTestModuleEnd({
      moduleId: path.resolve(name),
      diagnostic: () => ({ collectDuration: 100, duration }),
      errors: () => [],
      children: { allTests: () => [], allSuites: () => [] },
    })
  expect(formatSlowest(vitestTimes(log.mock.calls.join('\n')), 2)).toBe('    12.0 s  b.test.ts\n     0.9 s  a.test.ts')
})

test('a Playwright file takes the time of all its tests, including those in describe blocks', () => {
  const spec = (duration) => ({ tests: [{ results: [{ duration }] }] })
  writeFileSync(report, JSON.stringify({ suites: [{ file: 'a.spec.ts', specs: [spec(1_000)], suites: [{ specs: [spec(2_500)] }] }] }))
  expect(playwrightTimes(report)).toEqual([{ file: 'a.spec.ts', seconds: 3.5 }])
})

test('a runner that left no report has no times', () => {
  expect([...vitestTimes(''), ...playwrightTimes(path.join(folder, 'none'))]).toEqual([])
})

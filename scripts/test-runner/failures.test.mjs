import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { formatFailures, playwrightFailures, vitestFailures } from './failures.mjs'
import ProgressReporter from './progress-reporter.mjs'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-failures-'))
const file = path.join(folder, 'report.json')
afterAll(() => rmSync(folder, { recursive: true }))

test('failed tests are named with their reason, and files that did not load', () => {
  const passed = { fullName: 'is fine', status: 'passed' }
  const failed = { fullName: 'adds', status: 'failed', failureMessages: ['expected 1 to be 2'] }
  writeFileSync(
    file,
    JSON.stringify({
      testResults: [
        { name: path.resolve('a.test.ts'), status: 'failed', assertionResults: [passed, failed] },
        { name: path.resolve('b.test.ts'), status: 'failed', message: 'Cannot find module', assertionResults: [] },
      ],
    }),
  )
  const failures = vitestFailures(file)
  expect(failures).toEqual([
    { title: 'a.test.ts › adds', why: 'expected 1 to be 2' },
    { title: 'b.test.ts › the file', why: 'Cannot find module' },
  ])
  expect(formatFailures(failures)).toContain('FAILED a.test.ts › adds\n  expected 1 to be 2')
})

test('journeys are found however deep they stand', () => {
  const spec = (title, status) => ({
    file: 'main.spec.ts',
    title,
    tests: [{ status, results: [{ error: {}, errors: [{ message: `${title} went wrong` }] }] }],
  })
  writeFileSync(
    file,
    JSON.stringify({
      suites: [{ suites: [{ specs: [spec('deploys', 'unexpected'), spec('runs', 'expected')] }], specs: [spec('signs', 'flaky')] }],
    }),
  )
  expect(playwrightFailures(file).map(({ why }) => why)).toEqual(['signs went wrong', 'deploys went wrong'])
})

test('a report that is missing names nothing', () => {
  expect(vitestFailures(path.join(folder, 'none'))).toEqual([])
  expect(playwrightFailures(path.join(folder, 'none'))).toEqual([])
})

test('the error of a describe block’s hook is the reason of its file', () => {
  const name = path.resolve('a.test.ts')
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  const suite = { fullName: 'a release', errors: () => [{ message: 'The "web" port\nis in use.' }] }
  const children = { allTests: () => [], allSuites: () => [suite] }
  new ProgressReporter().onTestModuleEnd({ moduleId: name, diagnostic: () => ({}), errors: () => [], children })
  writeFileSync(file, JSON.stringify({ testResults: [{ name, status: 'failed', message: '', assertionResults: [] }] }))
  expect(vitestFailures(file, log.mock.calls.join('\n'))[0].why).toBe('a release: The "web" port\nis in use.')
})

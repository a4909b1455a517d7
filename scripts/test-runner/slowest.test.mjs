import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { formatSlowest, playwrightTimes, vitestTimes } from './slowest.mjs'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-slowest-'))
const report = path.join(folder, 'report.json')
afterAll(() => rmSync(folder, { recursive: true }))

test('the slowest Vitest files come first, up to the limit', () => {
  const file = (name, ms) => ({ name: path.resolve(name), startTime: 1_000, endTime: 1_000 + ms })
  writeFileSync(report, JSON.stringify({ testResults: [file('a.test.ts', 900), file('b.test.ts', 12_000), file('c.test.ts', 100)] }))
  expect(formatSlowest(vitestTimes(report), 2)).toBe('    12.0 s  b.test.ts\n     0.9 s  a.test.ts')
})

test('a Playwright file takes the time of all its tests, including those in describe blocks', () => {
  const spec = (duration) => ({ tests: [{ results: [{ duration }] }] })
  writeFileSync(report, JSON.stringify({ suites: [{ file: 'a.spec.ts', specs: [spec(1_000)], suites: [{ specs: [spec(2_500)] }] }] }))
  expect(playwrightTimes(report)).toEqual([{ file: 'a.spec.ts', seconds: 3.5 }])
})

test('a runner that left no report has no times', () => {
  expect([...vitestTimes(path.join(folder, 'none')), ...playwrightTimes(path.join(folder, 'none'))]).toEqual([])
})

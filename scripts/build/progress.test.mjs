import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { ASSEMBLING, startBuildProgress, withStatusLine } from './progress.mjs'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }))
afterEach(() => void vi.useRealTimers())

const NEXT_LINES = ['Collecting page data', 'Generating static pages', 'Finalizing page optimization']

test('a log gets a line for each step, and one every 30 seconds', () => {
  const lines = []
  const progress = startBuildProgress({ log: (line) => lines.push(line) })
  vi.advanceTimersByTime(45_000)
  for (const line of [NEXT_LINES[0], NEXT_LINES[1], 'a warning', NEXT_LINES[1], NEXT_LINES[2], ASSEMBLING]) progress.onLine(`  ${line} ...`)
  progress.stop()
  vi.advanceTimersByTime(60_000)
  expect(lines).toEqual([
    'step 1 of 5: compiling, which takes longest · 0 s',
    'step 1 of 5: compiling, which takes longest · 30 s',
    'step 2 of 5: checking routes · 45 s',
    'step 3 of 5: prerendering pages · 45 s',
    'step 4 of 5: collecting server files · 45 s',
    'step 5 of 5: minifying · 45 s',
  ])
})

test('the installed Next.js prints the lines that start the steps', () => {
  const source = readFileSync(createRequire(import.meta.url).resolve('next/dist/build/index.js'), 'utf8')
  for (const line of NEXT_LINES) expect(source.includes(line), line).toBe(true)
})

test('a terminal shows one status line below other output, until the build ends', () => {
  let written = ''
  const { write, setStatus } = withStatusLine({ isTTY: true, columns: 23, write: (text) => (written += text) }, {})
  const screen = () => written.split('\n').map((line) => line.split('\r\u001b[K').at(-1))
  const progress = startBuildProgress({ log: write, setStatus })
  vi.advanceTimersByTime(2_000)
  write('database ready\n')
  expect(screen()).toEqual(['database ready', 'step 1 of 5: compiling'])
  progress.stop()
  write('build ready\n')
  expect(screen()).toEqual(['database ready', 'build ready', ''])
})

test('a pipe and a dumb terminal have no status line', () => {
  expect(withStatusLine({ write() {} }, {}).setStatus).toBeUndefined()
  expect(withStatusLine({ write() {}, isTTY: true }, { TERM: 'dumb' }).setStatus).toBeUndefined()
})

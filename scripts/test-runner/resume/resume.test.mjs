import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { add } from '../count.mjs'
import { checkPhase, preparationPhase } from '../phases.mjs'
import { runProgram } from '../run-program.mjs'
import { RUN_ERROR_LINE, readResultLines } from './result-lines.mjs'
import { makeResumable } from './resume.mjs'

const FILES = ['a', 'b', 'c']

/** This program stands for a test runner. It logs each file that it runs, and `.plan` says which one fails, crashes or is edited. */
const RUNNER = `const fs = require('fs')
const [root, ...files] = process.argv.slice(1)
const plan = JSON.parse(fs.readFileSync(root + '/.plan', 'utf8'))
for (const file of files) {
  fs.appendFileSync(root + '/.log', file + ' ')
  if (plan.edits === file) fs.appendFileSync(root + '/' + file, 'edited')
  const failed = plan.fails === file ? 1 : 0
  if (failed) process.exitCode = 1
  console.log('FILE RESULT ' + JSON.stringify({ file, count: { passed: 2, failed, skipped: 0 } }))
  if (plan.stopsAfter === file) break
}
if (plan.hasError) console.log('${RUN_ERROR_LINE}')
if (plan.crashes) process.exitCode = 1`

function createProject() {
  const root = mkdtempSync(path.join(os.tmpdir(), 'phat-resume-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  vi.spyOn(console, 'log').mockImplementation(() => {})
  execFileSync('git', ['init', '--quiet'], { cwd: root })
  const write = (file, text) => writeFileSync(path.join(root, file), text)
  write('.gitignore', '.plan\n.log\n.cache\n')
  for (const file of FILES) write(file, file)
  const argsOf = (...files) => ['-e', RUNNER, root, ...files]
  const tests = {
    name: 'tests',
    args: argsOf(...FILES),
    async select({ only = FILES, except }) {
      const files = only.filter((file) => !except.includes(file))
      return files.length > 0 ? argsOf(...files) : undefined
    },
    read({ code, output }) {
      const count = add(readResultLines(output).map((result) => result.count))
      return { count: { ...count, failed: Math.max(count.failed, code) }, failures: [], times: [] }
    },
  }
  const logging = (name) => ({ name, args: ['-e', `require('fs').appendFileSync(process.argv[1] + '/.log', '${name} ')`, root] })
  const build = logging('build')
  build.args[1] += `; process.exitCode = require('fs').readFileSync(process.argv[1] + '/.plan', 'utf8').includes('buildFails') ? 1 : 0`
  const stages = [[[checkPhase(logging('lint'))]], [[preparationPhase(build), tests]]]

  async function run(plan = {}) {
    write('.plan', JSON.stringify(plan))
    write('.log', '')
    const counts = []
    for (const phase of makeResumable(stages, root).flat(2))
      counts.push(phase.read(await (phase.run?.(() => {}) ?? runProgram(phase))).count)
    const { passed, failed } = add(counts)
    return { ran: readFileSync(path.join(root, '.log'), 'utf8').trim(), passed, failed }
  }
  return { run, write }
}

const EVERYTHING = { ran: 'lint build a b c', passed: 8, failed: 0 }

test('a stopped run continues with the remaining files, and counts the earlier passes once', async () => {
  const { run } = createProject()
  await run({ stopsAfter: 'a' })
  expect(await run()).toEqual({ ran: 'build b c', passed: 8, failed: 0 })
  expect(await run()).toEqual({ ran: 'build', passed: 8, failed: 0 })
})

test('a pass counts only for the same tree and seed', async () => {
  const { run, write } = createProject()
  expect(await run()).toEqual(EVERYTHING)
  write('untracked', '')
  expect(await run()).toEqual(EVERYTHING)
  vi.stubEnv('PHAT_TEST_SEED', 'another')
  expect(await run()).toEqual(EVERYTHING)
})

test('a file that failed runs first and only once, also on another tree', async () => {
  const { run, write } = createProject()
  await run({ fails: 'c' })
  expect(await run({ fails: 'c' })).toEqual({ ran: 'build c', passed: 8, failed: 1 })
  write('c', 'fixed')
  expect(await run()).toEqual({ ...EVERYTHING, ran: 'build c lint a b' })
})

test.each([
  ['a crash', { crashes: true }, 'build a b c'],
  ['an error of the run beside a failed file', { hasError: true, fails: 'c' }, 'build c a b'],
  ['a failed build', { buildFails: true }, 'build a b c'],
])('%s leaves no pass of its attempt', async (_, plan, ran) => {
  const { run } = createProject()
  expect(await run(plan)).toMatchObject({ failed: 1 })
  expect(await run()).toEqual({ ...EVERYTHING, ran })
})

test('results that arrive after an edit are not recorded for the earlier tree', async () => {
  const { run, write } = createProject()
  await run({ edits: 'b' })
  write('b', 'b')
  expect(await run()).toMatchObject({ ran: 'build a b c' })
})

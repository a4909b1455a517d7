import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { providePrograms } from './programs.mjs'

const root = path.resolve(import.meta.dirname, '../..')
const folder = `.cache/test-build-${process.pid}`
const source = path.join(root, folder, 'say.ts')
const provide = (options) => providePrograms(root, { programs: { say: `${folder}/say.ts` }, into: `${folder}/dist`, ...options })
const run = () => execFileSync(process.execPath, [path.join(root, folder, 'dist/say.js')], { encoding: 'utf8' }).trim()

/** Writes the program as if that was a while ago. */
function write(text, secondsAgo) {
  writeFileSync(source, `const said: string = '${text}'\nconsole.log(said)`)
  const at = Date.now() / 1000 - secondsAgo
  utimesSync(source, at, at)
}

beforeAll(() => mkdirSync(path.join(root, folder), { recursive: true }))
afterAll(() => rmSync(path.join(root, folder), { recursive: true, force: true }))

test('a program is built again when its source changed, and only then', async () => {
  write('one', 20)
  await provide()
  expect(run()).toBe('one')
  writeFileSync(path.join(root, folder, 'dist/say.js'), `console.log('left alone')`)
  await provide()
  expect(run()).toBe('left alone')
  write('two', 10)
  await provide()
  expect(run()).toBe('two')
})

test('a source that changes while it is built is built again', async () => {
  write('half', -5)
  await provide()
  writeFileSync(path.join(root, folder, 'dist/say.js'), `console.log('stale')`)
  await provide()
  expect(run()).toBe('half')
})

test('a child process builds a program, and passes on why it could not', async () => {
  write('child', 30)
  expect(await provide({ inChildProcess: true })).toBe(path.join(root, folder, 'dist'))
  expect(run()).toBe('child')
  write("unclosed'", 40)
  await expect(provide({ inChildProcess: true })).rejects.toThrow(/^Build failed with 1 error:\n.*say\.ts:1:/)
})

test('a production install of a clone has the tools that build it', () => {
  const args = ['ls', 'esbuild', '--omit=dev', '--depth=0', '--json']
  const { dependencies } = JSON.parse(
    execFileSync('npm', args, { cwd: root, env: { ...process.env, NODE_ENV: 'production' }, encoding: 'utf8' }),
  )
  expect(Object.keys(dependencies ?? {})).toEqual(['esbuild'])
})

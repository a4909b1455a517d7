import { execFile, execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { provideVersion } from './provide-version.mjs'

/** Creates a repository of two commits, whose build appends a line to the file `builds` beside it. */
function createRepository() {
  const parent = mkdtempSync(path.join(os.tmpdir(), 'phat-version-'))
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }))
  const [root, builds] = [path.join(parent, 'repository'), path.join(parent, 'builds')]
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.invalid', ...args], { cwd: root, encoding: 'utf8' }).trim()
  mkdirSync(root)
  const scripts = { build: `mkdir -p node_modules && echo built >> '${builds}'` }
  writeFileSync(path.join(root, 'package.json'), JSON.stringify({ name: 'old', scripts }))
  writeFileSync(path.join(root, 'package-lock.json'), JSON.stringify({ lockfileVersion: 3, packages: { '': { name: 'old' } } }))
  git('init', '--quiet')
  git('add', '.')
  for (const message of ['first', 'second']) git('commit', '--quiet', '--allow-empty', '--message', message)
  return { parent, root, builds, git, first: git('rev-parse', 'HEAD~') }
}

test('concurrent callers share one build', async () => {
  const { parent, root, builds, first } = createRepository()
  const module = JSON.stringify(new URL('provide-version.mjs', import.meta.url))
  const code = `import(${module}).then(({ provideVersion }) => console.log(provideVersion(...process.argv.slice(1))))`
  const call = () => promisify(execFile)(process.execPath, ['-e', code, root, first], { env: { ...process.env, XDG_CACHE_HOME: parent } })
  const folder = path.join(parent, 'phat-bricks/versions', first)
  for (const { stdout } of await Promise.all([call(), call(), call()])) expect(stdout.trim().split('\n').at(-1)).toBe(folder)
  expect(readFileSync(builds, 'utf8')).toBe('built\n')
  expect(existsSync(path.join(folder, 'package.json'))).toBe(true)
})

test('a shallow clone is told to fetch its history', () => {
  const { parent, root, git, first } = createRepository()
  git('clone', '--quiet', '--depth=1', `file://${root}`, '../shallow')
  expect(() => provideVersion(path.join(parent, 'shallow'), first)).toThrow('git fetch --unshallow')
  expect(() => provideVersion(root, 'no-such-commit')).toThrow('nor a commit of this clone')
})

import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { commandOf } from './process-info.mjs'
import { hashSources, buildIfChanged as provideWeb } from './web.mjs'

let folder

beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'phat-supervisor-'))
})

afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** What a process that builds says of itself. */
const lockOf = ({ pid }, command = commandOf(pid)) => put('.cache/build.lock', JSON.stringify({ pid, command }))
const buildIfChanged = (root, build) => provideWeb(root, build, { shared: path.join(folder, 'shared') })
const at = (...parts) => path.join(folder, ...parts)

function put(file, text) {
  mkdirSync(path.dirname(at(file)), { recursive: true })
  writeFileSync(at(file), text)
}

/** A process that does nothing until it is ended. */
function idle(name = 'idle.mjs') {
  put(name, 'setInterval(() => {}, 1000)')
  return spawn(process.execPath, [at(name)], { detached: true, stdio: 'ignore' })
}

const build = (says) => async () => {
  put('dist/web/server.js', says)
}

beforeEach(() => {
  put('app/page.tsx', 'one')
  put('package-lock.json', '{}')
})

test('the build is made once for the same sources, and again when they changed', async () => {
  expect(await buildIfChanged(folder, build('first'))).toBe(true)
  expect(await buildIfChanged(folder, build('second'))).toBe(false)
  put('app/page.tsx', 'two')
  expect(await buildIfChanged(folder, build('third'))).toBe(true)
  expect(readFileSync(at('dist/web/server.js'), 'utf8')).toBe('third')
})

test('a build that failed is tried again', async () => {
  const broken = async () => {
    put('dist/web/server.js', 'half')
    throw new Error('no')
  }
  await expect(buildIfChanged(folder, broken)).rejects.toThrow('no')
  expect(await buildIfChanged(folder, build('mended'))).toBe(true)
})

test('while another process builds the same, it waits, and does not build again', async () => {
  const other = idle()
  try {
    // In its first moment a process has no command line.
    await expect.poll(() => commandOf(other.pid), { timeout: 10_000 }).toContain('idle.mjs')
    lockOf(other)
    const waiting = buildIfChanged(folder, build('mine'))
    await sleep(300)
    put('dist/web/server.js', 'theirs')
    put('dist/web-sources', hashSources(folder))
    rmSync(at('.cache/build.lock'))
    expect(await waiting).toBe(false)
  } finally {
    other.kill('SIGKILL')
  }
})

test('the lock of a builder that is gone does not hold it up', async () => {
  const other = idle('builder.mjs')
  lockOf(other)
  other.kill('SIGKILL')
  await new Promise((resolve) => other.once('close', resolve))
  expect(await buildIfChanged(folder, build('after'))).toBe(true)
})

test('neither does a lock whose process number belongs to another program by now', async () => {
  const other = idle()
  try {
    lockOf(other, 'node phat.mjs start')
    expect(await buildIfChanged(folder, build('after'))).toBe(true)
  } finally {
    other.kill('SIGKILL')
  }
})

test('the build does not depend on tests, but on names, contents and the lockfile', () => {
  const before = hashSources(folder)
  put('app/page.test.tsx', 'a test')
  expect(hashSources(folder)).toBe(before)
  put('package-lock.json', '{"a":1}')
  expect(hashSources(folder)).not.toBe(before)
})

test('other packages build it anew, and none at all leave it as it is', async () => {
  put('node_modules/next/package.json', '{}')
  put('node_modules/.package-lock.json', 'one')
  await buildIfChanged(folder, build('first'))
  put('node_modules/.package-lock.json', 'two')
  expect(await buildIfChanged(folder, build('second'))).toBe(true)
  rmSync(at('node_modules'), { recursive: true })
  expect(await buildIfChanged(folder, build('third'))).toBe(false)
})

test('a second clone takes what the first one built of equal sources, and builds what differs', async () => {
  await buildIfChanged(folder, build('first'))
  const clone = at('clone')
  for (const file of ['app/page.tsx', 'package-lock.json']) {
    mkdirSync(path.dirname(path.join(clone, file)), { recursive: true })
    writeFileSync(path.join(clone, file), readFileSync(at(file)))
  }
  const never = () => Promise.reject(new Error('built again'))
  expect(await buildIfChanged(clone, never)).toBe(false)
  expect(readFileSync(path.join(clone, 'dist/web/server.js'), 'utf8')).toBe('first')
  writeFileSync(path.join(clone, 'app/page.tsx'), 'two')
  await expect(buildIfChanged(clone, never)).rejects.toThrow('built again')
})

test('what was built while its sources changed is neither kept nor shared', async () => {
  const changing = async () => {
    await build('mixed')()
    put('app/page.tsx', 'two')
  }
  expect(await buildIfChanged(folder, changing)).toBe(true)
  put('app/page.tsx', 'one')
  expect(await buildIfChanged(folder, build('whole'))).toBe(true)
  expect(readFileSync(at('dist/web/server.js'), 'utf8')).toBe('whole')
})

test('a process that is ended while it builds leaves no lock', async () => {
  const script = `import { buildIfChanged } from '${new URL('web.mjs', import.meta.url)}'
    await buildIfChanged(process.cwd(), () => process.exit(130), { shared: 'shared' })`
  const child = spawn(process.execPath, ['--input-type=module', '-e', script], { cwd: folder })
  expect(await new Promise((resolve) => child.once('close', resolve))).toBe(130)
  expect(readdirSync(at('.cache'))).toEqual([])
})

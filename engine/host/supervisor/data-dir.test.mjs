import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { createPortAllocator, lockDataDir, openProcessRegistry, prepareDataDir } from './data-dir'
import { commandOf, isAlive } from './processes'

let folder

beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'phat-supervisor-'))
})

afterEach(() => rmSync(folder, { recursive: true, force: true }))

const at = (...parts) => path.join(folder, ...parts)

function put(file, text) {
  mkdirSync(path.dirname(at(file)), { recursive: true })
  writeFileSync(at(file), text)
}

/** Spawns a process that does nothing until it is killed. */
async function idle(name = 'idle.mjs') {
  put(name, 'setInterval(() => {}, 1000)')
  const child = spawn(process.execPath, [at(name)], { detached: true, stdio: 'ignore' })
  // A process has no command line for a moment after the spawn.
  await expect.poll(() => commandOf(child.pid)).toContain(name)
  return child
}

test('a second instance is refused and told where the first one is', async () => {
  const other = await idle('start.mjs')
  try {
    put('instance.json', JSON.stringify({ pid: other.pid, address: 'http://127.0.0.1:3000' }))
    expect(() => lockDataDir(folder)).toThrow(/already running here at http:\/\/127\.0\.0\.1:3000/)
  } finally {
    other.kill('SIGKILL')
  }
})

test('the lock of a process that is gone is taken over', async () => {
  const other = await idle('start.mjs')
  put('instance.json', JSON.stringify({ pid: other.pid }))
  other.kill('SIGKILL')
  await new Promise((resolve) => other.once('close', resolve))
  lockDataDir(folder)
  expect(JSON.parse(readFileSync(at('instance.json'), 'utf8')).pid).toBe(process.pid)
})

test('the lock of a process number that is now another program is taken over', async () => {
  const other = await idle('something-else.mjs')
  try {
    put('instance.json', JSON.stringify({ pid: other.pid }))
    lockDataDir(folder)
    expect(isAlive(other.pid)).toBe(true)
  } finally {
    other.kill('SIGKILL')
  }
})

test('after a reboot another installation with the numbers of this one is left alone, and no obstacle', async () => {
  const other = await idle('start.mjs')
  try {
    const noted = { pid: other.pid, birth: 'another boot 7' }
    put('instance.json', JSON.stringify(noted))
    put('processes.json', JSON.stringify({ engine: { ...noted, mark: 'start.mjs' } }))
    lockDataDir(folder).release()
    expect(await openProcessRegistry(folder).stopOrphans()).toEqual([])
    expect(isAlive(other.pid)).toBe(true)
  } finally {
    other.kill('SIGKILL')
  }
})

test('a damaged lock is taken over', () => {
  put('instance.json', '{"pid": 1')
  expect(() => lockDataDir(folder)).not.toThrow()
})

test('a folder that cannot be made or written is named, with what to do', () => {
  put('occupied', '')
  expect(() => prepareDataDir(at('occupied/.phat'))).toThrow(/Cannot write to .*\.phat.*PHAT_DIR=/s)
})

test('ports last from one start to the next, unless somebody else took them', async () => {
  const first = await createPortAllocator(folder)('chain')
  expect(await createPortAllocator(folder)('chain')).toBe(first)
  const holder = net.createServer().listen(first, '127.0.0.1')
  await new Promise((resolve) => holder.once('listening', resolve))
  expect(await createPortAllocator(folder)('chain')).not.toBe(first)
  holder.close()
})

test('parts asked for at the same moment get different ports, which are not ephemeral', async () => {
  const portFor = createPortAllocator(folder)
  const ports = await Promise.all(['a', 'b', 'c', 'd'].map(portFor))
  expect(new Set(ports).size).toBe(4)
  expect(Math.max(...ports)).toBeLessThan(32_768)
})

test('what runs is known also while it cannot be written down, and written down once it can be', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => vi.useRealTimers())
  const home = at('home')
  const processes = openProcessRegistry(home)
  processes.set('engine', process.pid, 'node')
  processes.set('web', process.pid, 'node')
  expect(await createPortAllocator(home)('chain')).toBeGreaterThan(0)
  mkdirSync(home)
  vi.runOnlyPendingTimers()
  expect(Object.keys(JSON.parse(readFileSync(at('home/processes.json'), 'utf8')))).toEqual(['engine', 'web'])
})

test('what a killed start left is ended, and a stranger with its number is not', async () => {
  const left = await idle('engine.mjs')
  const stranger = await idle('stranger.mjs')
  try {
    const processes = openProcessRegistry(folder)
    processes.set('engine', left.pid, 'engine.mjs')
    processes.set('chain', stranger.pid, 'anvil')
    expect(await processes.stopOrphans()).toEqual(['engine'])
    expect(isAlive(left.pid)).toBe(false)
    expect(isAlive(stranger.pid)).toBe(true)
  } finally {
    stranger.kill('SIGKILL')
  }
})

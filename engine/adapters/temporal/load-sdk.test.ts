import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { loadSdk } from './load-sdk'

let root: string
beforeEach(() => {
  root = mkdtempSync(path.join(os.tmpdir(), 'phat-sdk-'))
  return () => rmSync(root, { recursive: true })
})

function write(file: string, text: string) {
  mkdirSync(path.dirname(path.join(root, file)), { recursive: true })
  writeFileSync(path.join(root, file), text)
}

function install(folder: string, version = '1.28.0', names = ['worker', 'client', 'activity']) {
  for (const name of names) {
    write(`${folder}/@temporalio/${name}/package.json`, JSON.stringify({ version }))
    write(`${folder}/@temporalio/${name}/index.js`, `exports.name = '${name}'`)
  }
}

const load = (program: string) => loadSdk(path.join(root, program))
const LOADED = { worker: { name: 'worker' }, client: { name: 'client' }, activity: { name: 'activity' } }
const fault = (message: string, remedy = '') =>
  expect.objectContaining({
    code: 'temporal_sdk_missing',
    message: expect.stringContaining(message),
    remedy: expect.stringContaining(remedy),
  })

test('a clone uses the pinned SDK, and says how to install it', () => {
  write('packaging/temporal/package.json', '{}')
  expect(() => load('dist/phat.js')).toThrow(fault('is not installed', `npm ci --prefix ${path.join(root, 'packaging/temporal')}`))
  install('packaging/temporal/node_modules')
  expect(load('dist/phat.js')).toEqual(LOADED)
})

test('a local install uses the packages beside it, and says how to install them', () => {
  const program = 'node_modules/phat-bricks/dist/phat.js'
  expect(() => load(program)).toThrow(fault('is not installed', 'npm install @temporalio/worker @temporalio/client'))
  install('node_modules')
  expect(load(program)).toEqual(LOADED)
})

test('a global install uses the global packages, which keep their dependencies inside them', () => {
  install('lib/node_modules', '1.30.1', ['worker', 'client'])
  install('lib/node_modules/@temporalio/worker/node_modules', '1.30.1', ['activity'])
  expect(load('lib/node_modules/phat-bricks/dist/phat.js')).toEqual(LOADED)
})

test('an old SDK, packages of different versions and one that cannot be loaded are named', () => {
  install('old/node_modules', '1.11.0')
  expect(() => load('old/phat.js')).toThrow(fault('has version 1.11.0, and 1.28 or a later 1.x is needed'))
  install('mixed/node_modules')
  install('mixed/node_modules', '1.29.0', ['client'])
  expect(() => load('mixed/phat.js')).toThrow(fault('1.28.0 and 1.29.0'))
  install('broken/node_modules')
  write('broken/node_modules/@temporalio/worker/index.js', `throw new Error('No prebuilt module')`)
  expect(() => load('broken/phat.js')).toThrow(fault('No prebuilt module'))
})

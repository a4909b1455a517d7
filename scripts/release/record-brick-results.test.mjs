import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { digestOf } from './record-brick-results/run-input.mjs'
import { openStore } from './record-brick-results/store.mjs'
import { recordBrickResults, recordUnreleased } from './record-brick-results.mjs'

let folder
let store
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'phat-record-'))
  store = openStore(folder)
  store.appendInputs('scale', [inputOf(1), inputOf(1, { unknown: true })])
})
afterEach(() => rmSync(folder, { recursive: true }))

const inputOf = (value, settings = {}) => ({ method: 'execute', settings, calls: [[{ inputs: { value } }]] })
const digestFor = (value) => digestOf([{ returns: { value } }])

/** Writes a package whose only brick has one version for each factor. */
function writePackage(...factors) {
  const packageFolder = mkdtempSync(path.join(folder, 'package-'))
  mkdirSync(path.join(packageFolder, 'dist'))
  writeFileSync(path.join(packageFolder, 'package.json'), '{ "type": "module" }')
  writeFileSync(
    path.join(packageFolder, 'dist/run-script-AAAAAAAA.js'),
    `const config = { safeParse: () => ({ success: true, data: {} }) }
    const bricks = [${factors}].map((factor, at) => ({ id: 'scale', version: at + 1, config, execute: ({ inputs }) => ({ value: inputs.value * factor }) }))
    const Fault = Error, parseLossless = JSON.parse, parseType = null, refuseValue = null, runScript = null
    export { bricks, Fault, parseLossless, parseType, refuseValue, runScript }`,
  )
  return packageFolder
}
const record = (...factors) => recordBrickResults({ name: '1.0.0', packageFolder: writePackage(...factors), resultsFolder: folder })

test('a package is recorded without the inputs whose settings it lacks, and later gains the digests of new inputs', async () => {
  await record(2)
  store.appendInputs('scale', [inputOf(5)])
  expect(await record(2)).toEqual({ versions: 1, added: 1 })
  expect(store.readDigests('1.0.0')).toEqual({ 'scale@1': [digestFor(2), '', digestFor(10)] })
})

test('a package that gives another result or lacks a version is refused, and nothing is written', async () => {
  await record(2, 3)
  const before = store.readDigests('1.0.0')
  store.appendInputs('scale', [inputOf(5)])
  await expect(record(2, 4)).rejects.toThrow('scale@2 gives another result for input 0')
  await expect(record(2)).rejects.toThrow('it lacks scale@2')
  expect(store.readDigests('1.0.0')).toEqual(before)
})

test('only the versions that no release has can be recorded again', async () => {
  await record(2)
  await recordUnreleased({ cloneFolder: writePackage(2, 3), resultsFolder: folder })
  await recordUnreleased({ cloneFolder: writePackage(7, 4), resultsFolder: folder })
  expect(store.readDigests('unreleased')).toEqual({ 'scale@2': [digestFor(4), ''] })
  await record(2, 4)
  expect(store.readDigests('unreleased')).toEqual({})
})

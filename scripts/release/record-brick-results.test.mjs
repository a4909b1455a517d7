import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { digestResults } from './record-brick-results/digests.mjs'
import { openStore } from './record-brick-results/store.mjs'
import { recordBrickResults } from './record-brick-results.mjs'

let folder
let store
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'phat-record-'))
  store = openStore(folder)
  store.appendInputs('scale', [inputOf(1), inputOf(1, { unknown: true })])
})
afterEach(() => rmSync(folder, { recursive: true }))

const inputOf = (value, settings = {}) => ({ method: 'execute', settings, calls: [[{ inputs: { value } }]] })
const digestFor = (value) => digestResults([{ returns: { value } }], ['value'])

/** Writes a package whose only brick multiplies by a factor. */
function writePackage(version, factor) {
  const packageFolder = mkdtempSync(path.join(folder, 'package-'))
  mkdirSync(path.join(packageFolder, 'dist'))
  writeFileSync(path.join(packageFolder, 'package.json'), '{ "type": "module" }')
  writeFileSync(
    path.join(packageFolder, 'dist/run-script-AAAAAAAA.js'),
    `const config = { safeParse: () => ({ success: true, data: {} }) }
    const bricks = [{ id: 'scale', version: ${version}, config, outputs: { value: 'decimal' }, execute: ({ inputs }) => ({ value: inputs.value * ${factor} }) }]
    const Fault = Error, parseLossless = JSON.parse, parseType = null, refuseValue = null, runScript = null
    export { bricks, Fault, parseLossless, parseType, refuseValue, runScript }`,
  )
  return packageFolder
}
const record = (version, factor) => recordBrickResults({ packageFolder: writePackage(version, factor), resultsFolder: folder })

test('a package is recorded without the inputs whose settings it lacks', async () => {
  expect(await record(1, 2)).toBe(1)
  expect(store.readDigests()).toEqual({ 'scale@1': [digestFor(2), null] })
})

test('a release replaces the digests of its own versions, and keeps those of earlier ones', async () => {
  await record(1, 2)
  await record(2, 3)
  store.appendInputs('scale', [inputOf(5)])
  await record(2, 4)
  expect(store.readDigests()).toEqual({ 'scale@1': [digestFor(2), null], 'scale@2': [digestFor(4), null, digestFor(20)] })
})

// A test may replace only what is outside the product (such as the clock, HTTP, a chain, a wallet, or an operator’s node and its
// policy), and may spy on a port to the outside (such as the store) only to count its calls, to see what leaves the process, or to
// inject a failure or a delay.
// Any other stub fails on harmless refactorings, and misses faults in the wiring. This check finds only the stubs of our modules and of
// the objects that they export; a review must find the rest.
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'

/** The files that may stub one of our modules, each with its reason. */
const ALLOWED = {
  'app/_editor/save/merge-code.test.ts': 'Node.js cannot fail the download of a chunk, and another test file may have loaded it.',
  'app/_editor/state/lazy-compiler.test.ts': 'Test files share their modules, so only a spy shows whether this test loaded the compiler.',
}

const root = path.resolve(import.meta.dirname, '../..')
const OWN_MODULE = String.raw`['"](?:\.|@/)[^'"]*['"]`
const NAMESPACE_IMPORTS = [
  new RegExp(String.raw`import \* as (\w+) from ${OWN_MODULE}`, 'g'),
  new RegExp(String.raw`(\w+) = await import\(${OWN_MODULE}\)`, 'g'),
]
const MOCKED_MODULE = new RegExp(String.raw`\bvi\.(?:mock|doMock)\(\s*(?:import\()?${OWN_MODULE}|\bspyOn\(\s*await import\(${OWN_MODULE}`)

const NAMED_IMPORTS = new RegExp(String.raw`import \{([^}]*)\} from ${OWN_MODULE}(?<!\.fixture['"])`, 'g')

function stubsOwnModule(source) {
  const imported = [...NAMESPACE_IMPORTS, NAMED_IMPORTS].flatMap((pattern) => [...source.matchAll(pattern)])
  const names = imported.flatMap(([, list]) => list.match(/\w+/g) ?? [])
  return MOCKED_MODULE.test(source) || names.some((name) => new RegExp(String.raw`\bspyOn\(\s*${name}\b\s*(?:,|as\b)`).test(source))
}

// The examples are assembled, so that a search for stubs does not find this file.
const SPY = ['vi', 'spyOn'].join('.')
const MOCK = ['vi', 'mock'].join('.')

test.each([
  [`import * as runs from './runs'; ${SPY}(runs, 'endRun')`, true],
  [`import * as api from '@/app/_client/api'; ${SPY}(\n  api, 'callApi')`, true],
  [`const runs = await import('../runs'); ${SPY}(runs, 'endRun')`, true],
  [`import { chainOf, evmDestination } from '../evm'; ${SPY}(evmDestination, 'deliver')`, true],
  [`import { chain } from './chain.fixture'; ${SPY}(chain, 'call')`, false],
  [`${MOCK}('./runs')`, true],
  [`${MOCK}(import('@/engine/core'))`, true],
  [`import * as fs from 'node:fs'; ${SPY}(fs, 'statSync')`, false],
  [`import * as runs from './runs'; ${SPY}(console, 'log')`, false],
])('%j stubs one of our modules: %s', (source, expected) => {
  expect(stubsOwnModule(source)).toBe(expected)
})

test('only the listed tests stub one of our modules', () => {
  const patterns = ['test', 'spec', 'fixture'].flatMap((kind) => ['ts', 'tsx', 'mjs'].map((ending) => `*.${kind}.${ending}`))
  const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard', ...patterns], { cwd: root, encoding: 'utf8' })
    .trim()
    .split('\n')
    .filter((file) => existsSync(path.join(root, file)))
  const stubbing = files.filter((file) => stubsOwnModule(readFileSync(path.join(root, file), 'utf8')))
  const advice = 'Move the decision into a pure function, or test the wiring with the real store. CONTRIBUTING.md explains how.'
  expect(stubbing.sort(), advice).toEqual(Object.keys(ALLOWED).sort())
})

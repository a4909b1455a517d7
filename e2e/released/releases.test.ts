import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { checkVersions } from '../../scripts/release/release-list.mjs'
import { previousRelease, releases } from './releases.fixture'

const read = (file: string) => readFileSync(path.resolve(import.meta.dirname, '../..', file), 'utf8')
const { version } = JSON.parse(read('package.json'))
const HOW_TO_RECORD = 'Record a release with “npm run release:record”, as scripts/release/README.md describes.'

const FILES_OF_EVERY_RELEASE = ['evidence.json', 'expected.json', 'graphs.json', 'installation.tar.br', 'migrations.json']
const NEWER_FILES = [
  'bundles.json',
  'contracts-package.json',
  'digests.json',
  'init-project.json',
  'installation.backup',
  'interrupted/interrupted.json',
  'separate/paid-once.json',
]

test('every release has its fixtures, and the previous one has all that are recorded today', () => {
  const missing = releases.flatMap(({ commit, folder }) =>
    [...FILES_OF_EVERY_RELEASE, ...(commit === previousRelease.commit ? NEWER_FILES : [])]
      .filter((file) => !existsSync(path.join(folder, file)))
      .map((file) => `${commit}/${file}`),
  )
  expect(missing, HOW_TO_RECORD).toEqual([])
})

test('the version in package.json directly follows that of the previous release', () => {
  expect(checkVersions([...releases, { version, commit: 'package.json' }]), HOW_TO_RECORD).toEqual([])
})

test('the changelog has a heading for this version and for each recorded release, and for no other', () => {
  const notes = read('CHANGELOG.md')
  const headings = [...notes.matchAll(/^## (\d+\.\d+\.\d+)$/gm)].map(([, heading]) => heading)
  expect(headings, HOW_TO_RECORD).toEqual([...new Set([version, ...releases.map((release) => release.version).reverse()])])
})

test('the Helm chart and the Solidity package have the version in package.json', () => {
  expect(read('packaging/helm/Chart.yaml').match(/^(version|appVersion): .*/gm)).toEqual([`version: ${version}`, `appVersion: ${version}`])
  expect(JSON.parse(read('packaging/contracts/package.json')).version).toBe(version)
})

test.each([
  ['1.2.3', /already has/],
  ['1.4.0', /Record the release between/],
  ['1.3.1', /Record the release between/],
])('the version %s may not follow 1.2.3', (next, message) => {
  const sequence = [
    { version: '1.2.3', commit: 'a' },
    { version: next, commit: 'b' },
  ]
  expect(checkVersions(sequence)).toEqual([expect.stringMatching(message)])
})

import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'

const root = path.resolve(import.meta.dirname, '../..')
const read = (file) => readFileSync(path.join(root, file), 'utf8')
const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard'], { cwd: root, encoding: 'utf8' }).trim().split('\n')
const subfoldersOf = (parent) => [...new Set(files.flatMap((file) => new RegExp(`^${parent}/([^/]+)/`).exec(file)?.[1] ?? []))]

/** Each page, with the folders whose subfolders it must name. */
const GROUPS = {
  'app/README.md': ['app/_features'],
  'app/_editor/README.md': ['app/_editor'],
  'engine/adapters/README.md': ['engine/adapters'],
  'engine/analysis/README.md': ['engine/analysis'],
  'engine/host/README.md': ['engine/host'],
  'engine/protocol/README.md': ['engine/protocol'],
  'engine/runtime/README.md': ['engine/runtime'],
  'engine/workflow/README.md': ['engine/workflow'],
}

const pathsIn = (page) => [...read(page).matchAll(/`((?:app|bricks|e2e|engine|prisma|scripts)\/[^`]*)`/g)].map(([, mentioned]) => mentioned)
const isMissing = (mentioned) => !files.some((file) => file.startsWith(mentioned))

test.each(Object.entries(GROUPS))('%s names every folder of %j', (page, groups) => {
  const text = read(page)
  expect(groups.flatMap(subfoldersOf).filter((name) => !text.includes(`\`${name}\``))).toEqual([])
})

test.each(['ARCHITECTURE.md', 'scripts/build/README.md'])('every path that %s mentions exists', (page) => {
  expect(pathsIn(page).length).toBeGreaterThan(5)
  expect(pathsIn(page).filter(isMissing)).toEqual([])
})

test('every path exists in the READMEs of the engine', () => {
  const pages = files.filter((file) => /^engine\/.*README\.md$/.test(file))
  expect(pages.length).toBeGreaterThan(20)
  expect(pages.flatMap(pathsIn).filter(isMissing)).toEqual([])
})

/** Returns the paths in the tables of the map by subject. Each is written in full, and a folder ends with a slash. */
function pathsOnMap() {
  const [, map] = /^## Map by subject\n(.*?)^## /ms.exec(read('ARCHITECTURE.md'))
  const rows = map.split('\n').filter((line) => line.startsWith('|'))
  return rows.flatMap((row) => [...row.split('|')[2].matchAll(/`([^`]+)`/g)].map(([, mentioned]) => mentioned))
}

test('every path on the map exists', () => {
  expect(pathsOnMap().filter(isMissing)).toEqual([])
})

test.each([
  ['one level below engine/ or app/', /^(?:engine|app)\/[^/]+\//],
  ['two levels below engine/ or app/_*', /^(?:engine\/|app\/_)[^/]+\/[^/]+\//],
  ['of the kit', /^bricks\/kit\/[^/]+\//],
])('the map has every folder %s', (_, pattern) => {
  const sources = files.filter((file) => !file.includes('/__snapshots__/'))
  const folders = [...new Set(sources.flatMap((file) => pattern.exec(file) ?? []))]
  const paths = pathsOnMap()
  const isOnMap = (folder) => paths.some((mentioned) => mentioned.startsWith(folder))
  expect(folders.length).toBeGreaterThan(10)
  expect(folders.filter((folder) => !isOnMap(folder))).toEqual([])
})

test('every path exists in the READMEs that ARCHITECTURE.md links to', () => {
  const pages = [...read('ARCHITECTURE.md').matchAll(/\]\(([^)]+\/README\.md)\)/g)].map(([, page]) => page)
  expect(pages).toEqual(expect.arrayContaining(Object.keys(GROUPS)))
  expect(pages.flatMap(pathsIn).length).toBeGreaterThan(50)
  expect(pages.flatMap(pathsIn).filter(isMissing)).toEqual([])
})

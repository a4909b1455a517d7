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
  'ARCHITECTURE.md': ['app', 'engine'],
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

test('every path exists in the columns of the map that are relative to a folder', () => {
  const folders = ['engine/adapters/prisma', 'app/_server', 'app', 'engine/cli']
  const rows = read('ARCHITECTURE.md')
    .split('\n')
    .map((line) => line.split('|').slice(4, -1))
    .filter((cells) => cells.length === folders.length)
  const paths = rows.flatMap((cells) =>
    cells.flatMap((cell, column) => [...cell.matchAll(/`([^`]+)`/g)].map(([, name]) => `${folders[column]}/${name}`)),
  )
  expect(paths.length).toBeGreaterThan(50)
  expect(paths.filter(isMissing)).toEqual([])
})

test('every path exists in the READMEs that ARCHITECTURE.md links to', () => {
  const pages = [...read('ARCHITECTURE.md').matchAll(/\]\(([^)]+\/README\.md)\)/g)].map(([, page]) => page)
  expect(['ARCHITECTURE.md', ...pages]).toEqual(expect.arrayContaining(Object.keys(GROUPS)))
  expect(pages.flatMap(pathsIn).length).toBeGreaterThan(50)
  expect(pages.flatMap(pathsIn).filter(isMissing)).toEqual([])
})

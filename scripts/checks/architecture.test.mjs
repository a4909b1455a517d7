import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'

const root = path.resolve(import.meta.dirname, '../..')
/** Every subfolder of these must be described; '' is the repository's root. */
const DIVIDED = ['', 'app', 'app/_editor', 'bricks', 'e2e', 'engine', 'engine/runtime', 'scripts']

const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard'], { cwd: root, encoding: 'utf8' }).trim().split('\n')
const isBrick = (/** @type {string} */ folder) => folder.startsWith('bricks/') && files.includes(`${folder}/example.json`)

const folders = new Set(
  DIVIDED.flatMap((parent) => {
    const depth = parent === '' ? 0 : parent.split('/').length
    return files
      .filter((file) => parent === '' || file.startsWith(`${parent}/`))
      .map((file) => file.split('/'))
      .filter((parts) => parts.length > depth + 1)
      .map((parts) => parts.slice(0, depth + 1).join('/'))
  }).filter((folder) => !folder.startsWith('.') && !DIVIDED.includes(folder) && !isBrick(folder)),
)

const text = readFileSync(path.join(root, 'ARCHITECTURE.md'), 'utf8')
const [, stages = '', list = ''] = /## Stages\n(.*?)## Folders\n(.*?)\n## /s.exec(text) ?? []
const named = [
  ...[...stages.matchAll(/^\| `([\w-]+)` \|/gm)].map(([, stage]) => `engine/${stage}`),
  ...[...list.matchAll(/^(\S+)\/ /gm)].flatMap(([, folder = '']) => (folder === 'bricks/<id>' ? [] : [folder])),
]

test('ARCHITECTURE.md describes every folder', () => {
  const unnamed = [...folders].filter((folder) => !named.some((name) => name === folder || name.startsWith(`${folder}/`)))
  expect(unnamed).toEqual([])
})

test('ARCHITECTURE.md describes no folder that does not exist', () => {
  expect(named.filter((name) => !files.some((file) => file.startsWith(`${name}/`)))).toEqual([])
})

test('every path that ARCHITECTURE.md mentions exists', () => {
  const paths = [...text.matchAll(/`((?:app|bricks|e2e|engine|prisma|scripts)\/[^`]*)`/g)].map(([, mentioned]) => mentioned)
  expect(paths.length).toBeGreaterThan(30)
  expect(paths.filter((mentioned) => !files.some((file) => file.startsWith(mentioned)))).toEqual([])
})

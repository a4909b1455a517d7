import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'

const root = path.resolve(import.meta.dirname, '../..')
/** Folders whose own folders are rooms; '' is the checkout. */
const DIVIDED = ['', 'app', 'app/_editor', 'bricks', 'e2e', 'engine', 'scripts']

const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard'], { cwd: root, encoding: 'utf8' }).trim().split('\n')
const isBrick = (/** @type {string} */ folder) => folder.startsWith('bricks/') && files.includes(`${folder}/example.json`)

const rooms = new Set(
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
const [, road = '', list = ''] = /## The road\n(.*?)## Rooms\n(.*?)\n## /s.exec(text) ?? []
const named = [
  ...[...road.matchAll(/^\| `([\w-]+)` \|/gm)].map(([, stage]) => `engine/${stage}`),
  ...[...list.matchAll(/^(\S+)\/ /gm)].flatMap(([, folder = '']) => (folder === 'bricks/<id>' ? [] : [folder])),
]

test('ARCHITECTURE.md names every room: what a new folder is for stands there', () => {
  const unnamed = [...rooms].filter((room) => !named.some((name) => name === room || name.startsWith(`${room}/`)))
  expect(unnamed).toEqual([])
})

test('ARCHITECTURE.md names no room that is not there', () => {
  expect(named.filter((name) => !files.some((file) => file.startsWith(`${name}/`)))).toEqual([])
})

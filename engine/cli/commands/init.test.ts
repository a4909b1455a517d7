import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { main } from '../main'

let folder: string
let printed: string
const read = (name: string) => readFileSync(path.join(folder, name), 'utf8')
const write = (name: string, text: string) => writeFileSync(path.join(folder, name), text)

beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'phat-init-'))
  printed = ''
  for (const level of ['log', 'error'] as const) vi.spyOn(console, level).mockImplementation((line) => (printed += line))
})
afterEach(() => rmSync(folder, { recursive: true }))

test('a new folder gets a project whose packages come only from tarballs', async () => {
  expect(await main(['init', path.join(folder, 'my feed')])).toBe(0)
  expect(JSON.parse(read('my feed/package.json'))).toEqual({ private: true, type: 'module' })
  expect(printed).toMatch(/^cd '.*my feed'\n#.*\nnpm install \.\/phat-bricks-[\d.]+\.tgz \.\/phat-bricks-contracts-[\d.]+\.tgz$/m)
  expect(printed).not.toMatch(/npx (?!--no-install)/)
  expect(read('my feed/.github/workflows/feed.yml').match(/\bnp[mx] .+/g)).toEqual(['npm ci'])
})

test('package.json is kept, and .gitignore is extended so that the key cannot be committed', async () => {
  write('package.json', '{}')
  write('.gitignore', 'node_modules/\r\nmine')
  expect(await main(['init', folder])).toBe(0)
  expect([read('package.json'), read('.gitignore')]).toEqual(['{}', 'node_modules/\r\nmine\n.phat/\n*.key\n'])
})

test('nothing is written if a source exists, and no source remains after a failed write', async () => {
  write('feed.test.ts', 'mine')
  expect(await main(['init', folder])).toBe(3)
  expect([readdirSync(folder), read('feed.test.ts')]).toEqual([['feed.test.ts'], 'mine'])
  mkdirSync(path.join(folder, 'other/.gitignore'), { recursive: true })
  expect(await main(['init', path.join(folder, 'other')])).toBe(3)
  expect(readdirSync(path.join(folder, 'other'))).not.toContain('feed.ts')
})

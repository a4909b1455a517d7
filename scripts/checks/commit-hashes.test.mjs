import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { expect, test } from 'vitest'
import { readReleases } from '../release/release-list.mjs'

const root = path.resolve(import.meta.dirname, '../..')

/** Tests name the folders of released data, and the manual keeps its published anchors. */
const PRODUCT = ['app', 'bricks', 'engine', ':!*.test.*', ':!*.fixture.*', ':!app/_features/docs/manual']

/** @param {string[]} args */
function git(...args) {
  const { stdout, stderr } = spawnSync('git', [...args, '--', ...PRODUCT], { cwd: root, encoding: 'utf8' })
  expect(stderr).toBe('')
  return stdout.split('\n').filter(Boolean)
}

test('the product’s source does not name the commit of a release', () => {
  const hashes = readReleases().map(({ commit }) => commit.slice(0, 7))
  const inText = git('grep', '--untracked', '-nIioF', ...hashes.flatMap((hash) => ['-e', hash]))
  const inNames = git('ls-files', '-co', '--exclude-standard').filter((file) => hashes.some((hash) => file.includes(hash)))
  expect([...inText, ...inNames], 'Name it after what it does, not after a release’s commit.').toEqual([])
})

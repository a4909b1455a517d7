import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { beforeAll, expect, onTestFinished, test } from 'vitest'
import { EXEMPTIONS, findUncovered } from '../../scripts/release/formats/coverage'
import { openFixtures } from '../../scripts/release/formats/fixture-formats'
import { findSourceFormats } from '../../scripts/release/formats/source-formats'
import { UNRELEASED_FOLDER } from '../../scripts/release/release-list.mjs'
import { readReleased, releases } from './releases.fixture'

const root = path.resolve(import.meta.dirname, '../..')
const HOW_TO_COVER = 'See “Add a format” in e2e/released/README.md.'
const hasTestedBy = existsSync(path.join(UNRELEASED_FOLDER, 'tested-by.json'))
const testedBy = hasTestedBy ? readReleased<Record<string, string>>(UNRELEASED_FOLDER, 'tested-by.json') : {}

let formats: string[]
let released: string[]

beforeAll(async () => {
  formats = await findSourceFormats(root)
  released = await openFixtures(releases.map(({ folder }) => folder))
}, 180_000)

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-formats-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
    writeFileSync(path.join(folder, file), text)
  }
  return folder
}

test('every stored or signed format has a fixture that the current code accepts, or an exemption', async () => {
  const tested = Object.entries(testedBy).flatMap(([format, file]) =>
    file.includes('.test.') && existsSync(path.join(root, file)) ? format : [],
  )
  expect(findUncovered(formats, [...released, ...(await openFixtures([UNRELEASED_FOLDER])), ...tested]), HOW_TO_COVER).toEqual([])
})

test('no exemption names a format that has a fixture or no longer exists', () => {
  const listed = [...Object.values(EXEMPTIONS).flat(), ...Object.keys(testedBy)]
  const outdated = listed.filter((format) => released.includes(format) || !formats.includes(format))
  expect(outdated, 'Remove these from scripts/release/formats/coverage.ts or tested-by.json.').toEqual([])
})

test('a new format of each kind is missed, unless it is only in a comment or a test', async () => {
  const source = folderWith({
    'app/new.tsx': "/** Unlike phat.comment/1. */\nconst FORMAT = 'phat.graph/99'",
    'bricks/new.test.ts': "hashOf('phat.test/1')",
    'engine/new.ts': "hashOf('phat.new-domain/1', 'group-gas')",
    'engine/adapters/prisma/retention/compression.ts': 'const ZSTD = 9\nBuffer.of(ZSTD)',
    'prisma/migrations/1_a/migration.sql': 'CREATE TABLE "gone" ();\nCREATE UNLOGGED TABLE "workers"."new" ();',
    'prisma/migrations/2_b/migration.sql': 'DROP TABLE "gone";',
  })
  const missed = ['feature:group-gas', 'packed-run:9', 'phat.graph/99', 'phat.new-domain/1', 'table:workers.new']
  expect(findUncovered(await findSourceFormats(source), [])).toEqual(missed)
})

test.each([
  ['pending/evidence-sealed.json', '"stakePha": 1000', '"stakePha": 1001', /rejects/],
  ['pending/proposal.json', '"nonce": 20000002', '"nonce": 20000003', /rejects/],
  ['digests.json', '"0x', '"0x0', /has changed/],
])('an altered %s is refused', async (file, from, to, message) => {
  const altered = readFileSync(path.join(import.meta.dirname, '2eb09880', file), 'utf8').replace(from, to)
  await expect(openFixtures([folderWith({ [path.basename(file)]: altered })])).rejects.toThrow(message)
})

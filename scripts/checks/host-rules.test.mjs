import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

/** Each expression with the replacement that its message names, or with none if it is allowed. */
const USES = [
  ['new URL(x)', 'parseUrl'],
  ['new URLSearchParams(x)', 'parseQuery'],
  ['z.url()', 'httpUrl'],
  ['new TextDecoder(x)', 'decodeText'],
  ['new Intl.DateTimeFormat(x)', 'findZone'],
  ['Temporal.Now', 'findZone'],
  ['x.getHours()', 'getUTCHours'],
  ['Date.parse(x)', 'parseDate'],
  ['x?.normalize()', 'comparableForm'],
  ['x.localeCompare(y)', 'Use <'],
  ['x.toLocaleString()', 'formatCount'],
  ['/\\p{Sc}/u', 'unicodePattern'],
  ['/\\P{L}/u', 'unicodePattern'],
  ["new RegExp(x, 'gu')", 'unicodePattern'],
  ['unicodePattern(/\\p{Sc}/u)'],
  ['/\\p{Cc}/u'],
  ['new Date(Date.UTC(2026, 1)).getUTCHours()'],
]

test('the linter refuses each of the host’s rules in a brick, and names its replacement', () => {
  const cwd = mkdtempSync(path.join(tmpdir(), 'phat-lint-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  for (const file of ['biome.json', '.gitignore', 'scripts/checks/host-rules.grit']) cpSync(file, path.join(cwd, file))
  mkdirSync(path.join(cwd, 'bricks/new'), { recursive: true })
  writeFileSync(path.join(cwd, 'bricks/new/index.ts'), USES.map(([use], at) => `export const use${at} = ${use}\n`).join(''))
  const biome = path.resolve('node_modules/@biomejs/biome/bin/biome')
  const { stderr } = spawnSync(process.execPath, [biome, 'lint', '--colors=off', 'bricks'], { cwd, encoding: 'utf8' })
  const diagnostics = stderr.split('index.ts:').map((text) => text.replace(/^.*│.*$/gm, ''))
  for (const [at, [use, replacement]] of USES.entries()) {
    const found = diagnostics.filter((text) => text.startsWith(`${at + 1}:`))
    expect(found, use).toEqual(replacement ? [expect.stringContaining(replacement)] : [])
  }
})

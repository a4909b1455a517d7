import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { writeCatalogue, writeLoaders } from './catalogue.mjs'
import { renderBrickIndex, renderErrorIndex, renderShortcuts } from './docs.mjs'
import { renderIcons } from './icons.mjs'
import { fillGenerated, wrapHelp } from './markdown.mjs'

let folder

beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'phat-generate-'))
})

afterEach(() => rmSync(folder, { recursive: true }))

function put(file, text = '') {
  mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
  writeFileSync(path.join(folder, file), text)
}

test('the catalogue lists every brick by name and leaves out the kit and folders without a definition', () => {
  for (const file of ['kit/index.ts', 'switch/index.ts', 'http-fetch/index.ts', 'cron/index.ts', 'notes/README.md', 'index.ts']) put(file)
  expect(writeCatalogue(folder)).toBe(`// Written by "npm run generate" from the folders beside it. Do not edit.
import cron from './cron'
import httpFetch from './http-fetch'
import switchBrick from './switch'

/** Every brick there is, by name. */
export const bricks = [cron, httpFetch, switchBrick] as const
`)
})

test('each brick can be loaded by its name alone', () => {
  for (const file of ['kit/index.ts', 'switch/index.ts', 'http-fetch/index.ts']) put(file)
  expect(writeLoaders(folder)).toContain(`{
  'http-fetch': () => import('./http-fetch'),
  switch: () => import('./switch'),
}
`)
})

test('the brick index links each brick under its kind, sorted by title', () => {
  const index = renderBrickIndex([
    { id: 'median', kind: 'agree', title: 'Median', summary: 'Takes the middle value.' },
    { id: 'chain-threshold', kind: 'trigger', title: 'State threshold', summary: 'Watches a value.' },
    { id: 'cron', kind: 'trigger', title: 'Cron', summary: 'Follows a schedule.' },
  ])
  expect(index.match(/^## .+|\[.+\]\(.+README\.md\)/gm)).toEqual([
    '## Triggers',
    '[Cron](cron/README.md)',
    '[State threshold](chain-threshold/README.md)',
    '## Agreement',
    '[Median](median/README.md)',
  ])
})

test('the icon list has the icon of every brick, each once', () => {
  const midpoint = { id: 'midpoint', icon: 'git-commit-horizontal' }
  const lines = renderIcons([midpoint, midpoint]).split('\n')
  expect(lines.filter((line) => /GitCommit/.test(line))).toEqual([
    '  GitCommitHorizontal,',
    "  'git-commit-horizontal': GitCommitHorizontal,",
  ])
})

test.each(['no-such-icon', 'Globe', 'index'])('the icon name %s is refused, with the brick that declares it', (icon) => {
  expect(() => renderIcons([{ id: 'midpoint', icon }])).toThrow(`The brick midpoint has the icon “${icon}”, which Lucide does not have.`)
})

test('an error’s text cannot break its table row or disappear as an HTML tag', () => {
  const codes = { bad_tag: { title: 'Bad tag', cause: 'a || b has\nan <Error>.', remedy: 'Write `<ok>`.' } }
  expect(renderErrorIndex([{ id: 'xml', title: 'XML', text: 'Parsing.', codes }])).toContain(
    '| `bad_tag`: Bad tag | a \\|\\| b has an \\<Error>. | Write `<ok>`. |\n',
  )
})

test('the shortcuts replace only the last section of the editor guide', () => {
  const commands = [
    { title: 'Redo', group: 'Edit', keys: ['Shift+Mod+Z', 'Mod+Y'] },
    { title: 'Share', group: 'Workflow' },
  ]
  const guide = renderShortcuts('# Editor\n\nText.\n\n## Keyboard shortcuts\nOutdated.\n', commands)
  expect(guide).toMatch(/^# Editor\n\nText\.\n\n## Keyboard shortcuts\n/)
  expect(guide).toContain('### Edit\n| command | keys |\n|---|---|\n| Redo | `Ctrl+Shift+Z` or `Ctrl+Y` |\n')
  expect(guide).not.toMatch(/Outdated|Share/)
  expect(renderShortcuts(guide, commands)).toBe(guide)
  expect(() => renderShortcuts(`${guide}\n## Added later\n`, commands)).toThrow('must be “## Keyboard shortcuts”')
})

test('a generated part replaces only the text between its markers, and needs both', () => {
  const page = (text) => `Before.\n<!-- generated:routes -->\n${text}<!-- /generated -->\nAfter.\n`
  const fill = (text) => fillGenerated('api.md', text, { routes: 'It costs $1.' })
  expect(fill(page('Outdated.\n'))).toBe(page('\nIt costs $1.\n\n'))
  expect(fill(fill(page('')))).toBe(fill(page('')))
  for (const text of ['', page('').replace('<!-- /generated -->', ''), page('').replace('routes', 'other'), page('') + page('')])
    expect(() => fill(text)).toThrow('api.md must have')
})

test('a help text is wrapped without losing a word, and an option’s description stays in its column', () => {
  expect(wrapHelp('Runs the workflow in FILE.\n\n  --json  print the result as JSON', 22)).toBe(
    'Runs the workflow in\nFILE.\n\n  --json  print the\n          result as\n          JSON',
  )
})

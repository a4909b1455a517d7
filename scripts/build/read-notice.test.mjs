import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readNotice } from './read-notice.mjs'

function textsOf(manifest, files = {}) {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-notice-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  for (const [file, text] of Object.entries({ 'package.json': JSON.stringify({ name: 'sample', ...manifest }), ...files }))
    writeFileSync(path.join(folder, file), text)
  return readNotice(folder).texts
}

test('a licence in the README is quoted with its copyright line', () => {
  const licence = 'Copyright Ada, 2014.\n\nPermission is hereby granted, free of charge'
  for (const rest of ['', '\n\n## Thanks\nTo all.'])
    expect(textsOf({ license: 'MIT' }, { 'README.md': `# sample\n\n#### LICENSE\n\n${licence}${rest}` })).toEqual([licence])
})

test('a package that only names its licence gets the standard text and its author, but no copyright line', () => {
  const text = textsOf({ license: 'MIT', author: { name: 'Ada' } }, { 'README.md': '# License\nMIT' }).join('\n')
  expect(text).toContain('Its author is Ada.')
  expect(text).toContain('Permission is hereby granted')
  expect(text).not.toMatch(/^Copyright/m)
})

test('a licence file that only links to the licence is kept, and completed', () => {
  const texts = textsOf({ license: '(Apache-2.0 OR MIT)' }, { LICENSE: 'See the web.' })
  expect(texts[0]).toBe('See the web.')
  expect(texts.at(-1)).toContain('TERMS AND CONDITIONS FOR USE, REPRODUCTION, AND DISTRIBUTION')
})

test.each([undefined, 'WTFPL', 'MIT AND WTFPL'])('the licence %s yields no text', (license) => {
  expect(textsOf({ license })).toEqual([])
})

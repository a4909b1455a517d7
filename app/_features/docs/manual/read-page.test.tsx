import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { anchorOf } from '@/app/_ui/display/heading-anchor'
import { Blocks } from '@/app/_ui/display/markdown-view'
import { hrefOf } from './pages'
import { readPage } from './read-page'

const picture = { src: 'data:,', width: 6, height: 4 }
const places = { hrefOf, pictureOf: (name: string) => (name === 'a.svg' ? picture : undefined) }

test('anchors are those of GitHub', () => {
  expect(anchorOf('Engine on another machine')).toBe('engine-on-another-machine')
  expect(anchorOf('`phat verify`, or “verify”?')).toBe('phat-verify-or-verify')
})

test('a page has its title, its sections and their plain text', () => {
  const { title, lead, sections } = readPage(
    '# Trust\n\nFor **all**.\n\n## Who `may`\n| a | b |\n|---|---|\n| 1 | `2` |\n\n### Then\n- x',
    places,
  )
  expect({ title, lead }).toEqual({ title: 'Trust', lead: 'For all.' })
  expect(sections).toEqual([
    { id: 'who-may', title: 'Who may', depth: 2, text: 'a b 1 2' },
    { id: 'then', title: 'Then', depth: 3, text: 'x' },
  ])
})

test('the markers of a generated part are neither shown nor searched', () => {
  const { tokens, lead } = readPage('# T\n\nBefore.\n<!-- generated:limits -->\n\nInside.\n\n<!-- /generated -->\n', places)
  expect(lead).toBe('Before. Inside.')
  expect(renderToStaticMarkup(<Blocks tokens={tokens} />)).not.toContain('generated')
})

test('links lead to pages of the app, and what it does not show is text', () => {
  const drawn = (markdown: string) => renderToStaticMarkup(<Blocks tokens={readPage(`# T\n\n${markdown}`, places).tokens} />)
  expect(drawn('[`x`](api.md#webhooks)')).toMatch(/href="\/docs\/api#webhooks".*<code[^>]*>x<\/code>/)
  expect(drawn('[x](../bricks/webhook/README.md)')).toContain('href="/docs/bricks/webhook"')
  expect(drawn('[x](../bricks/webhook/README.md#senders)')).toContain('href="/docs/bricks/webhook#senders"')
  expect(drawn('[x](../bricks/README.md)')).toContain('href="/docs/bricks"')
  expect(drawn('[x](../../bricks/webhook/README.md)')).toContain('href="/docs/bricks/webhook"')
  expect(drawn('[x](reference/limits.md)')).toContain('href="/docs/limits"')
  expect(drawn('[x](../backup.md#restore)')).toContain('href="/docs/backup#restore"')
  expect(drawn('[x](errors.md)')).toContain('href="/docs/errors"')
  expect(drawn('[x](errors.md#http_timeout)')).toContain('href="/docs/errors#http_timeout"')
  expect(drawn('[x](unknown.md)')).not.toContain('href')
  expect(drawn('[x](../engine/contracts/src)')).not.toMatch(/href|\]\(/)
  expect(drawn('## Who may\n')).toMatch(/<h2 id="who-may"/)
  expect(drawn('![two](a.svg)')).toContain('<img src="data:," width="6" height="4" alt="two"')
  expect(drawn('![two](https://elsewhere.example/a.svg)')).not.toContain('<img')
})

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { localProblem } from '@/app/_client/api'
import { PROBLEM_TYPE } from '@/app/_schemas/problem-type'
import { readTemplateFile } from '@/app/_server/templates/template-files'
import { emptyGraph, encodeShare } from '@/engine/core'
import { fileOf, nodeOf } from '../custom/library/custom-brick.fixture'
import { looksLikeLink } from './looks-like-link'
import { readImport } from './read-import'
import { resolveImport } from './resolve-import'
import { describeAudience } from './texts'

const PAYLOAD = encodeShare(emptyGraph('Rain'))
const BRICK = fileOf({ nodes: [nodeOf('code', 'script', { code: 'return 1' })] })
const [OUR_CID, THEIR_CID] = ['a', 'c'].map((letter) => `b${letter.repeat(58)}`)
const SETTINGS = 'threshold=0.7&_name=Mine'
const EDITOR = `/w/new?${new URLSearchParams({ template: 'eth-usd-demo', form: SETTINGS })}`
const FILLED = { name: 'Mine', nodes: expect.arrayContaining([expect.objectContaining({ config: expect.toSatisfy(hasThreshold) })]) }

function hasThreshold(config: object): boolean {
  return Object.values(config).includes('0.7')
}

let requested: string[]

/** This installation has the shipped templates and one stored workflow. */
async function respond(url: string): Promise<Response> {
  requested.push(url)
  const [area, id = ''] = url.split('/').slice(-2)
  const found = area === 'templates' ? (await readTemplateFile(id))?.template : id === OUR_CID && { graph: emptyGraph('Large') }
  if (found) return Response.json(found)
  const problem = localProblem(area === 'templates' ? 'template_unknown' : 'share_unknown', 404, 'Not found.', '')
  return new Response(JSON.stringify(problem), { status: 404, headers: { 'content-type': PROBLEM_TYPE } })
}

beforeEach(() => {
  requested = []
  vi.stubGlobal('fetch', respond)
})
afterEach(() => {
  vi.unstubAllGlobals()
  expect(requested.filter((url) => !url.startsWith('/api/v1/'))).toEqual([])
})

describe.each(['http://127.0.0.1:3000', 'https://bricks.example/tools/phat'])('a link of %s', (base) => {
  it.each([
    ['a shared workflow', `/s#${PAYLOAD}`, { name: 'Rain' }, undefined],
    ['a shared workflow, with a tracking parameter', `/s/?utm_source=chat#${PAYLOAD}`, { name: 'Rain' }, undefined],
    ['a shared workflow, behind a sign-in page', `/login?next=%2Fs#${PAYLOAD}`, { name: 'Rain' }, undefined],
    ['a custom brick', `/s#${encodeShare(BRICK)}`, BRICK, undefined],
    ['a large workflow that is also stored here', `/s/${OUR_CID}`, { name: 'Large' }, undefined],
    ['a template', '/templates/gold-price', { name: expect.stringMatching(/gold/i) }, '/templates/gold-price'],
    ['a template with settings', `/templates/eth-usd-demo?${SETTINGS}`, FILLED, `/templates/eth-usd-demo?${SETTINGS}`],
    ['a template in the editor', '/w/new?template=gold-price', { name: expect.stringMatching(/gold/i) }, '/w/new?template=gold-price'],
    ['a template in the editor, with settings', EDITOR, FILLED, EDITOR],
  ])('opens %s', async (_, path, graph, homePagePath) => {
    const text = ` ${base}${path}\n`
    expect(looksLikeLink(text)).toBe(true)
    expect(await readImport(text)).toMatchObject({ ok: true, graph })
    expect(await resolveImport(text)).toMatchObject(homePagePath ? { kind: 'template', path: homePagePath } : { kind: 'graph' })
  })

  it.each([
    ['a large workflow', `/s/${THEIR_CID}`, 'share_unknown', /too large for a link.*Export as a file/],
    ['a published template', '/templates/ours-a1b2c3?x=1', 'template_unknown', /no template “ours-a1b2c3”.*Export as a file/],
    ['a saved workflow', '/w/a1b2c3', 'share_unknown', /names a page that only \S+ can show.*Export as a file/],
    ['a read-only link', '/link#s3cret', 'share_unknown', /^(?!.*s3cret).*names a page/],
    ['a truncated link', `/s#${PAYLOAD?.slice(0, 12)}`, 'bad_share', /Copy the whole link/],
  ])('says what to do about %s', async (_, path, code, message) => {
    expect(looksLikeLink(base + path)).toBe(true)
    expect(await readImport(base + path)).toMatchObject({ ok: false, diagnostics: [{ code, message: expect.stringMatching(message) }] })
  })
})

const LINK = `https://bricks.example/s#${PAYLOAD}`

it.each([
  ['is only its fragment', `#${PAYLOAD}`],
  ['is only its payload, in quotes', `“${PAYLOAD}”`],
  ['has no scheme', `bricks.example/s#${PAYLOAD}`],
  ['has a capital in its scheme', LINK.replace('h', 'H')],
  ['is in quotes', `"${LINK}"`],
  ['is in angle brackets', `<${LINK}>`],
  ['ends a sentence', `Have a look at ${LINK}.`],
  ['is broken into lines', LINK.replace(/.{12}/g, '$&\r\n')],
  ['is quoted in a reply', `> Here:\n> ${LINK.replace(/.{30}(?=.)/g, '$&\n> ')}\n>\n> Ann`],
  ['is behind an e-mail’s redirect', `https://mail.example/?url=${encodeURIComponent(LINK)}&data=1`],
])('opens a share link that %s, without any request', async (_, text) => {
  expect(looksLikeLink(text)).toBe(true)
  expect(await readImport(text)).toMatchObject({ ok: true, graph: { name: 'Rain' } })
  expect(requested).toEqual([])
})

it.each(['A', 'An', 'Ann', 'Anna', 'Thanks, Ann', 'See you on Monday', 'x'.repeat(1_001)])(
  'opens a share link that has other text on the next line (%#)',
  async (text) => {
    for (const link of [LINK, LINK.replace(/.{30}(?=.)/g, '$&\n')])
      expect(await readImport(`${link}\n${text}`)).toMatchObject({ ok: true, graph: { name: 'Rain' } })
  },
)

it('opens a template’s link that is in brackets and has no scheme', async () => {
  expect(await resolveImport('<bricks.example/templates/gold-price>')).toMatchObject({ kind: 'template', path: '/templates/gold-price' })
})

it('leaves a source’s URL, and a sentence with a link, to the drafts', () => {
  const texts = [
    'https://a.example/v1/price',
    'https://a.example/w/api.php?q=1',
    'https://a.example/status/db',
    'read https://a.example/w/a',
  ]
  expect(texts.filter(looksLikeLink)).toEqual([])
})

it.each([
  ['http://127.0.0.1:3000/s', false, /only on this computer.*paste/],
  ['http://[::1]:3000/s', false, /only on this computer.*paste/],
  ['https://localhost.example/s', false, /Anyone who can reach localhost.example.*without signing in.*paste/],
  ['http://localhost:3000/s/b', true, /only on this computer.*file/],
  ['https://bricks.example/s/b', true, /only for people who can use bricks.example.*file/],
])('says who can open a link to %s', (url, stored, expected) => {
  expect(describeAudience({ url, stored })).toMatch(expected)
})

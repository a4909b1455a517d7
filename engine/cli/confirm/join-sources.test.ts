import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { Socket } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { feedOf, sources } from '../../workflow/compile/feed-names/feeds.fixture'
import { EXIT } from '../command'
import { command } from '../commands/confirm'
import { finish } from '../commands/confirm/finish'
import { countSources, findSourcesBrick, joinSources } from './join-sources'
import { readArguments } from './read-arguments'

const folder = mkdtempSync(path.join(tmpdir(), 'join-sources-'))
afterAll(() => rmSync(folder, { recursive: true }))
const ADDRESS = `eip155:7001:0x${'a'.repeat(40)}`
const API = 'https://api.invalid/price'

/** Draws a feed from saved responses. Each source is its price and its flags. */
async function join(given: (string | number)[][], settings = {}) {
  const args = given.flatMap(([price, ...flags], at) => {
    const file = path.join(folder, `${at}.json`)
    writeFileSync(file, JSON.stringify({ price }))
    return [`https://api${at}.invalid/price`, '--response', file, ...flags]
  })
  const context = { network: vi.fn(), nowMs: 0, catalogue: await loadWholeCatalogue() }
  return joinSources(
    { addresses: [], urls: readArguments(args).sources },
    { feed: { everyMs: 60_000, settings }, isDrawn: true, recipeOption: '--recipe' },
    context,
  )
}

test.each([
  [[[0.008], [125]], /looks like the inverse.*--invert/],
  [[[0.008], [125, '--invert']], undefined],
  [[[2], [2_000]], /far apart/],
  [[[2], [2_000, '--quote', 'JPY']], undefined],
  [
    [
      [2, '--unit', 'USD'],
      [2, '--unit', 'EUR'],
    ],
    /is in USD.*is in EUR/,
  ],
  [[[-2, '--invert']], /cannot be inverted/],
])('the sources %j meet the objection %s', async (given, objection) => {
  const outcome = await join(given, { pair: 'TKN/USD' })
  expect([outcome.objection, outcome.graph !== undefined]).toEqual([objection && expect.stringMatching(objection), !objection])
})

test('only the source that is far from the others gets a doubt, and a majority must answer', async () => {
  const { reviews, graph } = await join([[2_650], [2_651], [3_000]])
  expect(reviews.map(({ proposal }) => proposal.doubts.some((doubt) => doubt.includes('is more than')))).toEqual([false, false, true])
  expect(countSources(graph, 'sources')).toEqual({ count: 3, min: 2, isMixed: false })
})

test('values that are all close to 1 get a note about their direction, and --quote needs a pair', async () => {
  expect((await join([[1.001], [0.999]])).notes).toContainEqual(expect.stringContaining('close to 1'))
  await expect(join([[2, '--quote', 'EUR']])).rejects.toThrow('--quote needs a pair')
})

test('a source is added only to a Sources brick that is named or alone', () => {
  const graph = feedOf('', { first: sources('USD'), next: sources('USD') }, 'next.value')
  expect(findSourcesBrick(graph, 'next', '--reader').id).toBe('next')
  expect(() => findSourcesBrick(graph, undefined, '--reader')).toThrow('--reader first, --reader next')
})

test('a leading option goes to the sources that it fits, and the pair counts wherever it stands', () => {
  const { pair, sources: given } = readArguments(['--window', '1h', '--invert', '--quote', 'eth', ADDRESS, API, '--pair', 'TKN/USD'])
  expect([pair, ...given.map(({ flags }) => flags.map(({ name }) => name).join())]).toEqual([
    'TKN/USD',
    'window,quote',
    'invert,quote,pair',
  ])
})

test.each([
  [[API, '--window', '1h'], '--window does not apply to a URL'],
  [[ADDRESS, '--invert'], '--invert does not apply to an address'],
  [[API, '--currency', 'USD'], '--currency needs a workflow'],
  [[API, '--rpc', API, '--http-replay', 'file'], '--rpc cannot be combined'],
])('the arguments %j are refused before any request', async (args, message) => {
  const connect = vi.spyOn(Socket.prototype, 'connect').mockImplementation(() => {
    throw new Error('A request was made.')
  })
  await expect(command.run(args)).rejects.toThrow(message)
  expect(connect).not.toHaveBeenCalled()
})

const address = { candidates: [], questions: [], optionalQuestions: [] }

test.each([
  ['nothing open', EXIT.ok, { addresses: [address] }],
  ['a question about an address', EXIT.different, { addresses: [address, { ...address, questions: [{ options: [] }] }] }],
  ['a changed contract that was not written', EXIT.different, { addresses: [{ ...address, departure: {} }] }],
  ['an objection', EXIT.different, { objection: 'No.' }],
])('a confirmation with %s exits with %i', async (_, code, outcome) => {
  vi.spyOn(console, 'log').mockReturnValue()
  expect(await finish({ reviews: [], ...outcome }, { json: true })).toBe(code)
})

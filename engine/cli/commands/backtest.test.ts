import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { EXIT } from '../command'
import { main } from '../main'

const FEED = 'public/templates/eth-usd-feed.json'
const folder = mkdtempSync(path.join(tmpdir(), 'phat-backtest-'))
afterAll(() => rmSync(folder, { recursive: true }))
beforeEach(() => void vi.stubEnv('PHAT_URL', ''))

/** A CSV file with a row for each minute. Null leaves the row out. */
function csvOf(values: (number | null)[]): string {
  const rows = values.flatMap((value, at) => (value === null ? [] : `2026-11-02 10:0${at},${value}`))
  writeFileSync(path.join(folder, 'prices.csv'), ['time,price', ...rows].join('\n'))
  return path.join(folder, 'prices.csv')
}

async function phat(...args: string[]) {
  const lines: string[] = []
  for (const method of ['log', 'error'] as const) vi.spyOn(console, method).mockImplementation((line) => void lines.push(line))
  const code = await main(['backtest', ...args])
  return { code, text: lines.join('\n').replaceAll('\u00a0', ' ') }
}

test('prints each setting of a feed with its cost, and the gaps of the history', async () => {
  const history = csvOf([3000, 3020, null, 3020, 3100])
  const prices = ['--gas-price', '2', '--coin-usd', '3000']
  const { code, text } = await phat(FEED, '--history', history, '--deviation', '0.5,5%', '--heartbeat', '1h', ...prices)
  expect(code).toBe(EXIT.ok)
  expect(text).toMatch(/^\* +0.5 % +1 h +3 +2.58 % .* 26,377 writes, 2.22 B gas, \$13,325$/m)
  expect(text).toMatch(/^ +5 % +1 h +1 +3.23 % /m)
  expect(text).toContain('Gaps in the history (UTC):\n  2026-11-02 10:02 to 2026-11-02 10:03')
})

test('prints JSON for the demo market', async () => {
  const { points, history, events, notes } = JSON.parse((await phat(FEED, '--history', 'demo', '--days', '1', '--json')).text)
  expect([points.length, history.rows]).toEqual([50, 1_440])
  expect(points.filter(({ isCurrent }: { isCurrent: boolean }) => isCurrent)).toMatchObject([{ count: events.length, usdPerMonth: null }])
  expect(notes).toEqual([expect.stringContaining('simulated'), expect.stringContaining('rough guess')])
})

test('prints when an alert would have fired', async () => {
  const { text } = await phat('public/templates/peg-lost.json', '--history', csvOf([1, 0.98, 0.97, 1, 0.95]))
  expect(text).toMatch(/fired 2 times \(UTC\):\n +2026-11-02 10:01 +0.98 +tell\n +2026-11-02 10:04 +0.95 +tell/)
})

test('warns if the installation gives no prices', async () => {
  const server = await startLoopback((_, response) => response.writeHead(404).end())
  const { code, text } = await phat(FEED, '--history', csvOf([1, 2]), '--url', server.origin)
  await server.close()
  expect([code, text]).toEqual([EXIT.ok, expect.stringContaining('The installation’s prices are not included')])
})

test.each([
  [FEED, ['--deviation', '0,5'], EXIT.usage, 'decimal point'],
  [FEED, ['--heartbeat', '60'], EXIT.usage, 'such as 90s'],
  [FEED, ['--gas-price', '1,5'], EXIT.usage, 'such as 2.5'],
  ['public/templates/peg-lost.json', ['--deviation', '1'], EXIT.usage, 'behind a Deviation brick'],
  ['public/templates/http-json-feed.json', [], EXIT.refused, 'the Manual trigger'],
])('%s %j is refused', async (file, args, exit, message) => {
  expect(await phat(file, '--history', 'demo', '--days', '1', ...args)).toEqual({ code: exit, text: expect.stringContaining(message) })
})

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { feedOf, sources } from '../../workflow/compile/feed-names/feeds.fixture'
import { placeProposedRange } from '../../workflow/source'
import { chooseInWorkflow, confirmEntry } from './confirm-entry'
import { readArguments } from './read-arguments'

const folder = mkdtempSync(join(tmpdir(), 'confirm-entry-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function confirmWith(guards: object, price: number, flags: string[]) {
  const graph = feedOf('TKN / USD', { a: sources('USD', [guards]) }, 'a.value')
  const file = join(folder, 'response.json')
  writeFileSync(file, JSON.stringify({ price }))
  const [source] = readArguments(['feed.json', '--response', file, ...flags]).sources
  return confirmEntry(graph, chooseInWorkflow(graph, 'a', '1'), source, { network: vi.fn(), nowMs: 0 })
}

function reconfirm(providers: number, price: number, ...flags: string[]) {
  const guards = Array(providers).fill({ proposedRange: { min: '16', max: '400' } })
  const graph = placeProposedRange(feedOf('TKN / USD', { a: sources('USD', guards) }, 'a.value'), 'a')
  const file = join(folder, 'response.json')
  writeFileSync(file, JSON.stringify({ price }))
  const [source] = readArguments(['feed.json', '--response', file, ...flags]).sources
  return confirmEntry(graph, chooseInWorkflow(graph, 'a', '1'), source, { network: vi.fn(), nowMs: 0 })
}

test.each([1, 3])('with %i providers, a new level gets a proposed range only on request, and 0 never does', async (providers) => {
  expect((await reconfirm(providers, 2)).objection).toMatch(/unit has not changed.*--range proposed/)
  const { graph } = await reconfirm(providers, 2, '--range', 'proposed')
  const { guards } = chooseInWorkflow(graph, 'a', '1').entry
  expect([guards.range, guards.proposedRange]).toEqual([undefined, { min: '0.4', max: '10' }])
  expect((await reconfirm(providers, 0, '--range', 'proposed')).objection).toContain('0 or less')
})

const fixed = { range: { min: '16', max: '400' } }

test.each([
  [16, [], undefined],
  [400, [], undefined],
  [401, [], /every run would refuse it/],
  [401, ['--range', '1..500'], undefined],
  [0, ['--range', '0..500', '--invert'], /cannot be inverted/],
])('with a fixed range of 16..400, the value %d with %j meets the objection %s', async (price, flags, objection) => {
  expect((await confirmWith(fixed, price, flags)).objection).toEqual(objection && expect.stringMatching(objection))
})

test('--quote is refused for Sources without a pair', async () => {
  await expect(confirmWith(fixed, 20, ['--quote', 'EUR'])).rejects.toThrow('needs the setting “pair”')
})

test('a source stays inverted when it is confirmed again, unless --no-invert is given', async () => {
  const { graph } = await confirmWith(fixed, 20, ['--invert'])
  async function isInverted(...flags: string[]) {
    const [source] = readArguments(['feed.json', '--response', join(folder, 'response.json'), ...flags]).sources
    const again = await confirmEntry(graph, chooseInWorkflow(graph, 'a', '1'), source, { network: vi.fn(), nowMs: 0 })
    return chooseInWorkflow(again.graph, 'a', '1').entry.invert === true
  }
  expect([await isInverted(), await isInverted('--no-invert')]).toEqual([true, false])
})

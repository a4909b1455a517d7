import { expect, test, vi } from 'vitest'
import { openItemListSchema } from '@/app/_schemas'
import * as core from '@/engine/core'
import * as server from '@/engine/server'
import { stubDatabase, stubInstallation } from '../testing/stand-ins.fixture'
import { listOpenItems } from './open-items'

async function itemOf({ key = null, code = null, isShort = false, newest = [] }) {
  const report = { slot: 0, chain: 'eip155:1', validUntilMs: 2 }
  const place = { deploymentId: 'd', runId: 'r', runNumber: 1, run: { kind: null, version: 1 }, openedMs: 0 }
  const cause = isShort ? 'safe_short_of_funds' : null
  const row = { ...report, ...place, kind: 'call', receiver: null, canRetry: false, key, cause, reason: '', remedy: '' }
  const call = { ...report, key: 'r/0', observedAtMs: 1, bundleText: null, code }
  async function $queryRaw([sql]) {
    if (sql.includes('as total')) return [{ total: 1, openedUntilMs: 0 }]
    if (sql.includes('current_open_item')) return [row]
    if (sql.includes('o.run_id')) return [call]
    return sql.includes('b.text') ? newest.map((text) => ({ text })) : []
  }
  stubDatabase({
    deployment: { count: async () => 1 },
    drawing: { findUnique: async () => null },
    $queryRaw,
  })
  stubInstallation({ chains: new Map(), shortfalls: async () => [{ items: [{ runId: 'r', slot: 0 }] }] })
  vi.spyOn(openItemListSchema, 'parse').mockImplementation((list) => list)
  vi.spyOn(core, 'readBundle').mockImplementation((content) => ({ content }))
  vi.spyOn(server, 'mayRepeatWork').mockImplementation((content) => content === 'repeats')
  vi.spyOn(server, 'isSlotTaken').mockImplementation((failure) => failure.code === 'taken')
  return (await listOpenItems({ params: { id: '0x0d' }, query: { limit: 5 } }, new Request('http://127.0.0.1/'))).items[0]
}

test.each([
  ['an expired call needs no declaration', { code: 'expired' }, {}],
  ['a call whose slot was taken needs a declaration', { code: 'taken' }, { needsDeclaration: true }],
  ['the item of unknown calls holds calls', { key: server.FENCE_KEY }, { holdsCalls: true }],
  ['an extra run is safe if the newest version pays once', { isShort: true, newest: ['once'] }, { shortfall: { mayRepeatWork: false } }],
  ['an extra run may repeat work otherwise', { isShort: true, newest: ['repeats'] }, { shortfall: { mayRepeatWork: true } }],
  ['an unknown version may repeat work', { isShort: true }, { shortfall: { mayRepeatWork: true } }],
])('%s', async (_, given, expected) => {
  const { needsDeclaration, holdsCalls, shortfall } = await itemOf(given)
  expect({ needsDeclaration, holdsCalls, shortfall }).toEqual(expected)
})

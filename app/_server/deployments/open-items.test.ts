import { expect, test, vi } from 'vitest'
import { openItemListSchema } from '@/app/_schemas'
import * as core from '@/engine/core'
import * as server from '@/engine/server'
import { stubDatabase, stubInstallation } from '../testing/stand-ins.fixture'
import { listOpenItems } from './open-items'

async function itemOf({ key = null, code = null, isShort = false, newest = [] }) {
  const row = { runId: 'r', slot: 0, key, reason: '', remedy: '', run: {}, chain: 'eip155:1', validUntilMs: 2, observedAtMs: 1 }
  const call = { ...row, key: 'r/0', bundleText: null, code }
  stubDatabase({
    deployment: { count: async () => 1 },
    drawing: { findUnique: async () => null },
    openItem: { findMany: async () => [row], count: async () => 1, aggregate: async () => ({ _count: 1, _max: {} }) },
    $queryRaw: async ([sql]) => (sql.includes('o.run_id') ? [call] : sql.includes('b.text') ? newest.map((text) => ({ text })) : []),
  })
  stubInstallation({ chains: new Map() })
  vi.spyOn(openItemListSchema, 'parse').mockImplementation((list) => list)
  vi.spyOn(core, 'readBundle').mockImplementation((content) => ({ content }))
  vi.spyOn(server, 'mayRepeatWork').mockImplementation((content) => content === 'repeats')
  vi.spyOn(server, 'isSlotTaken').mockImplementation((failure) => failure.code === 'taken')
  vi.spyOn(server, 'shortfallOfItem').mockReturnValue(isShort ? {} : undefined)
  return (await listOpenItems({ params: { id: 'd' }, query: { limit: 5 } })).items[0]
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

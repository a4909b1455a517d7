import { expect, test, vi } from 'vitest'
import { secretCases } from './secrets'

test('a copied secret belongs to its receiver, and keeps its hosts', async () => {
  const vault = { open: ({ value }) => value, seal: (value, scope) => ({ value, ...scope }) }
  const row = { owner: 'giver', name: 'KEY', hosts: ['a.example'], value: 'hush' }
  const store = { secrets: async (owner) => (owner === 'giver' ? [row] : []), addSecrets: vi.fn() }
  await secretCases({ store, clock: { nowMs: () => 0 } }, vault).copySecrets('giver', 'receiver', ['KEY'])
  expect(store.addSecrets).toHaveBeenCalledWith([{ ...row, owner: 'receiver' }], 0)
})

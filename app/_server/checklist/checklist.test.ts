import { expect, test, vi } from 'vitest'
import * as server from '@/engine/server'
import { stubDatabase } from '../testing/stand-ins.fixture'
import { getChecklist } from './checklist'
import * as facts from './read-facts'

test.each([
  [{}, 1],
  [{ isUnchecked: true }, 0],
])('a done item with %j loses %i waivers', async (part, count) => {
  const deleteMany = vi.fn()
  stubDatabase({ checklistWaiver: { findMany: async () => [{ item: 'sources', risks: [], createdMs: 1n }], deleteMany } })
  vi.spyOn(facts, 'readChecklistFacts').mockResolvedValue({})
  vi.spyOn(server, 'checklistOf').mockReturnValue([{ id: 'sources', state: 'done', ...part }])
  expect((await getChecklist({ params: { id: 'd' } })).items).toMatchObject([part])
  expect(deleteMany).toHaveBeenCalledTimes(count)
})

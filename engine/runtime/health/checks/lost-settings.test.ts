import { expect, test, vi } from 'vitest'
import { destinationSecretName } from '../../../protocol/observe/destination-secret'
import { addressOf, idOf } from '../../testing/stand-ins.fixture'
import { lostSettingsCheck } from './lost-settings'

const [ID, BOTH] = [idOf(1), ['eip155:1', 'eip155:10']]
const [DEFAULT, OWN] = [destinationSecretName(), destinationSecretName(ID)]

test.each([
  ['neither', undefined, [], 'full', 'no alert channel and no gas budget', 0],
  ['only budgets', undefined, BOTH, 'full', 'no alert channel', 0],
  ['another deployment’s channel', destinationSecretName(idOf(2)), BOTH, 'full', 'no alert channel', 0],
  ['a budget on one of its two chains', DEFAULT, ['eip155:1'], 'full', 'no gas budget', 0],
  ['budgets and the owner’s channel', DEFAULT, BOTH, 'full', undefined, 1],
  ['budgets and a channel of its own', OWN, BOTH, 'quick', undefined, 1],
  ['both, on a page, which changes nothing', OWN, BOTH, 'page', undefined, 0],
])('what a recovered deployment lacks, and whether its item closes, if it has %s', async (_, channel, chains, scope, lacks, closed) => {
  const store = {
    openItemsWithKey: async () => [{ id: ID, run: idOf(9) }],
    gasBudgets: async () => chains.map((chain) => ({ chain, kind: 'deployment', subject: ID })),
    secrets: async (_owner, names) => names.filter((name) => name === channel),
    withdrawOpenItem: vi.fn(),
  }
  const running = [ID, idOf(2)].map((id) => ({ id, owner: addressOf(1), targetChains: BOTH }))
  const readings = await lostSettingsCheck.plan({ store }, running, scope)
  expect(readings.map(({ ids }) => ids)).toEqual([[ID]])
  expect((await readings[0].read()).map(({ headline }) => headline)).toEqual(lacks ? [`This recovered deployment has ${lacks}.`] : [])
  expect(store.withdrawOpenItem).toHaveBeenCalledTimes(closed)
})

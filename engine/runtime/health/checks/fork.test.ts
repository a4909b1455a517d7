import { expect, test, vi } from 'vitest'
import { catalogue, chainSettings } from '../../member/fake-deps.fixture'
import { payoutBundle, RECEIVER, taskOf, termsOf } from '../../member/task.fixture'
import { forkCheck } from './fork'

const id = 'eip155:7001'
const FOUND = ['fork_gas_low']

test.each([
  ['calls whose gas may run out', {}, [FOUND, FOUND], 1],
  ['calls that have enough gas', { deliveries: [{ slot: 0, gasUsed: 80_000, atMs: 0 }] }, [[], []], 1],
  ['calls whose gas the owner has raised', { deliveryMultiplier: 100 }, [], 0],
  ['a chain that has not scheduled the fork', { glamsterdamMs: null }, [[], []], 1],
  ['a chain whose rules are unknown', { isRevive: true }, [[], []], 1],
  ['a local chain', { local: true }, [], 0],
])('the fork’s findings, and the reads of its rules, for %s', async (_, given, causes, reads) => {
  const { deliveries = [], glamsterdamMs = 1_000, isRevive = false, deliveryMultiplier = 1, local = false } = given
  const chain = {
    settings: { ...chainSettings, id, local },
    isRevive: vi.fn(async () => isRevive),
    gasRules: async () => ({ blockGasLimit: 60_000_000, glamsterdamMs }),
  }
  const writes = { targets: { write: [{ chain: id, contract: RECEIVER }] }, chains: { [id]: { deliveryMultiplier } } }
  const terms = { ...termsOf(taskOf('named', payoutBundle)), ...writes }
  const store = {
    fixedGasWriters: async () => ['0x01', '0x02'].map((id) => ({ id, terms })),
    pastDeliveries: async () => deliveries,
    bundleText: async () => payoutBundle.text,
  }
  const readings = await forkCheck.plan({ store, catalogue, chains: new Map([[id, chain]]) })
  expect(await Promise.all(readings.map(async (one) => (await one.read()).map(({ cause }) => cause)))).toEqual(causes)
  expect(chain.isRevive).toHaveBeenCalledTimes(reads)
})

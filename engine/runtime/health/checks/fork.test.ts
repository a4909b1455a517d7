import { expect, test, vi } from 'vitest'
import * as warnings from '../../../protocol/settle/glamsterdam/warning'
import * as forks from '../../relayer/fork-rules'
import { forkCheck } from './fork'
import * as sources from './load-sources'

const chain = 'eip155:1'
const FOUND = ['fork_gas_low']

test.each([
  ['calls whose gas may run out', {}, [FOUND, FOUND], 1],
  ['calls that have enough gas', { warning: null }, [[], []], 1],
  ['calls whose gas the owner has raised', { deliveryMultiplier: 100 }, [], 0],
  ['a chain that has not scheduled the fork', { rules: { glamsterdamMs: null } }, [[], []], 1],
  ['a chain whose rules are unknown', { rules: null }, [[], []], 1],
  ['a local chain', { local: true }, [], 0],
])('the fork’s findings, and the reads of its rules, for %s', async (_, given, causes, reads) => {
  const { warning = {}, rules = { glamsterdamMs: 0 }, deliveryMultiplier = 1, local = false } = given
  const read = vi.spyOn(forks, 'readForkRules').mockResolvedValue(rules)
  vi.spyOn(sources, 'loadSources').mockResolvedValue({})
  vi.spyOn(warnings, 'forkWarningOf').mockReturnValue(warning)
  const terms = { targets: { pay: [{ chain, contract: '0x01' }] }, chains: { [chain]: { deliveryMultiplier } } }
  const store = { fixedGasWriters: async () => ['0x01', '0x02'].map((id) => ({ id, terms })), pastDeliveries: async () => [] }
  const readings = await forkCheck.plan({ store, chains: new Map([[chain, { settings: { id: chain, local } }]]) })
  expect(await Promise.all(readings.map(async (one) => (await one.read()).map(({ cause }) => cause)))).toEqual(causes)
  expect(read).toHaveBeenCalledTimes(reads)
})

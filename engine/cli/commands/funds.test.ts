import { expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import * as gas from '../../host/start/gas-accounts'
import * as catalogue from '../../host/start/load-catalogue'
import * as substrate from '../../host/start/substrate-accounts'
import * as funds from '../../runtime/relayer/funds/read-funds'
import * as substrateFunds from '../funds-substrate'
import * as installation from '../running-installation'
import { command } from './funds'

const chainOf = (name: string, isWritable = true) => ({ settings: { id: name, name, isWritable }, balanceWei: async () => 1n })
const spending = { perDay: 5n, daysLeft: 2.9, token: { symbol: 'ETH', decimals: 18 }, isKnown: true, howToFund: 'Send more.' }

async function list(...args: string[]) {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  vi.spyOn(installation, 'withRunningInstallation').mockImplementation((work) => work({}, {}))
  vi.spyOn(catalogue, 'loadWholeCatalogue').mockResolvedValue({})
  vi.spyOn(gas, 'openGasAccounts').mockResolvedValue([
    ...['Low', 'Down', 'Idle'].map((name) => ({ role: 'relayer', chain: chainOf(name) })),
    { role: 'deployer', chain: chainOf('Low') },
  ])
  vi.spyOn(substrate, 'openSubstrateAccounts').mockResolvedValue([{ chain: chainOf('Full') }, { chain: chainOf('Read-only', false) }])
  vi.spyOn(substrateFunds, 'listSubstrateFunds').mockResolvedValue({ lines: [], accounts: [] })
  vi.spyOn(funds, 'readFunds').mockImplementation(async (_, { settings: { id } }) => {
    if (id === 'Down') throw new Fault('chain_unreachable', 'It is down.', { remedy: '' })
    return id === 'Idle' ? undefined : { ...spending, chain: id, toSend: id === 'Low' ? '0.1' : null }
  })
  await command.run(args)
  return log.mock.calls[0][0]
}

test('each relayer that writes gets an estimate, in whole days that are rounded down', async () => {
  expect(JSON.parse(await list('--json')).estimates).toEqual([
    { chain: 'Low', perDay: '5', daysLeft: 2, toSend: '0.1' },
    { chain: 'Full', perDay: '5', daysLeft: 2, toSend: null },
  ])
})

test('the list asks for funds only where they are short, and says where there is no estimate', async () => {
  expect((await list()).split('\n\n').slice(1)).toEqual([
    expect.stringMatching(/^Low: At about .* Send more\.$/),
    'Down: There is no estimate. It is down.',
    expect.stringMatching(/^Full: At about (?!.*Send more)/),
  ])
})

import { fundLocal } from '../../../engine/adapters/evm'
import { waitFor } from '../owner-actions'
import { deploy, phatAs, type Running, SMALL_COMMITTEE } from '../running-release'
import { THROWAWAY } from '../throwaway'
import { sumOfMessages } from '../workflows'

/**
 * Waives a deployment’s checklist, and returns the items. Only a deployment on another chain than the local one has a checklist. That chain
 * is removed again, so that tests need not start it.
 */
export async function addWaivers(running: Running, rpcUrl: string): Promise<string[]> {
  const { client } = running
  const { id: chain } = await client.addChain({ body: { name: 'Second chain', rpcUrls: [rpcUrl] } })
  await waitFor('the setup of the second chain', async () => {
    const { state, setup } = (await client.listChainSettings()).chains.find(({ id }) => id === chain) ?? {}
    for (const { address } of setup?.step === 'fund' ? setup.accounts : []) await fundLocal(rpcUrl, address)
    return state === 'ready'
  })
  const id = await deploy(running, sumOfMessages('Sum with waivers'), [...SMALL_COMMITTEE, '--target', `feed=${chain}`])
  await client.setConsumer({ params: { id }, body: { consumer: { kind: 'morpho' } } })
  const open = (await client.getChecklist({ params: { id } })).items.filter(({ state }) => state === 'open')
  for (const { id: item, findings } of open)
    await client.waiveChecklistItem({ params: { id, item }, body: { reason: 'It is only a recording.', findings } })
  await phatAs(running, THROWAWAY.owner, ['deployments', 'close', id])
  await client.removeChain({ params: { chain } })
  return open.map((item) => item.id)
}

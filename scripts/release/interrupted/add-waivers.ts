import { deploy, phatAs, type Running, SMALL_COMMITTEE } from '../running-release'
import { THROWAWAY } from '../throwaway'
import { sumOfMessages } from '../workflows'

/** Waives a deployment’s checklist, and returns the items. Only a deployment on another chain than the local one has a checklist. */
export async function addWaivers(running: Running, chain: string): Promise<string[]> {
  const { client } = running
  const id = await deploy(running, sumOfMessages('Sum with waivers'), [...SMALL_COMMITTEE, '--target', `feed=${chain}`])
  await client.setConsumer({ params: { id }, body: { consumer: { kind: 'morpho' } } })
  const open = (await client.getChecklist({ params: { id } })).items.filter(({ state }) => state === 'open')
  for (const { id: item, findings } of open)
    await client.waiveChecklistItem({ params: { id, item }, body: { reason: 'It is only a recording.', findings } })
  await phatAs(running, THROWAWAY.owner, ['deployments', 'close', id])
  return open.map((item) => item.id)
}

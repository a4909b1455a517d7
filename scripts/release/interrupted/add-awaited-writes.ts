import { waitFor } from '../owner-actions'
import { deploy, type Running, runWith, SMALL_COMMITTEE, send } from '../running-release'
import { LOCAL_CHAIN } from '../throwaway'
import { RECEIVERS, setReceiver } from './receivers'
import { reportedOrders, reportedUpkeep } from './workflows'

/** The local chain mines far fewer blocks than this before the installation stops. */
const DISTANT_FINALITY = { tag: 'latest', confirmations: 1_000, timeoutMs: 3_600_000 } as const

/** Adds a write whose result was reported, and three whose steps wait for theirs. Nothing becomes final afterwards. */
export async function addAwaitedWrites(running: Running) {
  const { client } = running
  await setReceiver(running, 'afterWrite', 'logsUnlessOrder2')
  await setReceiver(running, 'upkeep', 'logs')
  const orders = await deploy(running, reportedOrders(RECEIVERS.afterWrite), SMALL_COMMITTEE)
  const reported = await runWith(running, orders, { id: '1' })
  const { runId: reverted } = await runWith(running, orders, { id: '2' }, 'failed')
  await client.changeChain({ params: { chain: LOCAL_CHAIN }, body: { finality: DISTANT_FINALITY } })
  const upkeep = await deploy(running, reportedUpkeep(RECEIVERS.upkeep), SMALL_COMMITTEE)

  async function sendUntil(event: string, deployment: string, body: object) {
    const id = await send(running, deployment, body)
    await waitFor(`${event} in run ${id}`, async () => (await client.getRun({ params: { id } })).events.some(({ type }) => type === event))
    return id
  }
  const confirmed = await sendUntil('settlement.final', upkeep, { id: '1', due: true })
  const mined = await sendUntil('settlement.included', orders, { id: '3' })
  return { reported, awaited: { reverted, confirmed, mined } }
}

// A restore rolls the local chain back, but anyone can deliver a lost report again until it expires. That raises the fence on a chain that
// the archive holds, so a test can resume the calls.
import { createWalletClient, type Hex, http, isHash, publicActions } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { fundLocal } from '../../../engine/adapters/evm'
import { waitFor } from '../owner-actions'
import { deploy, type Running, runWith, SMALL_COMMITTEE, send } from '../running-release'
import { orders } from '../workflows'
import { RECEIVERS, setReceiver } from './receivers'

/** A throwaway key. The relayer’s own would lose track of its nonces. */
const courier = privateKeyToAccount(`0x${'b3'.repeat(32)}`)
const chainOf = ({ chainRpcUrl }: Running) => createWalletClient({ account: courier, transport: http(chainRpcUrl) }).extend(publicActions)

/** The transaction that has delivered a deployment’s report. */
export interface LostReport {
  id: string
  transaction: { to: Hex; data: Hex; gas: bigint }
}

/** Before the backup: pays order 1, which also registers the committee. Returns the deployment’s id. */
export async function addOrdersToHold(running: Running): Promise<string> {
  await setReceiver(running, 'held', 'logs')
  const id = await deploy(running, orders('Orders with held calls', RECEIVERS.held), SMALL_COMMITTEE)
  await runWith(running, id, { id: '1' })
  return id
}

/** After the backup: pays order 2, and keeps its transaction. */
export async function signLostReport(running: Running, id: string): Promise<LostReport> {
  const { runId } = await runWith(running, id, { id: '2' })
  const hash = (await running.client.getRun({ params: { id: runId } })).settlements[0]?.txHash ?? ''
  if (!isHash(hash)) throw new Error(`Run ${runId} has no transaction.`)
  const { to, input, gas } = await chainOf(running).getTransaction({ hash })
  if (!to) throw new Error(`The transaction of run ${runId} calls no contract.`)
  return { id, transaction: { to, data: input, gas } }
}

/** After the restore: delivers order 2 again. */
export async function deliverLostReport(running: Running, { transaction }: LostReport): Promise<void> {
  const chain = chainOf(running)
  await fundLocal(running.chainRpcUrl, courier.address)
  const hash = await chain.sendTransaction({ chain: null, ...transaction })
  const { status } = await waitFor('the lost report’s receipt', () => chain.getTransactionReceipt({ hash }).catch(() => undefined))
  if (status !== 'success') throw new Error('The anchor refused the lost report. It has expired, or the epoch has changed. Record again.')
}

/** Sends order 3 once the fence is up. Returns its waiting run, and the run of the item with which the owner resumes. */
export async function holdNextOrder(running: Running, id: string) {
  const { client } = running
  const item = await waitFor('the fence of the lost report', async () =>
    (await client.listOpenItems({ params: { id } })).items.find(({ holdsCalls }) => holdsCalls),
  )
  const runId = await send(running, id, { id: '3' })
  await waitFor('the held order', async () => (await client.getRun({ params: { id: runId } })).reason.includes('the owner resumes'))
  return { id, runId, itemRunId: item.runId }
}

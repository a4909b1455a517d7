// A restore rolls the local chain back, so only another chain can show a call that the database does not know.
import { fundLocal } from '../../../engine/adapters/evm'
import { waitForExpiredCalls } from '../add-pending-work'
import { waitFor } from '../owner-actions'
import { phatAs, type Running, retry, run, runWith } from '../running-release'
import { THROWAWAY } from '../throwaway'
import { setReceiver } from './receivers'

export const SECOND_CHAIN_ID = 7_331
export const SECOND_CHAIN = `eip155:${SECOND_CHAIN_ID}`

export async function addSecondChain({ client }: Running, rpcUrl: string): Promise<void> {
  const { id: chain } = await client.addChain({ body: { name: 'Second chain', rpcUrls: [rpcUrl] } })
  await waitFor('the setup of the second chain', async () => {
    const { state, setup } = (await client.listChainSettings()).chains.find(({ id }) => id === chain) ?? {}
    for (const { address } of setup?.step === 'fund' ? setup.accounts : []) await fundLocal(rpcUrl, address)
    return state === 'ready'
  })
  await client.changeChain({ params: { chain }, body: { finality: { tag: 'latest', confirmations: 1, timeoutMs: 60_000 } } })
  await setReceiver({ chainRpcUrl: rpcUrl }, 'unpaid', 'logs')
}

/** Lifts the fence that the lost message has raised, and sends another order under that message’s id. */
export async function reuseLostId(running: Running, id: string): Promise<void> {
  const { client } = running
  const { runNumber } = await waitFor('the fence', async () =>
    (await client.listOpenItems({ params: { id } })).items.find(({ holdsCalls }) => holdsCalls),
  )
  await phatAs(running, THROWAWAY.owner, ['deployments', 'resume-calls', id, '--item', String(runNumber)])
  await runWith(running, id, { id: 'lost', order: '3' }, 'failed')
}

/** Declares that order unpaid, which pays it. The chain is then removed, so that tests need not start it. */
export async function declareUnpaid(running: Running, id: string) {
  const { client } = running
  await waitForExpiredCalls(running, id, 1)
  const item = (await client.listOpenItems({ params: { id } })).items.find(({ needsDeclaration }) => needsDeclaration)
  const paid = await run(running, id, () => retry(running, id, `${item?.runNumber}/0`, '--unpaid'))
  await phatAs(running, THROWAWAY.owner, ['deployments', 'close', id])
  await client.removeChain({ params: { chain: SECOND_CHAIN } })
  return paid
}

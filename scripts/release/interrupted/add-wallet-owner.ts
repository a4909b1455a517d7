import { privateKeyToAccount } from 'viem/accounts'
import { fundLocal } from '../../../engine/adapters/evm'
import { actMessage, ownerActSchema } from '../../../engine/core'
import { waitFor } from '../owner-actions'
import { type Added, deploy, type Running, run, SMALL_COMMITTEE } from '../running-release'
import { LOCAL_CHAIN } from '../throwaway'
import { sum } from '../workflows'

const THROWAWAY_SEED = 'b2'.repeat(32)
const wallet = privateKeyToAccount(`0x${THROWAWAY_SEED}`)

/** Starts a run with `personal_sign`, as a browser wallet does, and returns its id. */
async function startWithWallet({ client }: Running, deployment: string): Promise<string> {
  const owner = wallet.address.toLowerCase()
  const [{ instance }, { nextNonce: nonce }] = await Promise.all([client.getHealth(), client.getOwner({ params: { key: owner } })])
  const act = ownerActSchema.parse({ action: 'run', instance, owner, nonce, expiryMs: Date.now() + 600_000, deployment })
  const signed = { act, signature: await wallet.signMessage({ message: actMessage(act) }) }
  return (await client.runDeployment({ params: { id: deployment }, body: { signed } })).runId
}

/** Adds a deployment that an Ethereum wallet owns. Its second run waits for an empty relayer, so nothing else may write meanwhile. */
export async function addWalletOwner(running: Running): Promise<Added> {
  const { client, chainRpcUrl } = running
  const id = await deploy(running, sum('Sum of an Ethereum wallet'), SMALL_COMMITTEE, { seed: THROWAWAY_SEED, keyType: 'ethereum' })
  await run(running, id, () => startWithWallet(running, id))

  const { address } = await waitFor(
    'the relayer',
    async () => (await client.listChains()).chains.find((chain) => chain.id === LOCAL_CHAIN)?.relayer ?? undefined,
  )
  await fundLocal(chainRpcUrl, address, 1n)
  // A check’s finding has a time only once a scan has stored it.
  await waitFor('a scan that finds the empty relayer', async () =>
    (await client.getDeployment({ params: { id } })).health.findings?.some(
      ({ cause, sinceMs }) => cause === 'relayer_low' && sinceMs !== null,
    ),
  )
  return run(running, id, async () => {
    const params = { id: await startWithWallet(running, id) }
    await waitFor('the relayer’s shortfall', async () => (await client.getRun({ params })).reason.includes('too little'))
    await fundLocal(chainRpcUrl, address)
  })
}

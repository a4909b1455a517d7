// An installation that is stopped while its runs wait. e2e/released/interrupted.slow.test.ts finishes them with the current code.
import { rmSync } from 'node:fs'
import path from 'node:path'
import { startAnvil } from '../../../engine/adapters/evm/anvil'
import { waitForExpiredCalls } from '../add-pending-work'
import { archiveInstallation } from '../archive-installation'
import type { InstalledRelease } from '../installed-release'
import { waitFor } from '../owner-actions'
import type { Files } from '../record-interfaces'
import { deploy, download, operatorFlags, type Running, retry, run, runWith, SMALL_COMMITTEE } from '../running-release'
import { LOCAL_CHAIN, THROWAWAY } from '../throwaway'
import { withInstallation } from '../with-installation'
import { orders, sumOfMessages } from '../workflows'
import { addAwaitedWrites } from './add-awaited-writes'
import { addForm, addUnsentAlert } from './add-form'
import { addSafePayments } from './add-safe-payments'
import { addWaivers } from './add-waivers'
import { addWalletOwner } from './add-wallet-owner'
import { addOrdersToHold, deliverLostReport, holdNextOrder, signLostReport } from './held-calls'
import { OUTSIDE_HOST, type Outside, serveOutside } from './outside.fixture'
import { RECEIVERS, setReceiver } from './receivers'
import { addSecondChain, declareUnpaid, reuseLostId, SECOND_CHAIN, SECOND_CHAIN_ID } from './second-chain'
import { SUBSTRATE_CHAIN } from './substrate-node.fixture'
import { balanceAtEvent, gatedFeed, ordersById } from './workflows'

const VARIABLES = { PHAT_DIR: 'phat', PHAT_PASSPHRASE: THROWAWAY.backupPassphrase }
const SHORT_VALIDITY = ['--validity', '2']

/** Records an installation with what “Waiting runs” in e2e/released/README.md lists. */
export async function recordInterrupted(release: InstalledRelease): Promise<Files> {
  const substrate = { genesisMs: Date.now() - 86_400_000, transferBlocks: [] }
  const outside = await serveOutside(substrate, Date.now)
  const secondChain = await startAnvil({ chainId: SECOND_CHAIN_ID, blockTimeSeconds: 1 })
  const allowed = { PHAT_ALLOW_HOSTS: `${OUTSIDE_HOST},127.0.0.1:${secondChain.port}` }
  try {
    const { waived, lost } = await withInstallation(release, allowed, async (running) => {
      await addSecondChain(running, secondChain.url)
      return { waived: await addWaivers(running, SECOND_CHAIN), lost: await signCallsAfterBackup(running) }
    })
    rmSync(path.join(release.workFolder, 'phat'), { recursive: true })
    for (const argument of ['installation.backup', '--confirm']) await release.phat(['restore', argument], VARIABLES)
    const { files, work } = await withInstallation(release, allowed, (running) => addWaitingWork(running, outside, lost))
    return {
      ...files,
      'interrupted.json': { ...work, waived, substrate, stoppedMs: Date.now() },
      'installation.tar.br': archiveInstallation(release.workFolder, ['phat', 'node']),
    }
  } finally {
    outside.close()
    await secondChain.stop()
  }
}

/** Once the backup is restored, only the node knows the call `recovered`, and only the second chain shows the call `unknown`. */
async function signCallsAfterBackup(running: Running) {
  await setReceiver(running, 'recovered', 'logs')
  const id = await deploy(running, orders('Orders with a recovered call', RECEIVERS.recovered), [
    ...operatorFlags(running),
    ...SHORT_VALIDITY,
  ])
  await runWith(running, id, { id: '1' })
  const target = ['--target', `pay=${SECOND_CHAIN}/${RECEIVERS.unpaid}`]
  const onSecondChain = await deploy(running, ordersById, [...SMALL_COMMITTEE, ...SHORT_VALIDITY, ...target])
  await runWith(running, onSecondChain, { id: 'kept', order: '1' })
  const toHold = await addOrdersToHold(running)
  await running.release.phat(['backup', 'installation.backup'], VARIABLES)
  await setReceiver(running, 'recovered', 'reverts')
  return {
    report: await signLostReport(running, toHold),
    unknown: await runWith(running, onSecondChain, { id: 'lost', order: '2' }),
    recovered: await runWith(running, id, { id: '2' }, 'failed'),
  }
}

type LostCalls = Awaited<ReturnType<typeof signCallsAfterBackup>>

async function addWaitingWork(running: Running, outside: Outside, { recovered, unknown, report }: LostCalls) {
  const { client } = running
  await deliverLostReport(running, report)
  await reuseLostId(running, unknown.id)
  const held = await holdNextOrder(running, report.id)
  const wallet = await addWalletOwner(running)
  await client.inviteOperators({ body: { owner: THROWAWAY.owner.key, chains: [LOCAL_CHAIN] } })
  await setReceiver(running, 'retry', 'reverts')
  const id = await deploy(running, orders('Orders with a waiting retry', RECEIVERS.retry), [...SMALL_COMMITTEE, ...SHORT_VALIDITY])
  await runWith(running, id, { id: '1' }, 'failed')
  const gatedId = await deploy(running, gatedFeed, SMALL_COMMITTEE)
  await runWith(running, gatedId, { price: '100' })
  const gated = await runWith(running, gatedId, { price: '100.1' }, 'skipped')
  const form = await addForm(running)
  await addUnsentAlert(running, outside, form.id)
  const { retried, parked } = await addParkedEvent(running, outside)
  const carried = await addCarriedState(running)
  const { list, payday } = await addSafePayments(running)
  const unpaid = await declareUnpaid(running, unknown.id)

  for (const deployment of [recovered.id, id]) await waitForExpiredCalls(running, deployment, 1)
  await setReceiver(running, 'retry', 'logs')
  await client.saveBudget({ params: { chain: LOCAL_CHAIN }, body: { kind: 'deployment', of: id, weiPerDay: '0' } })
  const waitingRetry = { id, runId: await retry(running, id, '1/0') }

  const { reported, awaited } = await addAwaitedWrites(running)
  const evidence = {
    'evidence.json': reported.runId,
    'evidence-release.json': form.runId,
    'evidence-event-retry.json': retried.runId,
    'evidence-carried-state.json': carried.runId,
    'evidence-pay-list.json': list.runId,
    'evidence-payday.json': payday.runId,
    'evidence-unpaid.json': unpaid.runId,
    'evidence-wallet.json': wallet.runId,
  }
  const files: Files = {}
  for (const [file, runId] of Object.entries(evidence)) files[file] = await download(running, `runs/${runId}/evidence`)
  return { files, work: { recovered, parked, waitingRetry, awaited, form, gated, carried, list, payday, unpaid, wallet, held, evidence } }
}

/** Moves a sum from simulated workers to the node, which continues it. */
async function addCarriedState(running: Running) {
  const sum = sumOfMessages('Sum with carried state')
  await runWith(running, await deploy(running, sum, SMALL_COMMITTEE), { price: '100' })
  return runWith(running, await deploy(running, sum, operatorFlags(running)), { price: '20' })
}

/** Parks two events whose state is pruned, and retries the first. */
async function addParkedEvent(running: Running, { substrate }: Outside) {
  const { client } = running
  await setReceiver(running, 'events', 'logs')
  await client.addSubstrateChain({ body: { name: 'Pruning chain', rpcUrls: [`http://${OUTSIDE_HOST}/substrate`] } })
  const entryOf = async (name: string) => JSON.parse(await download(running, `chains/${SUBSTRATE_CHAIN}/entries/${name}`)).excerpt
  const entries = { event: await entryOf('event/Balances/Transfer'), balance: await entryOf('api/ReviveApi/balance') }
  const id = await deploy(running, balanceAtEvent(entries, RECEIVERS.events), SMALL_COMMITTEE)
  async function park() {
    substrate.pruned.balances = true
    substrate.addTransfer()
    const { runId } = await waitFor('a parked event', async () => (await client.listOpenItems({ params: { id } })).items[0])
    substrate.pruned.balances = false
    return { id, runId }
  }
  await park()
  return { retried: await run(running, id, () => retry(running, id, '1')), parked: await park() }
}

// Work that is unfinished when an installation is upgraded. e2e/released/pending-work.slow.test.ts finishes it with the current code.
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { createTestClient, type Hex, http } from 'viem'
import { encodeSs58 } from '../../bricks/kit/chains/ss58'
import { approvalOf, publicKeyOf, waitFor } from './owner-actions'
import { deploy, download, operatorFlags, phatAs, type Running, run, runWith, SMALL_COMMITTEE, send } from './running-release'
import { LOCAL_CHAIN, THROWAWAY } from './throwaway'
import * as workflows from './workflows'

const { owner, approvers, newOwner, nextOwner } = THROWAWAY
/** A call is signed again only once a final block is past its expiry. */
const FINALITY_MS = 20_000
const RECEIVER: Hex = `0x${'11'.repeat(20)}`
const RECEIVER_CODE = { accepts: '0x00', reverts: '0x5f5ffd' } as const

/** Adds a held value, an open item, a call that was signed again, and the deployments for `fillQueues` and `addProposals`. */
export async function addPendingWork(running: Running) {
  const chain = createTestClient({ mode: 'anvil', transport: http(running.chainRpcUrl) })
  await chain.setCode({ address: RECEIVER, bytecode: RECEIVER_CODE.reverts })
  const items = await deploy(running, workflows.orders('Orders with an open item', RECEIVER), [...SMALL_COMMITTEE, '--validity', '2'])
  for (const id of ['1', '2']) await runWith(running, items, { id }, 'failed')

  const held = await deploy(running, workflows.heldPrice, SMALL_COMMITTEE)
  await runWith(running, held, { price: '400' })
  const onNode = operatorFlags(running)
  const approverFlags = [...approvers.flatMap((approver) => ['--approver', encodeSs58(publicKeyOf(approver))]), '--approvals', '2']
  const nodeQueue = await deploy(running, workflows.sumOfMessages('Queued for a node'), onNode)
  // This deployment has an owner of its own, so that no other act uses the nonce of its proposal.
  const approved = await deploy(running, workflows.sumOfMessages('Sum with approvers'), [...onNode, ...approverFlags], newOwner)
  const added = {
    held: await runWith(running, held, { price: '40' }, 'skipped'),
    nodeQueue: await runWith(running, nodeQueue, { price: '100' }),
    approvers: await runWith(running, approved, { price: '300' }),
  }

  await waitForExpiredCalls(running, items, 2)
  await chain.setCode({ address: RECEIVER, bytecode: RECEIVER_CODE.accepts })
  return {
    ...added,
    items: await run(running, items, () => phatAs(running, owner, ['deployments', 'retry', items, '--item', '1/0'])),
    queue: await runWith(running, await deploy(running, workflows.orders('Queued orders', RECEIVER), SMALL_COMMITTEE), { id: '1' }),
  }
}

/** Waits until a deployment has `count` open calls that can be signed again. */
export const waitForExpiredCalls = ({ client }: Running, id: string, count: number) =>
  waitFor('the expiry of the open calls', async () => {
    const { items } = await client.listOpenItems({ params: { id } })
    return items.filter(({ canRetry, validUntilMs }) => canRetry && Date.now() > (validUntilMs ?? 0) + FINALITY_MS).length === count
  })

type PendingWork = Awaited<ReturnType<typeof addPendingWork>>

/** Proposes an upgrade, which gets one of its two approvals, and writes a replacement of the owner to a file. */
export async function addProposals(running: Running, { approvers: { id, runId } }: PendingWork) {
  const { client, release } = running
  writeFileSync(path.join(release.workFolder, 'evidence.json'), await download(running, `runs/${runId}/evidence`))
  await phatAs(running, nextOwner, ['deployments', 'replace-owner', id, '--from', 'evidence.json', '--out', 'proposal.json'])
  await deploy(running, workflows.sumOfMessages('Sum with approvers', '9000'), [], newOwner)
  const proposal = await waitFor('the proposal', async () => (await client.listProposals({ params: { id } })).proposals[0])
  const { status, signed } = await client.approveProposal({
    params: { id: proposal.id },
    body: approvalOf(approvers[1], proposal.signed.act),
  })
  return { pending: { id: proposal.id, status, signed }, file: readFileSync(path.join(release.workFolder, 'proposal.json'), 'utf8') }
}

/** Queues three messages behind a gas budget of 0, and three for the node, which must have been stopped. */
export async function fillQueues(running: Running, { queue, nodeQueue }: PendingWork) {
  const { client, operator } = running
  await client.saveBudget({ params: { chain: LOCAL_CHAIN }, body: { kind: 'deployment', of: queue.id, weiPerDay: '0' } })
  await waitFor('the node to go offline', async () => !(await client.readOperator({ params: { address: operator.address } })).isOnline)
  async function sendAll(id: string, bodies: object[]) {
    const sent = []
    for (const body of bodies) sent.push({ body, run: await send(running, id, body) })
    return sent
  }
  return {
    sinceMs: Date.now(),
    queue: await sendAll(queue.id, [{ id: '7' }, { id: '5' }, { id: '6' }]),
    nodeQueue: await sendAll(nodeQueue.id, [{ price: '1' }, { price: '20' }, { price: '300' }]),
  }
}

/** Reads the open items, held values and failing feeds, as `expected.json` has them. */
export async function readPendingWork({ client }: Running, added: Record<'items' | 'held' | 'group', { id: string }>) {
  const healthOf = async ({ id }: { id: string }) => (await client.getDeployment({ params: { id } })).health
  const { items } = await client.listOpenItems({ params: { id: added.items.id } })
  return {
    openItems: items.map(({ runId, slot }) => ({ runId, slot })),
    heldValues: (await healthOf(added.held)).heldValues,
    failingFeeds: (await healthOf(added.group)).failingFeeds?.map(({ node, sinceMs }) => ({ node, sinceMs })),
  }
}

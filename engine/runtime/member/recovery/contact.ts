/** A node that was down when its installation was lost may have missed a pause or a close. These records tell it whether it was. */

import type { Hex } from 'viem'
import type { NodeDeps } from '../deps'
import type { JournalDeps } from './home'

/** Stands in for a deployment’s id in a record about the whole node. */
const WHOLE_NODE = '0x'

/** Records that a deployment’s home has confirmed its status, as it does after each act and whenever the node connects. */
export const keepContact = (id: Hex, { journal, node, clock }: JournalDeps): Promise<void> =>
  journal.keep(id, node.signer.address, 'contact', { rank: [Math.floor(clock.nowMs()), 0], content: null }, clock.nowMs())

/** Records that the installation has stopped answering a node that has been running since `startedMs`. */
export const keepOutage = (startedMs: number, { journal, node, clock }: JournalDeps): Promise<void> =>
  journal.keep(WHOLE_NODE, node.signer.address, 'outage', { rank: [Math.floor(clock.nowMs()), 0], content: { startedMs } }, clock.nowMs())

/** Whether the node was stopped after it last heard of a deployment, while the installation still answered. */
export async function mayHaveMissedActs(id: Hex, { journal, node }: NodeDeps): Promise<boolean> {
  const [contact] = await journal.kept(id, node.signer.address, 'contact', 1)
  if (!contact || (node.startedMs ?? 0) <= contact.rank[0]) return false
  const [outage] = await journal.kept(WHOLE_NODE, node.signer.address, 'outage', 1)
  return !outage || outage.content.startedMs > contact.rank[0] || outage.rank[0] < contact.rank[0]
}

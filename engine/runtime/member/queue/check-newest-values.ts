import type { MemberTask } from '../../../interfaces'
import { hasValues } from '../../../protocol/deploy/act'
import type { Bundle } from '../../../workflow/bundle/bundle'
import type { NodeDeps } from '../deps'
import { refuse } from '../refuse'

/**
 * Refuses a form’s values for a feed if the node has seen newer ones. A report has the time of its observations, so a withheld value would
 * otherwise replace its correction. @throws {Fault} `task_refused`.
 */
export async function checkNewestValues({ run, deployment }: MemberTask, { content }: Bundle, deps: NodeDeps): Promise<void> {
  if (!run.act || !hasValues(run.act.act) || !content.settlements.some(({ feed }) => feed)) return
  const { journal, node, clock } = deps
  const { nonce } = run.act.act
  await journal.keep(deployment.id, node.signer.address, 'formValues', { rank: [nonce, 0], content: null }, clock.nowMs())
  const [newest] = await journal.kept(deployment.id, node.signer.address, 'formValues', 1)
  if (newest && newest.rank[0] > nonce)
    throw refuse(
      `The owner has signed newer values, with action ${newest.rank[0]}.`,
      'Enter the current values again. If the installation was restored from a backup, run “phat recover” first.',
    )
}

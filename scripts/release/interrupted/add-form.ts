import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import { ledgerApprovalOf, publicKeyOf } from '../owner-actions'
import { deploy, operatorFlags, phatAs, type Running, run } from '../running-release'
import { THROWAWAY } from '../throwaway'
import { OUTSIDE_HOST, type Outside } from './outside.fixture'
import { form } from './workflows'

const { owner, approvers } = THROWAWAY

/** Adds a Form whose approver signs as a Ledger does. Its value falls from 100 to 70, which is held and then released. */
export async function addForm(running: Running) {
  const approverFlags = ['--approver', encodeSs58(publicKeyOf(approvers[0])), '--approvals', '1']
  const id = await deploy(running, form, [...operatorFlags(running), ...approverFlags])
  async function approved(command: string, ...flags: string[]) {
    await phatAs(running, owner, ['deployments', command, id, ...flags])
    const { proposals } = await running.client.listProposals({ params: { id } })
    for (const proposal of proposals.filter(({ status }) => status === 'pending'))
      await running.client.approveProposal({ params: { id: proposal.id }, body: ledgerApprovalOf(approvers[0], proposal.signed.act) })
  }
  await run(running, id, () => approved('run', '--value', 'price=100'))
  await run(running, id, () => approved('run', '--value', 'price=70'), 'skipped')
  return run(running, id, () => approved('release'))
}

/** Replaces a deployment’s alert channel while the former one cannot receive the alert about that. */
export async function addUnsentAlert(running: Running, outside: Outside, id: string) {
  const { release } = running
  for (const channel of ['/former-channel', '/channel']) {
    writeFileSync(
      path.join(release.workFolder, 'channel.json'),
      JSON.stringify({ channel: 'webhook', url: `http://${OUTSIDE_HOST}${channel}` }),
    )
    await phatAs(running, owner, ['deployments', 'checklist', id, '--alert-channel', 'channel.json'])
    outside.failingPaths.add('/former-channel')
  }
}

import { formatTime } from '../../protocol/deploy/format-time'
import { addressOf } from '../../protocol/deploy/owner-key'
import { UsageError } from '../command'
import { selectDeployment } from '../deploying/control-deployment'
import { runningVersion } from '../deploying/find-deployment'
import { readId } from '../deploying/options'
import { type KEY_OPTIONS, readKey } from '../deploying/read-key'
import { connect, type REMOTE_OPTIONS, warnIfUnencrypted } from '../remote'
import { printTable } from '../terminal/print-table'
import { isLink, readProposalLink } from './proposal-link'
import { summarizeProposal } from './propose'

type Values = { [Name in keyof typeof REMOTE_OPTIONS | keyof typeof KEY_OPTIONS | 'name']?: string } & { json: boolean }

/** `phat deployments proposals`: prints a deployment’s approvers and open proposals. */
export async function listProposals(idOrFile: string | undefined, values: Values): Promise<void> {
  const { client } = connect(values)
  const hasKey = values['key-file'] !== undefined
  if (!hasKey && (values.name !== undefined || !idOrFile?.startsWith('0x')))
    throw new UsageError('Specify the deployment’s id, or else --key-file.')
  const id = hasKey
    ? (await selectDeployment(client, (await readKey(values)).owner, idOrFile, values.name)).id
    : readId(idOrFile, 'deployment')
  const deployment = await client.getDeployment({ params: { id } })
  const { terms } = await runningVersion({ ...deployment, id })
  const owner = addressOf(deployment.owner)
  const approvers = terms.approvers && { threshold: terms.approvers.threshold, addresses: terms.approvers.keys.map(addressOf) }
  const proposals = approvers ? (await client.listProposals({ params: { id } })).proposals.map(summarizeProposal) : []
  if (values.json) return console.log(JSON.stringify({ ok: true, id, owner, approvers: approvers ?? null, proposals }))
  if (!approvers) return console.log(`The deployment has no approvers. Its owner ${owner} can change it alone.`)
  const heading = `Except for a pause, each action of the owner ${owner} needs ${approvers.threshold} of these approvers:`
  console.log([heading, ...approvers.addresses.map((address) => `  ${address}`), ''].join('\n'))
  if (proposals.length === 0) return console.log('No proposal is open.')
  printTable([
    ['ACTION', 'APPROVALS', 'EXPIRES', 'LINK'],
    ...proposals.map(({ action, approvals, threshold, expiryMs, url }) => [
      action,
      `${approvals} of ${threshold}`,
      formatTime(expiryMs),
      url,
    ]),
  ])
}

/** `phat deployments withdraw`. The link gives only the id, because a token and a sign-in must go to the installation that the user names. */
export async function withdrawProposal(linkOrId: string | undefined, values: Values): Promise<void> {
  if (linkOrId === undefined) throw new UsageError('Specify the proposal’s link. “phat deployments proposals” lists them.')
  const id = isLink(linkOrId) ? readProposalLink(linkOrId).id : linkOrId
  const signer = values['key-file'] === undefined ? undefined : await readKey(values)
  const { client, url } = connect(values, signer && { address: signer.address, sign: signer.signBytes }, 'runs')
  if (signer) warnIfUnencrypted(url, 'owner’s sign-in')
  await client.withdrawProposal({ params: { id } })
  console.error('Withdrawing stops this installation from applying the proposal. It does not revoke the signatures that it has.')
  console.log(values.json ? JSON.stringify({ ok: true, proposal: id }) : 'Withdrew the proposal.')
}

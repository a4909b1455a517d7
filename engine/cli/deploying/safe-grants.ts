import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Fault } from '../../../bricks/kit'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { forwarderAddress } from '../../protocol/settle/addresses'
import { EXPERIMENTAL_MODULE } from '../../protocol/settle/safe-grant/exposure'
import { listAccounts } from '../../protocol/settle/safe-grant/jobs'
import { grantsOnlyWhatIsNeeded, revokesJob } from '../../protocol/settle/safe-grant/verify-file'
import type { Client, ReplyOf } from '../../sdk/client'
import { EXIT, UsageError } from '../command'
import { connect, type REMOTE_OPTIONS } from '../remote'
import { oneLine } from '../terminal/safe-console'
import { selectDeployment } from './control-deployment'
import { type Deployment, runningVersion } from './find-deployment'
import { readId } from './options'
import { type KEY_OPTIONS, readKey } from './read-key'

type Values = { [Name in keyof typeof REMOTE_OPTIONS | keyof typeof KEY_OPTIONS | 'name' | 'out']?: string } & { json: boolean }
type Grant = ReplyOf<'getSafeGrants'>['grants'][number]

const STATES = { granted: 'granted', needs_review: 'NEEDS review', not_granted: 'NOT granted', left: 'no longer used', unknown: 'unknown' }
const commandFor = (id: string) => `phat deployments safe ${id} --out DIR`

/** `phat deployments safe`: prints what Safes have granted, writes the files that change it, and returns the exit code. */
export async function runSafe(idOrFile: string | undefined, values: Values): Promise<number> {
  const hasKey = values['key-file'] !== undefined
  if (!hasKey && (values.name !== undefined || !idOrFile?.startsWith('0x')))
    throw new UsageError('Specify the deployment’s id, or else --key-file.')
  const { client } = connect(values)
  const id = hasKey
    ? (await selectDeployment(client, (await readKey(values)).owner, idOrFile, values.name)).id
    : readId(idOrFile ?? '', 'deployment')
  const { grants } = await client.getSafeGrants({ params: { id } })
  const written = values.out === undefined ? [] : await writeFiles(client, id, grants, values.out)
  const ok = grants.every(({ findings }) => findings.length === 0)
  if (values.json) console.log(JSON.stringify({ ok, id, grants, written }))
  else if (grants.length === 0) console.log('No Safe has anything granted to this deployment, and it needs nothing.')
  else {
    const last =
      values.out === undefined
        ? [`To get the files for Safe’s Transaction Builder: ${commandFor(id)}`]
        : written.map((file) => `Wrote ${file}`)
    console.log(
      [...grants.flatMap(formatGrant), `${EXPERIMENTAL_MODULE} Use a dedicated Safe with a small balance.`, ...last]
        .map(oneLine)
        .join('\n'),
    )
  }
  return ok ? EXIT.ok : EXIT.different
}

const formatGrant = ({ job, safe, chainName, state, balances, paymentId, findings, exposure }: Grant): string[] => [
  `The job “${job}” of the Safe ${safe} on ${chainName}: ${STATES[state]}`,
  `Balance: ${balances.join(', ') || 'unknown'}`,
  ...(paymentId ? [`Id: ${paymentId}`] : []),
  ...findings.map(({ code, message, remedy }) => `warning ${code}: ${message} ${remedy}`),
  ...(exposure.length > 0 ? ['What a dishonest quorum could do:', ...exposure.map((sentence) => `- ${sentence}`)] : []),
  '',
]

/** A Safe’s owners cannot judge a file’s hashes, so each file is checked against the signed version before any is written. */
async function writeFiles(client: Client, id: `0x${string}`, grants: readonly Grant[], folder: string): Promise<string[]> {
  const { bundle } = await runningVersion(await client.getDeployment({ params: { id } }))
  const accounts = listAccounts(bundle.content, await loadWholeCatalogue())
  const forwarder = forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment: id })
  const files = grants.flatMap((grant) => grant.files)
  const isSound = ({ kind, name, text }: Grant['files'][number], { job }: Grant) =>
    /^[\w-]+\.json$/.test(name) &&
    name.startsWith(`${kind}-`) &&
    (kind === 'revoke' ? revokesJob(text, job) : grantsOnlyWhatIsNeeded(text, kind === 'approvals' ? [] : accounts, forwarder))
  if (!grants.every((grant) => grant.files.every((file) => isSound(file, grant))))
    throw new Fault(
      'safe_file_refused',
      'The installation returned a file that does not match the signed workflow, so nothing was written.',
      {
        remedy: 'Use the same version of phat-bricks as the installation. If you do, do not execute any file from it.',
      },
    )
  mkdirSync(folder, { recursive: true })
  return files.map(({ name, text }) => {
    writeFileSync(path.join(folder, name), text)
    return path.join(folder, name)
  })
}

/** After deploying, prints what the Safes still lack or should no longer grant. `known` has the warnings that were already printed. */
export async function printSafeFindings(client: Client, { id }: Deployment, known: readonly { message: string }[]): Promise<void> {
  const findings = await client.getSafeGrants({ params: { id } }).then(
    ({ grants }) => grants.flatMap((grant) => grant.findings),
    // The deployment has succeeded, so a failed check must not fail the command.
    (error: unknown) => [{ code: 'safe_unchecked', message: 'The Safe’s permissions are unknown.', remedy: Fault.from(error).message }],
  )
  for (const { code, message, remedy } of findings)
    if (!known.some((warning) => warning.message === message)) console.error(oneLine(`warning ${code}: ${message} ${remedy}`))
  if (findings.length > 0) console.error(oneLine(`To check the Safe and get the files for its Transaction Builder: ${commandFor(id)}`))
}

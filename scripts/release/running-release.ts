import { writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Client } from '../../engine/sdk/client'
import type { InstalledRelease } from './installed-release'
import { sendMessage, signedMessage, startRun, waitFor } from './owner-actions'
import { THROWAWAY } from './throwaway'

/** A release’s running installation. */
export interface Running {
  release: InstalledRelease
  url: string
  chainRpcUrl: string
  client: Client
  operator: { name: string; address: string }
  /** Where the web app, the engine and the node serve their metrics. */
  metricsOrigins: Record<string, string>
  stopNode(): Promise<void>
}

/** A deployment and its last run. */
export interface Added {
  id: string
  runId: string
}

interface SignerKey {
  seed: string
  keyType?: 'ed25519' | 'ethereum'
}

const { owner, sender, accessToken, sealedSecret } = THROWAWAY

/** An owner’s balance covers only ten deployments with the default stake. */
const LOW_STAKE = ['--stake', '100']
export const SMALL_COMMITTEE = ['--committee', '4']
export const operatorFlags = ({ operator }: Running) => ['--operator', `${operator.name}=${operator.address}`]

/** Runs a `phat` command that signs with the key of `seed`, and returns its JSON output. */
export function phatAs({ release, url }: Running, { seed, keyType = 'ed25519' }: SignerKey, args: string[]): Promise<string> {
  writeFileSync(path.join(release.workFolder, 'signer.key'), `0x${seed}\n`, { mode: 0o600 })
  const variables = { PHAT_URL: url, PHAT_TOKEN: accessToken, [`PHAT_SECRET_${sealedSecret.name}`]: sealedSecret.value }
  return release.phat([...args, '--key-file', 'signer.key', '--key-type', keyType, '--json'], variables)
}

/** Deploys or upgrades a workflow, and returns the deployment’s id. */
export async function deploy(running: Running, graph: object, flags: string[], signer: SignerKey = owner): Promise<string> {
  writeFileSync(path.join(running.release.workFolder, 'workflow.json'), JSON.stringify(graph))
  return JSON.parse(await phatAs(running, signer, ['deploy', 'workflow.json', ...LOW_STAKE, ...flags])).deployment.id
}

/** Retries an open item, and returns the id of the new run. */
export const retry = async (running: Running, id: string, item: string, ...flags: string[]): Promise<string> =>
  JSON.parse(await phatAs(running, owner, ['deployments', 'retry', id, '--item', item, ...flags])).runId

/** Calls `trigger`, and waits until the run that follows has the status `wanted`. */
export async function run(
  { client }: Running,
  id: string,
  trigger: () => unknown = () => startRun(client, owner, id),
  wanted = 'settled',
): Promise<Added> {
  const newest = async () => (await client.listRuns({ query: { deployment: id, limit: 1 } })).runs[0]
  const before = await newest()
  await trigger()
  const ended = await waitFor(`a run of ${id}`, async () => {
    const found = await newest()
    return found?.id !== before?.id && typeof found?.endedMs === 'number' && found
  })
  console.log(`${ended.deploymentName}, run ${ended.number}: ${ended.status}`)
  if (ended.status !== wanted) throw new Error(`That run should be ${wanted}. Its reason: ${ended.reason}`)
  return { id, runId: ended.id }
}

/** Sends a signed message to a deployment’s webhook, and returns the id of its run. */
export const send = ({ url }: Running, id: string, body: object) => sendMessage(url, id, signedMessage(sender, body, Date.now()))
export const runWith = (running: Running, id: string, body: object, wanted?: string) =>
  run(running, id, () => send(running, id, body), wanted)

/** Returns a file of the API byte for byte. `route` is relative to `/api/v1/`. */
export async function download({ url }: Running, route: string): Promise<string> {
  const response = await fetch(`${url}/api/v1/${route}`, { headers: { authorization: `Bearer ${accessToken}` } })
  if (!response.ok) throw new Error(`${route} responded with ${response.status}: ${await response.text()}`)
  return response.text()
}

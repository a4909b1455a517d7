import { writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Client } from '../../engine/sdk/client'
import { type InstalledRelease, readJson } from './installed-release'
import { sendPrice, startRun, waitFor } from './owner-actions'
import { LOCAL_CHAIN, THROWAWAY } from './throwaway'
import * as workflows from './workflows'

/** A release’s running installation. */
export interface Running {
  release: InstalledRelease
  url: string
  client: Client
}

/** What a deployment is there for. It is `is` in expected.json. */
export type Purpose = 'feed' | 'stateful' | 'webhookHmac' | 'reverts' | 'operator' | 'table' | 'functions' | 'vrf' | 'schedule'

const { owner, secret, accessToken } = THROWAWAY

/** Deploys and runs a workflow for each purpose, and returns the deployment and its last run. */
export async function addDeployments(
  { release, url, client }: Running,
  operator: { name: string; address: string },
): Promise<Record<Purpose, { id: string; runId: string }>> {
  writeFileSync(path.join(release.workFolder, 'owner.key'), `0x${owner.seed}\n`, { mode: 0o600 })
  const shipped = (file: string) => readJson<object>(release.sourceFolder, file)

  function deploy(graph: object, ...flags: string[]): string {
    writeFileSync(path.join(release.workFolder, 'workflow.json'), JSON.stringify(graph))
    const args = ['deploy', 'workflow.json', '--url', url, '--key-file', 'owner.key', '--key-type', 'ed25519', '--json', ...flags]
    return JSON.parse(release.phat(args, { PHAT_TOKEN: accessToken })).deployment.id
  }

  /** Calls `trigger`, and waits until the run that follows has the status `wanted`. */
  async function run(id: string, trigger: () => Promise<unknown> = () => startRun(client, owner, id), wanted = 'settled') {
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

  async function runTwice(id: string) {
    await run(id)
    return run(id)
  }

  async function answerRequest(kind: 'functions' | 'vrf') {
    const id = deploy(shipped(`public/templates/${kind}-request.json`))
    const router = await waitFor(`the ${kind} contract`, async () => {
      const { contract } = await client.listRequests({ params: { id } })
      return contract?.exists === true && contract.address
    })
    return run(id, () => client.sendSampleRequest({ params: { chain: LOCAL_CHAIN }, body: { kind, router } }))
  }

  const small = ['--committee', '4']
  const toLocalFeed = ['--target', `feed=${LOCAL_CHAIN}`]
  await run(deploy(workflows.feed, ...small))
  const feed = await run(deploy(workflows.feed, '--set', 'tolerance=2'))
  await client.putSecret({ params: { name: secret.name }, body: { value: secret.value, hosts: [] } })
  const webhook = deploy(workflows.webhook, ...small)
  const { functions: sampleConsumer } = await client.listSampleConsumers({ params: { chain: LOCAL_CHAIN } })
  return {
    feed,
    stateful: await runTwice(deploy(workflows.sum('Sum of prices'), ...small)),
    webhookHmac: await run(webhook, () => sendPrice(url, webhook, secret.value, '1999.25')),
    reverts: await run(deploy(workflows.revertingCall(sampleConsumer.address), ...small), undefined, 'failed'),
    operator: await runTwice(deploy(workflows.sum('Sum on an operator’s node'), '--operator', `${operator.name}=${operator.address}`)),
    table: await run(deploy(shipped('bricks/csv/example.json'), ...small, ...toLocalFeed)),
    functions: await answerRequest('functions'),
    vrf: await answerRequest('vrf'),
    // The draw runs every minute by itself. It comes last, so that it adds few runs.
    schedule: await run(deploy(shipped('public/templates/random-draw-demo.json'), ...small, ...toLocalFeed), async () => {}),
  }
}

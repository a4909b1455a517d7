import type { Graph } from '../../engine/sdk'
import { readJson } from './installed-release'
import { sendPrice, waitFor } from './owner-actions'
import { deploy, download, operatorFlags, type Running, run, SMALL_COMMITTEE } from './running-release'
import { LOCAL_CHAIN, THROWAWAY } from './throwaway'
import * as workflows from './workflows'

const { secret, sealedSecret } = THROWAWAY

/** Deploys and runs workflows. Each key of the result names a deployment’s purpose, and is `is` in expected.json. */
export async function addDeployments(running: Running) {
  const { release, url, client } = running
  const shipped = (file: string) => readJson<Graph>(release.sourceFolder, file)

  async function runTwice(id: string) {
    await run(running, id)
    return run(running, id)
  }

  async function answerRequest(kind: 'functions' | 'vrf') {
    const id = await deploy(running, shipped(`public/templates/${kind}-request.json`), [])
    const router = await waitFor(`the ${kind} contract`, async () => {
      const { contract } = await client.listRequests({ params: { id } })
      return contract?.exists === true && contract.address
    })
    return run(running, id, () => client.sendSampleRequest({ params: { chain: LOCAL_CHAIN }, body: { kind, router } }))
  }

  const toLocalFeed = ['--target', `feed=${LOCAL_CHAIN}`]
  await run(running, await deploy(running, workflows.feed, SMALL_COMMITTEE))
  const feed = await run(running, await deploy(running, workflows.feed, ['--set', 'tolerance=2']))
  await client.putSecret({ params: { name: secret.name }, body: { value: secret.value, hosts: [] } })
  const webhook = await deploy(running, workflows.webhook, SMALL_COMMITTEE)
  const { functions: sampleConsumer } = await client.listSampleConsumers({ params: { chain: LOCAL_CHAIN } })
  const group = workflows.feedsWithOneFailing(shipped('public/templates/price-feeds-demo.json'))
  const groupFlags = [...SMALL_COMMITTEE, '--target', `feeds=${LOCAL_CHAIN}`, '--group', `${LOCAL_CHAIN}=on`]
  const sealFlags = [...operatorFlags(running), '--seal', sealedSecret.name, '--approver', 'none']
  return {
    feed,
    group: await run(running, await deploy(running, group, groupFlags), undefined, 'partly_settled'),
    sealed: await run(running, await deploy(running, workflows.feedWithApiKey, sealFlags)),
    stateful: await runTwice(await deploy(running, workflows.sum('Sum of prices'), SMALL_COMMITTEE)),
    webhookHmac: await run(running, webhook, () => sendPrice(url, webhook, secret.value, '1999.25')),
    reverts: await run(
      running,
      await deploy(running, workflows.revertingCall(sampleConsumer.address), SMALL_COMMITTEE),
      undefined,
      'failed',
    ),
    operator: await runTwice(await deploy(running, workflows.sum('Sum on an operator’s node'), operatorFlags(running))),
    table: await run(running, await deploy(running, shipped('bricks/csv/example.json'), [...SMALL_COMMITTEE, ...toLocalFeed])),
    sources: await runTwice(await deploy(running, shipped('bricks/sources/example.json'), [...SMALL_COMMITTEE, ...toLocalFeed])),
    functions: await answerRequest('functions'),
    vrf: await answerRequest('vrf'),
    // The draw runs every minute by itself. It comes last, so that it adds few runs.
    schedule: await run(
      running,
      await deploy(running, shipped('public/templates/random-draw-demo.json'), [...SMALL_COMMITTEE, ...toLocalFeed]),
      async () => {},
    ),
  }
}

/** Makes the workers of one run sign conflicting reports, and returns the proof against one of them. Nothing else may run meanwhile. */
export async function addOffence(running: Running) {
  const { client } = running
  await client.saveWorkerFaults({ body: { parts: { equivocate: 100 } } })
  const offence = await run(running, await deploy(running, workflows.sum('Workers that equivocate'), SMALL_COMMITTEE), undefined, 'failed')
  await client.saveWorkerFaults({ body: { parts: {} } })
  const { worker } = await waitFor('the offence', async () => (await client.listOffences()).offences.find(({ level }) => level === 4))
  return { offence, proof: await download(running, `network/offences/${offence.runId}/${worker}?level=4`) }
}

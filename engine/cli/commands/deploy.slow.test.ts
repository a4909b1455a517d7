import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { Readable } from 'node:stream'
import { promisify } from 'node:util'
import { Keyring } from '@polkadot/keyring'
import { mnemonicGenerate } from '@polkadot/util-crypto'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { catalogue } from '@/app/_server/catalogue'
import { database } from '@/app/_server/database'
import { serveInstallation } from '@/app/_server/testing/installed.fixture'
import { readyOperators } from '../../adapters/nodes/ready-operators.fixture'
import { createStore } from '../../adapters/prisma/store'
import { bundleOf, feedGraph, type Installation, termsOf, untilEnded } from '../../runtime/testing/installation.fixture'
import { secondGeneration, testOperators } from '../../runtime/testing/second-generation.fixture'
import { seededKey } from '../../runtime/testing/seed.fixture'
import { type Client, createClient } from '../../sdk/client'
import { earlierBundle, earlierGraph, todaysBundle } from '../../workflow/bundle/earlier-bundles.fixture'
import { upgradeGraph } from '../../workflow/compile/upgrade-graph'
import { type Graph, withReusables } from '../../workflow/graph/graph'
import { payoutGraph } from '../../workflow/upgrade/payout.fixture'
import { type Interceptor, serveApi } from '../deploying/api.fixture'
import { readKey, type Signer } from '../deploying/read-key'
import { main } from '../main'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-deploy-'))
const keyFile = path.join(folder, 'key')
let installation: Installation
let api: Awaited<ReturnType<typeof serveApi>>
let client: Client
let intercept: Interceptor
let graph: Graph
let signer: Signer
let printed: string[]

beforeAll(async () => {
  installation = await serveInstallation()
  api = await serveApi((...call) => intercept(...call))
  client = createClient({ url: api.url })
})
afterAll(async () => {
  api.close()
  await installation.close()
  rmSync(folder, { recursive: true })
})
beforeEach(async () => {
  intercept = (_, reply) => reply()
  graph = { ...feedGraph(installation.source.origin), name: `Feed ${randomBytes(4).toString('hex')}` }
  writeFileSync(keyFile, seededKey('owner').slice(2), { mode: 0o600 })
  signer = await readKey({ 'key-file': keyFile })
  for (const level of ['log', 'error'] as const) vi.spyOn(console, level).mockImplementation((line) => printed.push(line))
})

async function phat(...args: string[]) {
  printed = []
  const code = await main([...args, '--url', api.url])
  return { code, text: printed.join('\n'), ...(args.includes('--json') && JSON.parse(printed.at(-1) ?? '')) }
}

function save(name: string, text: string): string {
  writeFileSync(path.join(folder, name), text)
  return path.join(folder, name)
}

const deployArgs = () => [
  'deploy',
  save('feed.json', JSON.stringify(graph)),
  '--key-file',
  keyFile,
  '--committee',
  '4',
  '--confidence',
  '5',
]
const deploy = (...args: string[]) => phat(...deployArgs(), '--json', ...args)
const run = (...args: string[]) => phat('deployments', 'run', ...args, '--key-file', keyFile, '--json')
const owned = async () => (await client.listDeployments({ query: { owner: signer.owner } })).deployments
const workflows = async () => (await client.listWorkflows({ query: { search: graph.name } })).workflows

function change(node: string, config: Graph['nodes'][number]['config']) {
  graph = { ...graph, nodes: graph.nodes.map((one) => (one.id === node ? { ...one, config: { ...one.config, ...config } } : one)) }
}

/** Replaces text in the replies of one operation. */
function falsify(operation: string, pattern: string | RegExp, replacement: string) {
  intercept = async (name, reply) =>
    name === operation ? new Response((await (await reply()).text()).replaceAll(pattern, replacement)) : reply()
}

test('says how soon a keeper reacts, and signs the confirmations that are chosen for it', async () => {
  const keeper = ['deploy', 'public/templates/upkeep.json', ...deployArgs().slice(2), '--confirmations']
  const { text } = await phat(...keeper, '3', '--dry-run')
  expect(text).toMatch(
    /A change reaches Local chain within about 38\ss\.\nIt can act about every .*\n.*more than 3 blocks can make it call twice/,
  )
  expect(await phat(...keeper, '3', '--json')).toMatchObject({
    action: 'deploy',
    timing: { choices: [{ node: 'once', confirmations: 3 }] },
  })
  const upgraded = await phat(...keeper, '12', '--json')
  expect(upgraded.changes).toContainEqual({ kind: 'setting', subject: 'once.confirmations', before: '3', after: '12' })
  expect(await phat('deployments', 'close', upgraded.deployment.id, '--key-file', keyFile)).toMatchObject({ code: 0 })
  expect(await phat(...keeper, '0')).toMatchObject({ code: 2 })
  expect((await phat(...deployArgs(), '--confirmations', '3')).text).toContain('takes no confirmations')
})

test('a dry run stores nothing, a second deploy does nothing, and an edit is an upgrade that keeps the feed', async () => {
  const db = database()
  const rows = () => Promise.all([db.auditEntry.count(), db.workflow.count(), db.bundle.count(), db.deployment.count(), db.owner.count()])
  const empty = await rows()
  expect(await deploy('--dry-run')).toMatchObject({ code: 0, action: 'deploy', dryRun: true, deployment: null })
  expect(await rows()).toEqual(empty)

  const first = await deploy('--stake', '500')
  expect(first).toMatchObject({ code: 0, action: 'deploy', deployment: { version: 1, targets: [{ node: 'write', kind: 'feed' }] } })
  const deployed = await rows()
  expect(await deploy()).toMatchObject({ code: 0, action: 'none', changes: [], deployment: first.deployment })
  expect(await rows()).toEqual(deployed)

  change('select', { path: '$.last' })
  const { text } = await phat(...deployArgs())
  expect(text).toContain('~ setting    select.path: "$.price" → "$.last"')
  expect(text).toContain(`${first.deployment.url}\nwrite: feed on eip155:31337 at ${first.deployment.targets[0].address}`)
  const deployment = await client.getDeployment({ params: { id: first.deployment.id } })
  expect(deployment).toMatchObject({ version: 2, stakePha: 500, graph, workflow: { revision: 2, ahead: false } })
})

test('warns about a history or a controller that is left open, and not about one that is chosen', async () => {
  const operator = ['--operator', `Ada=0x${'11'.repeat(20)}`]
  const dryRun = (...args: string[]) => phat(...deployArgs().slice(0, 4), ...operator, '--dry-run', ...args)
  expect((await dryRun()).text).toMatch(/warning no_controller: .*\nwarning short_history: /)
  const chosen = await dryRun('--history', 'eip155:31337=last16', '--controller', 'eip155:31337=none')
  expect(chosen).toMatchObject({ code: 0, text: expect.not.stringMatching(/no_controller|short_history/) })
})

test('many feeds get a hint to use --group, which an upgrade keeps and cannot remove unnoticed', async () => {
  const many = (...args: string[]) =>
    phat('deploy', 'public/templates/price-feeds-demo.json', '--name', graph.name, '--key-file', keyFile, ...args)
  expect((await many('--dry-run')).text).toContain('hint: With --group eip155:31337=on')
  const { text } = await phat(...deployArgs(), '--group', 'eip155:31337=on')
  expect(text).toMatch(/feed group on eip155:31337: on[\s\S]*written by the group 0x/)
  expect(await deploy()).toMatchObject({ action: 'none' })
  expect(await deploy('--group', 'eip155:31337=off')).toMatchObject({ code: 3, fault: { code: 'feed_left' } })
})

test('release writes a held value at once, and signs nothing if none is held', async () => {
  const wire = (from: string, to: string) => ({ from: { node: from, port: 'value' }, to: { node: to, port: 'value' } })
  graph.nodes = [...graph.nodes, { id: 'limit', brick: 'jump-limit', version: 1, config: {}, position: { x: 0, y: 0 } }]
  graph.wires = [...graph.wires.slice(0, 3), wire('agree', 'limit'), wire('limit', 'write')]
  const { id } = (await deploy()).deployment
  const act = (action: string) => phat('deployments', action, id, '--key-file', keyFile, '--json')
  for (const price of ['4000', '1999.25']) {
    installation.setPrice(price)
    await untilEnded(installation.engine, (await act('run')).runId)
  }
  const released = await act('release')
  expect(released).toMatchObject({ code: 0, ranges: [{ min: '999.625', max: '4000' }] })
  expect((await untilEnded(installation.engine, released.runId)).run.status).toBe('settled')
  expect(await act('release')).toMatchObject({ code: 0, changed: false })
})

test('--state-from signs a new version of an unchanged workflow, and is not inherited', async () => {
  expect(await deploy('--state-from', 'empty')).toMatchObject({ code: 3, fault: { code: 'act_unfit' } })
  const { id } = (await deploy()).deployment
  expect(await phat(...deployArgs(), '--state-from', 'last')).toMatchObject({ code: 2 })
  expect(await deploy('--state-from', '7')).toMatchObject({ code: 3, fault: { message: expect.stringContaining('has version 0') } })
  expect(await deploy('--state-from', 'stored')).toMatchObject({ action: 'upgrade', changes: [{ subject: 'state', after: 'empty' }] })
  expect((await client.getDeployment({ params: { id } })).versions[0]).toMatchObject({ signed: { act: { terms: { stateFrom: 0 } } } })
  expect(await deploy()).toMatchObject({ action: 'none' })
})

test('--state-from signs above the newest action that the nodes have, and warns if they cannot be asked', async () => {
  const [{ name, address }] = testOperators('Ada')
  const store = createStore(installation.settings.databaseUrl, { connections: 1 })
  onTestFinished(() => store.close())
  const signed = installation.owner.deploy({ ...termsOf(bundleOf(graph), 1), ...secondGeneration([{ name, address }]) }, graph.name)
  await readyOperators(store, {
    signed: { ...signed, act: { ...signed.act, owner: signer.owner } },
    bundleText: bundleOf(graph).text,
    name,
  })
  const onNode = (...args: string[]) => phat(...deployArgs().slice(0, 4), '--operator', `${name}=${address}`, '--json', ...args)
  const { id } = (await onNode()).deployment
  intercept = async (operation, reply) => {
    if (operation !== 'findRecoverableDeployments') return reply()
    await store.raiseNonce(signer.owner, 50)
    return Response.json({ deployments: [], operators: [{ name, address, problem: null }] })
  }
  expect(await onNode('--state-from', 'stored')).toMatchObject({ code: 0, text: expect.not.stringContaining('could not ask') })
  expect((await client.getDeployment({ params: { id } })).versions).toMatchObject([{ signed: { act: { nonce: 50 } } }, {}])
  intercept = async (operation, reply) => (operation === 'findRecoverableDeployments' ? new Response('', { status: 404 }) : reply())
  expect(await onNode('--state-from', 'stored')).toMatchObject({ code: 0, text: expect.stringContaining('could not ask a quorum') })
  await phat('deployments', 'close', id, '--key-file', keyFile)
  await store.deleteOperator(address)
})

test('recover fails if no node answers, and reports each deployment that it could not recover', async () => {
  const recover = (...args: string[]) => phat('recover', '--key-file', keyFile, '--json', ...args)
  expect(await recover('--all')).toMatchObject({ code: 3, fault: { code: 'operators_not_ready' } })
  const { id } = (await deploy()).deployment
  const operators = [{ name: 'Ada', address: `0x${'11'.repeat(20)}`, problem: null }]
  intercept = async (name, reply) => (name === 'findRecoverableDeployments' ? Response.json({ deployments: [], operators }) : reply())
  expect(await recover('--all')).toMatchObject({ code: 0, results: [] })
  const results = [{ outcome: 'failed', problem: { code: 'deployment_unknown' } }, { outcome: 'current' }]
  expect(await recover(`0x${'22'.repeat(32)}`, id)).toMatchObject({ code: 3, ok: false, results })
})

test('a private host is judged by the installation’s allowlist, and not by this machine’s', async () => {
  const codes = async () => (await deploy('--dry-run')).diagnostics.map(({ code }: { code: string }) => code)
  const { host } = new URL(installation.source.origin)
  // The installation runs in this process, so the variable has its value only while a request is served.
  const allow = (there: string, here: string) => {
    vi.stubEnv('PHAT_ALLOW_HOSTS', here)
    intercept = async (_, reply) => {
      vi.stubEnv('PHAT_ALLOW_HOSTS', there)
      return reply().finally(() => vi.stubEnv('PHAT_ALLOW_HOSTS', here))
    }
  }
  allow(host, '')
  expect(await codes()).not.toContain('inner_host')
  allow('', host)
  expect(await codes()).toContain('inner_host')
})

test('--set fills parameters, and --name gives one file a second deployment', async () => {
  const parameter = { name: 'decimals', label: 'Decimals', type: 'number', default: 8 } as const
  graph = withReusables(graph, { parameters: [{ ...parameter, settings: [{ node: 'write', path: ['decimals'] }] }] })
  expect(await deploy('--set', 'decimal=6')).toMatchObject({ code: 1, diagnostics: [{ code: 'bad_parameter' }] })
  const { deployment } = await deploy()
  expect(await deploy('--set', 'decimals=6')).toMatchObject({ code: 3, fault: { code: 'feed_left' } })
  expect(await deploy('--set', 'decimals=6', '--name', 'Six')).toMatchObject({ action: 'deploy' })
  const renamed = await deploy('--set', 'decimals=6', '--name', 'Six', '--deployment', deployment.id, '--abandon-feeds')
  expect(renamed).toMatchObject({ action: 'upgrade', deployment: { id: deployment.id } })
  expect(await deploy('--name', 'Six')).toMatchObject({ code: 3, fault: { code: 'deployment_ambiguous' } })
})

test('naming operators keeps the state, unless the owner empties it', async () => {
  const [{ name, address }] = testOperators('Bea')
  const store = createStore(installation.settings.databaseUrl, { connections: 1 })
  onTestFinished(() => store.close())
  graph = { ...payoutGraph({ nodes: { tick: ['manual'] } }), name: graph.name }
  const { id } = (await deploy('--target', `pay=eip155:31337/0x${'11'.repeat(20)}`)).deployment
  const newestAct = async () => (await client.getDeployment({ params: { id } })).versions[0].signed.act
  const onNode = (...args: string[]) => phat(...deployArgs().slice(0, 4), '--operator', `${name}=${address}`, '--json', ...args)
  const bricks = Object.fromEntries(graph.nodes.map(({ brick, version }) => [brick, [version]]))
  await store.saveOperator({ name, address, source: 'added' }, 1)
  const about = { program: '1.0.0', bricks, chains: ['eip155:31337'], secrets: [], owners: [signer.owner] }
  await store.recordPoll({ address, about, signedMs: 1, atMs: Date.now(), maxGapMs: 0, isFirst: true })

  expect(await onNode('--state-from', 'empty', '--dry-run')).toMatchObject({ code: 0, text: expect.not.stringContaining('taken over') })
  expect(await onNode()).toMatchObject({ code: 0, action: 'upgrade', text: expect.stringContaining('taken over') })
  expect(await newestAct()).toHaveProperty('terms.carriesState', true)
  expect(await onNode()).toMatchObject({ action: 'none' })
  expect(await onNode('--stake', '7')).toMatchObject({ action: 'upgrade' })
  expect(await newestAct()).not.toHaveProperty('terms.carriesState')
  await phat('deployments', 'close', id, '--key-file', keyFile)
  await store.deleteOperator(address)
})

test('an upgrade that discards state before a call needs --carry-state or --discard-state', async () => {
  const { name } = graph
  const deployAs = (id: string, ...args: string[]) => {
    graph = { ...payoutGraph({ id, nodes: { tick: ['manual'] } }), name }
    return deploy('--target', `pay=eip155:31337/0x${'11'.repeat(20)}`, ...args)
  }
  const { bundleId } = await deployAs('dedupe')
  const remedy = expect.stringContaining('add --carry-state once=dedupe ')
  expect(await deployAs('once')).toMatchObject({ code: 3, fault: { code: 'state_discarded', remedy } })
  expect(await deployAs('once', '--carry-state', 'once=dedupe')).toMatchObject({ code: 0, action: 'none', bundleId })
  const text = expect.stringContaining('earlier --carry-state')
  expect(await deployAs('once', '--stake', '7')).toMatchObject({ code: 0, action: 'upgrade', bundleId, text })
  expect(await deployAs('once')).toMatchObject({ code: 0, action: 'none', bundleId })
  expect(await deployAs('once', '--carry-state', 'once=other')).toMatchObject({ code: 3, fault: { code: 'carry_unfit' } })

  let upgraded: unknown
  intercept = async (operation, reply) => {
    const response = await reply()
    if (operation === 'upgradeDeployment') upgraded = await response.clone().json()
    return response
  }
  expect(await deployAs('once', '--discard-state')).toMatchObject({ code: 0, action: 'upgrade' })
  expect(upgraded).toMatchObject({ warnings: expect.arrayContaining([expect.objectContaining({ code: 'state_discarded' })]) })
  expect(await deployAs('guard', '--state-from', 'empty')).toMatchObject({ code: 0, text: expect.not.stringContaining('state_discarded') })
})

test('a paused deployment stays paused, and a closed one needs --recreate', async () => {
  const { id } = (await deploy()).deployment
  const set = (action: string) => phat('deployments', action, id, '--key-file', keyFile, '--json')
  expect(await set('pause')).toMatchObject({ code: 0, status: 'paused', changed: true })
  expect(await set('pause')).toMatchObject({ code: 0, changed: false })
  expect(await deploy('--validity', '20')).toMatchObject({ action: 'upgrade', deployment: { status: 'paused' } })
  expect((await phat('deployments', '--owner', signer.address)).text).toMatch(new RegExp(`^ID.*\n${id}  paused +2 .*${graph.name}$`))
  expect((await set('run')).fault.remedy).toContain(`phat deployments resume ${id}`)
  expect(await phat('deployments', 'resume', id, '--catch-up', '--key-file', keyFile, '--json')).toMatchObject({
    status: 'running',
    changed: true,
  })
  const close = () => phat('deployments', 'close', path.join(folder, 'feed.json'), '--key-file', keyFile, '--json')
  expect(await close()).toMatchObject({ code: 0, id, status: 'closed', changed: true })
  expect(await close()).toMatchObject({ code: 0, id, changed: false })
  expect(await set('run')).toMatchObject({ code: 3, fault: { code: 'not_running' } })
  expect(await deploy()).toMatchObject({ code: 3, fault: { code: 'not_running' } })
  expect(await deploy('--recreate')).toMatchObject({ action: 'deploy' })
  expect(await deploy('--recreate')).toMatchObject({ action: 'none' })
})

test('of two jobs that sign at once, one deploys and the other finds nothing to do', async () => {
  let other: Promise<number> | undefined
  intercept = async (name, reply) => {
    if (name === 'deploy' && !other) {
      other = main([...deployArgs(), '--url', api.url])
      await other
    }
    return reply()
  }
  expect(await deploy()).toMatchObject({ code: 0, action: 'none' })
  expect(await other).toBe(0)
  expect(await owned()).toMatchObject([{ version: 1 }])
  expect(await workflows()).toHaveLength(1)
})

test('a lost reply is reported as the deployment that it was', async () => {
  intercept = async (name, reply) => reply().then((response) => (name === 'deploy' ? undefined : response))
  expect(await deploy()).toMatchObject({ code: 0, action: 'deploy', deployment: { version: 1 } })
  expect(await owned()).toHaveLength(1)
  expect(await workflows()).toHaveLength(1)
})

test('a refused deployment leaves no workflow, and undeployed edits in the web app are kept', async () => {
  const refused = await deploy('--region', 'nowhere')
  expect(refused).toMatchObject({ code: 3, fault: { code: 'committee_too_small' } })
  expect(await workflows()).toEqual([])
  await deploy()
  const [{ id = '' } = {}] = await workflows()
  change('select', { path: '$.edited' })
  await client.saveWorkflow({ params: { id }, body: { revision: 1, graph } })
  change('select', { path: '$.deployed' })
  expect(await deploy()).toMatchObject({ action: 'upgrade', text: expect.stringContaining('was not updated') })
  expect(await workflows()).toMatchObject([{ revision: 2 }])
})

test('a server that misreports the bundle, the signed targets or a feed’s address gets no signature', async () => {
  const { bundleId, deployment } = await deploy()
  const other = `0x${'11'.repeat(20)}`
  falsify('quote', bundleId, `${bundleId.slice(0, -4)}aaaa`)
  expect(await deploy('--stake', '5')).toMatchObject({ code: 3, fault: { code: 'bundle_differs' } })
  falsify('getDeployment', '"contract":"feed"', `"contract":"${other}"`)
  expect(await deploy('--stake', '5')).toMatchObject({ code: 3, fault: { code: 'reply_unexpected' } })
  falsify('getDeployment', deployment.targets[0].address, other)
  expect(await deploy()).toMatchObject({ code: 3, fault: { code: 'reply_unexpected' } })
  expect(await owned()).toMatchObject([{ version: 1 }])
})

test('runs show exits with 0 only for a run that succeeded, and a name cannot steer the terminal', async () => {
  graph = { ...graph, name: 'Feed\u001b[2J\nsettled' }
  const { id } = (await deploy()).deployment
  const good = await run(id)
  const [shown] = await Promise.all([phat('runs', 'show', good.runId, '--follow'), untilEnded(installation.engine, good.runId)])
  expect(shown).toMatchObject({ code: 0, text: expect.stringContaining('version 1: settled') })
  change('select', { path: '$.missing' })
  await deploy()
  const bad = await run(id)
  await untilEnded(installation.engine, bad.runId)
  expect(await phat('runs', 'show', bad.runId, '--json')).toMatchObject({ code: 3, ok: false })
  const { text } = await phat('runs', '--deployment', id)
  expect(text.split('\n')).toEqual([expect.stringContaining(bad.runId), expect.stringContaining(good.runId)])
  expect(text).toContain('Feed\\u001b[2J settled #1')
})

test('a run whose reply is lost is not started twice, and an unknown name selects nothing', async () => {
  await deploy()
  let sent = 0
  intercept = async (name, reply) => (name === 'runDeployment' && ++sent ? reply().then(() => undefined) : reply())
  expect(await run('--name', graph.name)).toMatchObject({ code: 3, fault: { remedy: expect.stringContaining('phat runs --deployment') } })
  expect(await run('--name', 'Another')).toMatchObject({ code: 3, fault: { code: 'deployment_unknown' } })
  expect(sent).toBe(1)
})

test('an owner sets a secret from standard input, replaces its value, and removes it only by force while it is used', async () => {
  const { host } = new URL(installation.source.origin)
  function secrets(input: string, ...args: string[]) {
    vi.spyOn(process.stdin, Symbol.asyncIterator).mockImplementation(() => Readable.from([Buffer.from(input)])[Symbol.asyncIterator]())
    return phat('secrets', '--key-file', keyFile, ...args)
  }
  change('fetch', { headers: { 'x-key': '{secret:API_KEY}' } })
  expect((await deploy()).fault.remedy).toContain('phat secrets set API_KEY')
  const secretWarnings = async () => (await deploy('--dry-run')).warnings.flatMap(({ code }) => (code.startsWith('secret_') ? code : []))
  expect(await secretWarnings()).toContain('secret_missing')
  const keyless = await phat(...deployArgs().slice(0, 2), '--dry-run', '--owner', signer.address)
  expect(keyless).toMatchObject({ code: 0, text: expect.stringContaining('has not checked that these secrets exist: API_KEY.') })
  for (const args of [
    ['API_KEY', 'hunter2222'],
    ['API_KEY=hunter2222'],
    ['hunter2222'],
    ['API_KEY', '-----hunter2222'],
    ['API_KEY', '--key-file', '-'],
    ['API_KEY', '--host', ''],
  ])
    expect(await secrets('hunter2222', 'set', ...args)).toEqual({ code: 2, text: expect.not.stringContaining('hunter') })
  expect(await secrets('\n', 'set', 'API_KEY')).toMatchObject({ code: 2 })
  expect(await secrets('short', 'set', 'API_KEY')).toEqual({ code: 3, text: expect.stringMatching(/8 characters.*\nNothing was stored/) })
  await secrets('hunter2222', 'set', 'API_KEY', '--host', 'other.example.com')
  expect(await secretWarnings()).toContain('secret_host')
  expect(await secrets('hunter2222\r\n', 'set', 'API_KEY', '--host', host)).toMatchObject({ code: 0 })
  expect((await secretWarnings()).join()).not.toMatch(/secret_(missing|host)/)
  expect(await secrets('hunter3333', 'set', 'API_KEY', '--json')).toMatchObject({ secret: { hosts: [host] } })
  expect(await deploy()).toMatchObject({ action: 'deploy' })
  expect((await secrets('', 'list')).text).toContain(`API_KEY  ${host}  “${graph.name}”`)
  expect(await secrets('', 'remove', 'API_KEY', '--json')).toMatchObject({ code: 3, fault: { code: 'secret_in_use' } })
  expect(await secrets('', 'remove', 'API_KEY', '--force')).toMatchObject({ code: 0 })
  expect(await secrets('', 'list', '--json')).toMatchObject({ secrets: [] })
})

test('the client signs in once for concurrent calls and again after its session ends, and signs no text that the server forged', async () => {
  const sign = vi.fn(signer.signBytes)
  const connect = () => createClient({ url: api.url, owner: { address: signer.address, sign } })
  const owner = connect()
  expect(await Promise.all([owner.listSecrets(), owner.listSecrets()])).toMatchObject([{ owner: signer.owner }, { owner: signer.owner }])
  expect(sign).toHaveBeenCalledTimes(1)
  intercept = async (name, reply) =>
    name === 'listSecrets' ? Response.json({ code: 'owner_session_missing', detail: '', remedy: '' }, { status: 401 }) : reply()
  await expect(owner.listSecrets()).rejects.toMatchObject({ code: 'owner_session_missing' })
  falsify('getHealth', '"instance":"', '"instance":"\\n')
  await expect(connect().listSecrets()).rejects.toMatchObject({ code: 'reply_unexpected' })
  falsify('getOwner', '"nowMs":', '"nowMs":1')
  await expect(connect().listSecrets()).rejects.toMatchObject({ code: 'act_expired' })
  expect(sign).toHaveBeenCalledTimes(2)
})

test('the manual’s sign-in stores a secret, with a signature that covers only secrets', async () => {
  const manual = readFileSync(path.resolve(import.meta.dirname, '../../../docs/reference/api.md'), 'utf8')
  const [snippet] = /^const owner = new Keyring[^`]*/m.exec(manual) ?? []
  const given = { Keyring, createClient, url: api.url, mnemonic: mnemonicGenerate(), value: 'hunter2222' }
  let version: unknown
  intercept = (name, reply, body) => {
    if (name === 'openOwnerSession') version = JSON.parse(body ?? '').signIn.text.version
    return reply()
  }
  const owner = await new Function(...Object.keys(given), `return (async () => {${snippet}\nreturn owner})()`)(...Object.values(given))
  expect(version).toBe(2)
  expect((await createClient({ url: api.url, owner }).listSecrets()).secrets).toMatchObject([{ name: 'API_KEY' }])
})

test('the built command loads a TypeScript module with its imports, and a key from standard input', async () => {
  save('graph.ts', `export enum Kind { Feed }\nexport const graph: object = ${JSON.stringify(graph)}`)
  const file = save('feed.ts', "import { graph } from './graph.js'\nconsole.log('noise')\nexport default { toJSON: (): object => graph }")
  const args = [path.resolve(import.meta.dirname, '../../../phat.mjs'), 'deploy', file, '--url', api.url, '--key-file', '-', '--json']
  const running = promisify(execFile)(process.execPath, [...args, '--confidence', '5'])
  running.child.stdin?.end(`${seededKey('owner').slice(2)}\n`)
  expect(JSON.parse((await running).stdout)).toMatchObject({ ok: true, action: 'deploy', name: graph.name })
})

test('upgrade-bricks keeps every signed term, and needs --discard-state if ids may be spelled differently', async () => {
  const [earlier, today, stored] = [earlierBundle('id in a call'), todaysBundle('id in a call'), earlierGraph('id in a call')]
  const targetsAt = (byte: string) => ({ write: [{ chain: 'eip155:31337', contract: `0x${byte.repeat(20)}` }] })
  const drawing = { ...stored, name: graph.name, meta: { ...stored.meta, targets: targetsAt('11') } }
  const chains = { 'eip155:31337': { controller: `0x${'33'.repeat(20)}` } }
  const terms = { ...termsOf(today, 5), targets: targetsAt('22'), stakePha: 77, validityMs: 180_000, chains }
  const { instance, founders } = await client.quote({
    body: { graph: { ...graph }, targets: termsOf(bundleOf(graph), 5).targets, committee: terms.committee, chains, owner: signer.owner },
  })
  const text = { version: 3, name: graph.name, address: signer.address }
  const act = { action: 'deploy', text, instance, founders, owner: signer.owner, nonce: 0, expiryMs: Date.now() + 600_000, terms }
  const { deployment: id } = await installation.engine.deploy({
    signed: signer.sign(act),
    bundleText: today.text,
    name: graph.name,
    drawing,
  })
  // Today’s engine refuses to deploy a held bundle, so it is stored as its release did.
  await database().bundle.create({ data: { cid: earlier.id, text: earlier.text, createdMs: 0 } })
  const signedAct = signer.sign({ ...act, terms: { ...terms, bundleId: earlier.id } })
  await database().deploymentVersion.updateMany({ where: { deploymentId: id }, data: { bundleCid: earlier.id, signedAct } })
  const upgrade = (...args: string[]) => phat('deployments', 'upgrade-bricks', id, '--key-file', keyFile, ...args)
  const signedTerms = async () => (await installation.engine.getDeployment(id)).versions.map((version) => version.signedAct.act.terms)

  expect(await upgrade()).toMatchObject({ code: 3, text: expect.stringMatching(/“dedupe”.*may be repeated.*--discard-state/s) })
  // A script that asks for no quote is refused too.
  const { founders: _, ...common } = act
  const signed = signer.sign({ ...common, action: 'upgrade', deployment: id, nonce: 1 })
  const body = { graph: upgradeGraph(drawing, catalogue), signed }
  await expect(client.upgradeDeployment({ params: { id }, body })).rejects.toMatchObject({ code: 'state_discarded' })
  await expect(client.createProposal({ body })).rejects.toMatchObject({ code: 'state_discarded' })
  expect(await signedTerms()).toEqual([signedAct.act.terms])
  const upgraded = await upgrade('--discard-state')
  expect(upgraded.code, upgraded.text).toBe(0)
  expect(await signedTerms()).toEqual([terms, signedAct.act.terms])
})

/** Runs the manual’s programs as they are printed. `PHAT_TEST_MANUAL` names another `docs` folder, such as the last release’s. */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { Keyring } from '@polkadot/keyring'
import { u8aToHex } from '@polkadot/util'
import { cryptoWaitReady } from '@polkadot/util-crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { serveInstallation } from '@/app/_server/testing/installed.fixture'
import { readyOperators } from '../../engine/adapters/nodes/ready-operators.fixture'
import { createStore } from '../../engine/adapters/prisma/store'
import { serveApi } from '../../engine/cli/deploying/api.fixture'
import { bundleOf, feedGraph, termsOf } from '../../engine/runtime/testing/installation.fixture'
import { secondGeneration, testOperators } from '../../engine/runtime/testing/second-generation.fixture'
import { actMessage } from '../../engine/sdk'
import { createClient } from '../../engine/sdk/client'
import { buildSdk } from '../../scripts/build/sdk.mjs'
import { createProject, readManual } from '../typescript-project.fixture'

const root = path.resolve(import.meta.dirname, '../..')
const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-manual-'))
const page = readManual('reference/api.md')
const blocks = [...page.matchAll(/^```[jt]s\n(.*?)^```/gms)].map(([, code]) => code)
let installation: Awaited<ReturnType<typeof serveInstallation>>
let api: Awaited<ReturnType<typeof serveApi>>
let store: ReturnType<typeof createStore>
let bundle: ReturnType<typeof bundleOf>
let client: ReturnType<typeof createClient>
let project: ReturnType<typeof createProject>

beforeAll(async () => {
  await Promise.all([cryptoWaitReady(), buildSdk(root)])
  installation = await serveInstallation()
  store = createStore(installation.engine.settings.databaseUrl, { connections: 1 })
  bundle = bundleOf(feedGraph(installation.source.origin))
  api = await serveApi(async (operation, reply, body) => {
    // The script’s key is new, so the nodes can accept it only now.
    if (operation === 'deploy') await readyOperators(store, { signed: JSON.parse(body).signed, bundleText: bundle.text })
    return reply()
  })
  client = createClient({ url: api.url })
  project = createProject(folder)
  mkdirSync(path.join(folder, 'node_modules/@polkadot'))
  for (const name of ['keyring', 'util', 'util-crypto'])
    symlinkSync(path.join(root, 'node_modules/@polkadot', name), path.join(folder, 'node_modules/@polkadot', name))
  symlinkSync(root, path.join(folder, 'node_modules/phat-bricks'))
  project.write('feed.json', JSON.stringify(feedGraph(installation.source.origin)))
}, 180_000)
afterAll(async () => {
  api.close()
  await store.close()
  await installation.close()
  rmSync(folder, { recursive: true })
})

function blockWith(text: string): string {
  const block = blocks.find((code) => code.includes(text))
  if (!block) throw new Error(`api.md has no example with “${text}”.`)
  return block
}

/** Puts a block into the deploy script, in place of the statements that the text before the block names. */
function variantWith(block: string): string {
  const [, first, last] = [...page.slice(0, page.indexOf(block)).matchAll(/from `(const \w+)` to `(const \w+)`/g)].at(-1) ?? []
  const script = blockWith('generateKeyPairSync')
  const replaced = new RegExp(`^${first} = .*?^${last} = .*?\n(?=const |\n)`, 'ms')
  expect(script).toMatch(replaced)
  return script.replace(replaced, () => block)
}

/** Runs a script against the installation, and returns what it prints. */
async function run(script: string, ...args: string[]): Promise<string> {
  writeFileSync(path.join(folder, 'script.mjs'), script.replace(/http:\/\/127\.0\.0\.1:3000|https:\/\/phat\.example\.com/g, api.url))
  return (await promisify(execFile)(process.execPath, ['script.mjs', ...args], { cwd: folder })).stdout
}

/** Runs a deploy script, and returns its deployment. */
async function deployWith(script: string) {
  const known = (await client.listDeployments()).deployments.map(({ id }) => id)
  const printed = await run(script, 'feed.json')
  const [{ id }] = (await client.listDeployments()).deployments.filter((one) => !known.includes(one.id))
  expect(printed).toContain(id)
  return client.getDeployment({ params: { id } })
}

test('the workflows in TypeScript compile, and their tests pass', () => {
  const { status, output } = project.node('--import', 'phat-bricks/register', '--test', ...project.tests)
  expect(status, output).toBe(0)
  expect(output).toMatch(/pass 7$/m)
  for (const file of ['feed.ts', 'alert.ts']) {
    const compiled = project.node(path.join(root, 'phat.mjs'), 'compile', file, '--json')
    expect(JSON.parse(compiled.output), file).toMatchObject({ ok: true })
  }
})

test('the script with a new key deploys a workflow', async () => {
  expect(await deployWith(blockWith('generateKeyPairSync'))).toMatchObject({ status: 'running' })
})

test('its variant deploys on the first generation', async () => {
  const block = blockWith('Phat Bricks deployment')
  expect(await deployWith(block.includes('generateKeyPairSync') ? block : variantWith(block))).toMatchObject({ generation: 1 })
})

test('its variant deploys on named operators', async () => {
  const terms = { ...termsOf(bundle, 4), ...secondGeneration(testOperators('North', 'East', 'South', 'West')) }
  await readyOperators(store, { signed: installation.owner.deploy(terms), bundleText: bundle.text })
  const { operators } = await deployWith(variantWith(blockWith("call('operators')")))
  expect(operators).toMatchObject(terms.committee.operators)
})

test('the client’s example prints each failing deployment', async () => {
  const { deployments } = await client.listDeployments({ query: { health: 'failing' } })
  expect((await run(blockWith('paginate'))).split('\n').filter(Boolean)).toHaveLength(deployments.length)
})

test('the examples for open items and proposals dismiss items and close a deployment', async () => {
  const graph = feedGraph(installation.source.origin)
  const [owner, approver] = ['//Owner', '//Approver'].map((uri) => new Keyring({ type: 'sr25519' }).addFromUri(uri))
  const act = {
    action: 'deploy',
    text: { version: 3, name: graph.name, address: owner.address },
    instance: (await client.getHealth()).instance,
    owner: u8aToHex(owner.publicKey),
    nonce: (await client.getOwner({ params: { key: owner.address } })).nextNonce,
    expiryMs: Math.ceil(Date.now() / 60_000) * 60_000 + 600_000,
    founders: await installation.engine.registrars(),
    terms: { ...termsOf(bundleOf(graph), 4), ...secondGeneration(), approvers: { threshold: 1, keys: [u8aToHex(approver.publicKey)] } },
  }
  const signature = u8aToHex(owner.sign(`<Bytes>${await actMessage(act)}</Bytes>`))
  const { id } = await client.deploy({ body: { graph, signed: { act, signature } } })
  const given = `
    import { Keyring } from '@polkadot/keyring'
    import { cryptoWaitReady } from '@polkadot/util-crypto'
    import { createClient } from 'phat-bricks/client'
    await cryptoWaitReady()
    const [owner, approver] = ['//Owner', '//Approver'].map((uri) => new Keyring({ type: 'sr25519' }).addFromUri(uri))
    const [url, id] = process.argv.slice(2)
  `
  expect(await run(`${given}${blockWith('dismissOpenItems')}console.log(items.length)`, api.url, id)).toBe('0\n')
  const closing = `${given}const client = createClient({ url })\n${blockWith('createProposal')}console.log(status)`
  expect(await run(closing, api.url, id)).toBe('applied\n')
  expect(await client.getDeployment({ params: { id } })).toMatchObject({ status: 'closed' })
})

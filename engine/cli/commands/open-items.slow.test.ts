import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { Hex } from 'viem'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { database } from '@/app/_server/database'
import { serveInstallation } from '@/app/_server/testing/installed.fixture'
import { feedGraph, type Installation, untilEnded } from '../../runtime/testing/installation.fixture'
import { placeReceiver, revertingWith } from '../../runtime/testing/receivers.fixture'
import { seededKey } from '../../runtime/testing/seed.fixture'
import { type Client, createClient } from '../../sdk/client'
import { serveApi } from '../deploying/api.fixture'
import { readKey } from '../deploying/read-key'
import { main } from '../main'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-open-items-'))
const keyFile = path.join(folder, 'key')
let installation: Installation
let api: Awaited<ReturnType<typeof serveApi>>
let id: Hex
let printed: string[]

beforeAll(async () => {
  installation = await serveInstallation()
  api = await serveApi((_, reply) => reply())
})
afterAll(async () => {
  api.close()
  await installation.close()
  rmSync(folder, { recursive: true })
})

/** Deploys a workflow that calls two contracts, which both revert. */
beforeEach(async () => {
  for (const level of ['log', 'error'] as const) vi.spyOn(console, level).mockImplementation((line) => printed.push(line))
  writeFileSync(keyFile, seededKey('owner').slice(2), { mode: 0o600 })
  const feed = feedGraph(installation.source.origin)
  const write = { brick: 'contract-write', version: 2, config: { signature: 'setPrice(uint256 value)', decimalsOf: { value: 8 } } }
  const receivers = await Promise.all(['locked', 'paused'].map((reason) => placeReceiver(installation, revertingWith(reason))))
  const targets = { write: receivers.map(({ address }) => ({ chain: 'eip155:31337', contract: address })) }
  const nodes = feed.nodes.map((node) => (node.id === 'write' ? { ...node, ...write } : node))
  const file = path.join(folder, 'keeper.json')
  writeFileSync(file, JSON.stringify({ ...feed, nodes, meta: { ...feed.meta, targets } }))
  const deployed = await phat('deploy', file, '--committee', '4', '--confidence', '5', '--json')
  expect(deployed).toMatchObject({ code: 0 })
  id = deployed.deployment.id
})

async function phat(...args: string[]) {
  printed = []
  const code = await main([...args, '--key-file', keyFile, '--url', api.url])
  return { code, text: printed.join('\n'), ...(args.includes('--json') && JSON.parse(printed.at(-1) ?? '')) }
}

const failRun = async () => untilEnded(installation.engine, (await phat('deployments', 'run', id, '--json')).runId)

async function ownerClient(ownerScope: 'secrets' | 'runs' = 'runs'): Promise<Client> {
  const { address, signBytes } = await readKey({ 'key-file': keyFile })
  return createClient({ url: api.url, owner: { address, sign: signBytes }, ownerScope })
}

test('the command line lists open items, cannot sign a valid report again, and dismisses only what it has listed', async () => {
  await failRun()
  const { text } = await phat('deployments', 'items', id)
  expect(text).toMatch(/^The queue is empty\.\n\n1\/1: call to 0x.*\n.*“paused”.*\n\n1\/0: call to 0x.*“locked”/s)
  expect(await phat('deployments', 'retry', id, '--item', '1/0')).toMatchObject({ code: 3, text: expect.stringContaining('still deliver') })
  expect((await phat('deployments', 'dismiss', id, '--item', '1/1')).text).toMatch(/does not revoke.*\nDismissed 1 open item\./)
  expect((await phat('deployments', 'dismiss', id, '--item', '1/1')).text).toContain('no open item 1/1')

  await failRun()
  const until = /--until (\S+)/.exec(text)?.[1] ?? ''
  expect(await phat('deployments', 'dismiss', id, '--until', until, '--json')).toMatchObject({ ok: true, id, dismissed: 1 })
  await phat('deployments', 'pause', id)
  expect(await phat('deployments', 'items', id, '--json')).toMatchObject({ queue: null, items: [{ runNumber: 2 }, { runNumber: 2 }] })
  for (const args of [
    ['pause', '--catch-up'],
    ['dismiss'],
    ['retry'],
    ['dismiss', '--until', 'yesterday'],
    ['retry', '--item', 'x'],
    ['pause', '--item', '2/0'],
  ])
    expect((await phat('deployments', ...args, id)).text, args.join(' ')).toMatch(/--item|--until/)
})

test('the API pages the items, and lets only their owner dismiss those that were counted', async () => {
  await failRun()
  await failRun()
  const [client, params] = [await ownerClient(), { id }]
  const names: string[] = []
  for await (const { runNumber, slot } of client.paginate('listOpenItems', { params, query: { limit: 1 } }))
    names.push(`${runNumber}/${slot}`)
  expect(names).toEqual(['2/1', '2/0', '1/1', '1/0'])
  const { total, openedUntilMs } = await client.listOpenItems({ params, query: { limit: 1 } })
  const dismiss = (as: Client, counted = total) => as.dismissOpenItems({ params, body: { total: counted, openedUntilMs } })

  await expect(dismiss(createClient({ url: api.url }))).rejects.toMatchObject({ status: 401 })
  await expect(dismiss(await ownerClient('secrets'))).rejects.toMatchObject({ status: 401 })
  writeFileSync(keyFile, seededKey('owner').slice(2))
  await expect(dismiss(await ownerClient())).rejects.toMatchObject({ code: 'act_foreign' })
  // An item that was committed after the list was read can have an earlier time than the list’s newest.
  await expect(dismiss(client, total - 1)).rejects.toMatchObject({ status: 409, code: 'open_items_changed' })
  expect((await client.getDeployment({ params })).health.openItems).toMatchObject({ count: 4 })

  expect([await dismiss(client), await dismiss(client)]).toEqual([{ dismissed: 4 }, { dismissed: 0 }])
  expect((await client.getDeployment({ params })).health.openItems).toBeNull()
  expect(await database().openItem.count({ where: { deploymentId: id, closedAs: 'dismissed' } })).toBe(4)
})

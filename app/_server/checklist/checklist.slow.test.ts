import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { parseEther } from 'viem'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { checklistSchema } from '@/app/_schemas'
import { fundLocal } from '@/engine/adapters/evm'
import { MAX_RECORDING_BYTES } from '@/engine/analysis/rehearse/rehearse'
import { graphOf } from '@/engine/analysis/stress/stress.fixture'
import { serveApi } from '@/engine/cli/deploying/api.fixture'
import { main } from '@/engine/cli/main'
import { bundleOf, deployGraph, feedGraph, pressRun, termsOf, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { secondGeneration } from '@/engine/runtime/testing/second-generation.fixture'
import { seededKey } from '@/engine/runtime/testing/seed.fixture'
import { database } from '../database'
import { recordKeyOrigin } from '../owners/key-origin'
import { member, requireToken, root, serveTeam } from '../team/team.fixture'

const CHAIN = 'eip155:31337'

let team: Awaited<ReturnType<typeof serveTeam>>
let id: string

const hourly = () => feedGraph(team.source.origin, { brick: 'cron', config: { expression: '0 * * * *', timeZone: 'UTC' } })
const read = async (of = id) => checklistSchema.parse(await root.does('getChecklist', { params: { id: of } })).items
const itemOf = async (item: string, of = id) => (await read(of)).find((one) => one.id === item)
const waiverOf = async (item: string) => ({ params: { id, item }, body: { reason: 'A testnet', findings: (await itemOf(item))?.findings } })

beforeAll(async () => {
  team = await serveTeam()
  const graph = hourly()
  const signed = team.owner.deploy({ ...termsOf(bundleOf(graph), 4), ...secondGeneration() }, graph.name)
  ;({ id } = await root.does('deploy', { body: { graph, signed, isThrowawayKey: true } }))
}, 180_000)
beforeEach(requireToken)
afterAll(() => team.close())

test('a default deployment on the chain of CHAIN_RPC_URL has only its gas, and a throwaway key stays one', async () => {
  await recordKeyOrigin(team.owner.key)
  expect((await read()).filter(({ state }) => state !== 'open')).toMatchObject([{ id: 'gas', state: 'done' }])
  expect((await itemOf('owner'))?.summary).toMatch(/^The owner is a throwaway key/)
  expect(await root.does('getDeployment', { params: { id } })).toMatchObject({ hasThrowawayOwner: true })
})

test('sending the amount that the gas item names completes it', async () => {
  const { address } = (await root.does('listChains')).chains[0].relayer
  await fundLocal(team.anvil.url, address, 0n)
  const [, amount = ''] = await vi.waitUntil(async () => /Send ([\d.]+)/.exec((await itemOf('gas'))?.findings[0]?.remedy ?? ''), 30_000)
  await fundLocal(team.anvil.url, address, parseEther(amount))
  await expect.poll(() => itemOf('gas'), { timeout: 30_000 }).toMatchObject({ state: 'done' })
})

test('a waiver needs the role that could fix the item, is audited, and can be undone', async () => {
  const [editor, viewer] = [await member('Ed', 'editor'), await member('Vic', 'viewer')]
  const [sources, backup] = [await waiverOf('sources'), await waiverOf('backup')]
  expect(await viewer.tries('waiveChecklistItem', sources)).toBe('role_missing')
  expect(await editor.tries('waiveChecklistItem', backup)).toBe('role_missing')
  expect(await editor.tries('deleteChecklistWaiver', { params: backup.params })).toBe('role_missing')
  expect(await editor.tries('waiveChecklistItem', { ...sources, body: { reason: 'Unread', findings: [] } })).toBe('checklist_changed')
  await Promise.all(Array.from({ length: 5 }, () => editor.does('waiveChecklistItem', sources)))
  expect(await itemOf('sources')).toMatchObject({ state: 'waived', waiver: { by: 'Ed', reason: 'A testnet' } })
  const { entries } = await root.does('listAudit', { query: { member: editor.id } })
  expect(entries[0]).toMatchObject({ subject: `deployment:${id}`, detail: 'sources: A testnet' })
  await editor.does('deleteChecklistWaiver', { params: sources.params })
  expect(await itemOf('sources')).toMatchObject({ state: 'open', waiver: null })
})

test('the consumer becomes an item once an editor names it, and everybody sees the answer', async () => {
  const [editor, viewer] = [await member('Eve', 'editor'), await member('Val', 'viewer')]
  const answer = { params: { id }, body: { consumer: { kind: 'morpho' } } }
  expect(await root.does('getChecklist', { params: { id } })).toMatchObject({ consumer: null })
  expect(await itemOf('consumer')).toBeUndefined()
  expect(await viewer.tries('setConsumer', answer)).toBe('role_missing')
  await editor.does('setConsumer', answer)
  expect(await viewer.does('getChecklist', { params: { id } })).toMatchObject(answer.body)
  expect(await itemOf('consumer')).toMatchObject({ state: 'done', summary: 'Morpho can read the feed.' })
})

test('a waiver does not return after its item was fixed', async () => {
  await root.does('waiveChecklistItem', await waiverOf('budget'))
  await root.does('saveBudget', { params: { chain: CHAIN }, body: { kind: 'deployment', of: id, weiPerDay: '1000' } })
  expect(await itemOf('budget')).toMatchObject({ state: 'done' })
  await root.does('deleteBudget', { params: { chain: CHAIN }, query: { kind: 'deployment', of: id } })
  expect(await itemOf('budget')).toMatchObject({ state: 'open' })
})

test('an owner with a key file empties the checklist, and the command then exits with 0', async () => {
  vi.stubEnv('PHAT_ACCESS_TOKEN', undefined)
  const api = await serveApi((_, reply) => reply())
  onTestFinished(api.close)
  function fileOf(name: string, text: string) {
    writeFileSync(path.join(team.settings.phatDir, name), text, { mode: 0o600 })
    return path.join(team.settings.phatDir, name)
  }
  const key = fileOf('owner.key', seededKey('checklist').slice(2))
  const log = vi.spyOn(console, 'log').mockReturnValue()
  vi.spyOn(console, 'error').mockReturnValue()
  const phat = (...args: string[]) => main([...args, '--url', api.url, '--key-file', key])
  const file = fileOf('feed.json', JSON.stringify(hourly()))
  expect(await phat('deploy', file, '--target', `write=${CHAIN}`, '--controller', `${CHAIN}=0x${'c0'.repeat(20)}`, '--json')).toBe(0)
  const own = JSON.parse(log.mock.lastCall?.[0]).deployment.id
  const checklist = (...args: string[]) => phat('deployments', 'checklist', own, ...args)
  // A number of days could change between two reads of the checklist, because it follows the fees and the relayer’s balance.
  await fundLocal(team.anvil.url, (await root.does('listChains')).chains[0].relayer.address, parseEther('10000'))
  await expect.poll(() => itemOf('gas', own)).toMatchObject({ summary: 'It lasts more than a year.' })

  expect(await checklist('--waive', 'backup')).toBe(2)
  expect(await checklist('--alert-channel', fileOf('channel.json', JSON.stringify({ channel: 'webhook', url: team.source.origin })))).toBe(
    1,
  )
  await expect.poll(() => team.clock.advance(2_000).then(() => itemOf('alerts', own)), { timeout: 30_000 }).toMatchObject({ state: 'done' })
  await database().instance.updateMany({ data: { backupMs: Date.now() } })
  const waived = ['sources', 'operators', 'approvers', 'gas', 'budget', 'monitor'].flatMap((item) => ['--waive', item])
  expect(await checklist(...waived, '--reason', 'A testnet', '--json')).toBe(0)
  expect(JSON.parse(log.mock.lastCall?.[0])).toEqual({ ok: true, id: own, items: await read(own) })
  for (const answer of ['maker', 'aave,max-age=1h', 'own,decimals=x']) expect(await checklist('--consumer', answer)).toBe(2)
  expect(await checklist('--consumer', 'own,max-age=30m,decimals=18,history=full')).toBe(1)
  expect((await itemOf('consumer', own))?.findings).toHaveLength(3)
  expect(await checklist('--consumer', 'none')).toBe(0)
  expect(await checklist('--consumer', 'aave')).toBe(0)
  expect(await checklist('--unwaive', 'budget')).toBe(1)

  expect(await phat('deploy', file, '--stake', '1234')).toBe(0)
  expect(await root.does('getDeployment', { params: { id: own } })).toMatchObject({ version: 2, consumer: { kind: 'aave' } })
  expect(await phat('deployments', 'pause', own)).toBe(0)
  expect(console.error).toHaveBeenLastCalledWith(expect.stringContaining('Pause the market too'))
}, 120_000)

test('a source that multiplies several markets is named once a run can be replayed, however large its recording', async () => {
  const graph = graphOf(
    {
      fetch: ['http-fetch', { url: `${team.source.origin}/price` }],
      rate: ['json-select', { path: '$.price', as: 'decimal' }],
      oracle: ['price-oracle', { pair: 'ETH/USD', sources: ['coinbase', 'kraken', 'bitstamp'], minSources: 2, demo: true }],
      product: ['formula', { expression: 'abs(a) * b', inputs: { a: 'decimal', b: 'decimal' } }],
      agree: ['median'],
      feed: ['feed-write'],
    },
    'trigger.run>fetch.run trigger.run>oracle.run fetch.body>rate.json rate.value>product.a oracle.price>product.b product.result>agree.value agree.value>feed.value',
  )
  const own = await deployGraph(team, graph, 4)
  const findings = async () => (await itemOf('sources', own))?.findings.filter(({ key }) => key === 'single')
  expect(await findings()).toEqual([])
  expect((await itemOf('sources', own))?.findings).toContainEqual(expect.objectContaining({ key: 'untried' }))
  const run = await pressRun(team, own)
  await untilEnded(team.engine, run)
  // A header adds to the stored size without making the replays slow.
  await database().$executeRaw`update observation set exchanges = jsonb_set(exchanges, '{0,reply,headers,padding}',
    to_jsonb(repeat('x', ${MAX_RECORDING_BYTES / 2}::int))) where run_id = ${run}`
  const message = expect.stringMatching(/one source: localhost:\d+ can move it alone/)
  await expect.poll(findings, { timeout: 60_000 }).toMatchObject([{ key: 'single', message }])
}, 120_000)

test('a deployment on the chain in the data folder has no checklist', async () => {
  mkdirSync(path.join(team.settings.phatDir, 'chain'))
  expect(await read()).toEqual([])
})

import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { serveApi } from '@/app/_server/api/router'
import { NODE_PROTOCOL, signRequest } from '@/engine/adapters/nodes/protocol'
import { signerOf } from '@/engine/adapters/vault/keys'
import { POOL_ADDRESS } from '@/engine/contracts/addresses.gen'
import { config } from '@/proxy'
import { database } from '../database'
import { member, requireToken, root, serveTeam } from '../team/team.fixture'

const poll = (request: Request) => serveApi(request, ['nodes', 'poll'])
const answer = (request: Request) => serveApi(request, ['nodes', 'answer'])

let team: Awaited<ReturnType<typeof serveTeam>>
beforeAll(async () => {
  team = await serveTeam({ isRunning: false })
})
beforeEach(requireToken)
afterAll(() => team.close())

const signer = signerOf(`0x${'07'.repeat(32)}`)
const about = { program: '1.0.0', bricks: { cron: [1] }, chains: ['eip155:1'], secrets: [], owners: 'any' }

function requestOf(path: 'poll' | 'answer', json: object): Request {
  const body = JSON.stringify(json)
  const headers = { host: 'phat.example', ...signRequest(path, body, Date.now(), signer.sign) }
  return new Request(`http://phat.example/api/v1/nodes/${path}`, { method: 'POST', headers, body })
}

test('an admin adds an operator, whose node then connects without an account and without audit entries', async () => {
  const { id: instance } = await team.engine.instance()
  const pollOnce = () => poll(requestOf('poll', { protocol: NODE_PROTOCOL, instance, have: [], limit: 1, wait: false, about }))
  const [editor, viewer] = [await member('Ed', 'editor'), await member('Vic', 'viewer')]
  const params = { address: `0x${signer.address.slice(2).toUpperCase()}` }
  expect(await (await pollOnce()).json()).toMatchObject({ type: '/docs/errors#node_unknown', status: 403, code: 'node_unknown' })
  expect(await editor.tries('addOperator', { body: { name: 'Acme', ...params } })).toBe('role_missing')
  expect(await root.does('addOperator', { body: { name: 'Acme', ...params } })).toMatchObject({ address: signer.address, seenMs: null })

  const entries = await database().auditEntry.count()
  expect(await (await pollOnce()).json()).toMatchObject({ instance, tasks: [] })
  expect((await answer(requestOf('answer', { id: `${'a'.repeat(40)}.00000000`, result: 1 }))).status).toBe(200)
  expect(await database().auditEntry.count()).toBe(entries)

  expect(await viewer.does('listNodeOperators')).toMatchObject({
    operators: [{ name: 'Acme', source: 'added', isOnline: true, about }],
    pool: { chain: 'eip155:31337', symbol: 'test ETH', address: POOL_ADDRESS, bondWei: '1000000000000000000' },
  })
  expect(await viewer.does('readOperator', { params })).toMatchObject({ uptime: { percent: 100 }, runs: { asked: 0 }, deployments: [] })

  // The node’s admission is still cached when it is banned.
  const task = { id: 'b'.repeat(40), attempt: '00000000', operator: signer.address, method: 'observe', args: '[]', maxAnswerBytes: 999 }
  await database().nodeTask.create({ data: { ...task, untilMs: Date.now() + 600_000 } })
  expect(await root.does('banOperator', { params })).toMatchObject({ isOnline: false, bannedMs: expect.any(Number) })
  await answer(requestOf('answer', { id: `${task.id}.${task.attempt}`, result: 1 }))
  expect(await database().nodeTask.findFirst()).toMatchObject({ answer: null })
  expect(await (await pollOnce()).json()).toMatchObject({ status: 403, detail: expect.stringContaining('banned') })
  expect(await root.tries('removeOperator', { params })).toBe('operator_in_use')
  await root.does('unbanOperator', { params })
  expect(await (await pollOnce()).json()).toMatchObject({ instance })

  expect(await editor.tries('removeOperator', { params })).toBe('role_missing')
  await root.does('removeOperator', { params })
  expect((await root.does('listAudit')).entries[0]).toMatchObject({ action: 'removeOperator', name: 'Acme', detail: signer.address })
  expect(await viewer.tries('readOperator', { params })).toBe('operator_unknown')
})

test('only the nodes’ own two routes bypass the proxy', () => {
  const isGuarded = (path: string) => config.matcher.some((pattern) => new RegExp(`^${pattern}$`).test(`/api/v1/${path}`))
  expect(['nodes/poll', 'nodes/answer', 'nodes/poll/x', 'operators'].filter(isGuarded)).toEqual(['nodes/poll/x', 'operators'])
})

import { generatePrivateKey } from 'viem/accounts'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { joinDigest, readOffer, redeemInvitation } from '@/engine/adapters/nodes/invitation'
import { markRestored } from '@/engine/adapters/prisma/safeguards/restore-review'
import { signerOf } from '@/engine/adapters/vault/keys'
import { bundleOf, feedGraph, termsOf } from '@/engine/runtime/testing/installation.fixture'
import { serveApi } from '../api/router'
import { database } from '../database'
import { member, requireToken, root, serveTeam, Visitor } from '../team/team.fixture'
import { readNodeInvitation } from './join'

let team: Awaited<ReturnType<typeof serveTeam>>
beforeAll(async () => {
  team = await serveTeam({ isRunning: false })
})
beforeEach(requireToken)
afterAll(() => team.close())

const INVALID = 'node_invitation_invalid'
const owner = `0x${'0a'.repeat(20)}`
const needs = { owner, chains: ['eip155:31337'], secrets: [{ name: 'API_KEY', hosts: ['api.example.com'] }] }
const stranger = new Visitor()
const newKey = () => signerOf(generatePrivateKey())
const invite = async (admin = root): Promise<{ id: string; token: string }> =>
  (await admin.does('inviteOperators', { body: needs })).invitations[0]
const listed = async (id: string) => (await root.does('listNodeInvitations')).invitations.find((one: { id: string }) => one.id === id)

async function join(token: string, key = newKey(), name = `Node ${key.address.slice(2, 10)}`, address = key.address) {
  const signature = key.sign(joinDigest({ instance: (await team.engine.instance()).id, token, name }))
  return stranger.tries('joinAsOperator', { body: { token, name, address, signature } })
}

test('an admin invites several operators, who join without an account; tokens are not stored, and each step is audited', async () => {
  expect(await (await member('Ed', 'editor')).tries('inviteOperators', { body: needs })).toBe('role_missing')
  const { invitations } = await root.does('inviteOperators', { body: { ...needs, count: 4 } })
  const [{ id, token }] = invitations
  expect(new Set(invitations.map((one: { token: string }) => one.token)).size).toBe(4)
  expect(await stranger.visits('/api/v1/nodes/join')).toBe('ok')
  expect(await stranger.does('readNodeInvitation', { body: { token } })).toMatchObject({
    owner,
    secrets: needs.secrets,
    name: null,
    hasJoined: false,
    chains: [{ id: 'eip155:31337', name: expect.any(String) }],
  })

  const key = newKey()
  expect([await join(token, key, 'Acme'), await join(token, key, 'Renamed')]).toEqual(['ok', 'ok'])
  expect(await listed(id)).toMatchObject({ state: 'joined', operator: { name: 'Acme', address: key.address, isOnline: false } })
  const { entries } = await root.does('listAudit', { query: { search: id } })
  expect(entries).toMatchObject([{ who: 'An operator', action: 'joinAsOperator', name: 'Acme' }, { action: 'inviteOperators' }])
  const stored = [await database().pass.findMany(), await database().auditEntry.findMany(), await root.does('listNodeInvitations')]
  expect(JSON.stringify(stored, (_, value) => (typeof value === 'bigint' ? 0 : value))).not.toContain(token.slice(-64))
  expect(await root.tries('withdrawNodeInvitation', { params: { id } })).toBe(INVALID)

  await root.does('removeOperator', { params: { address: key.address } })
  expect(await join(token, key, 'Acme')).toBe(INVALID)
})

test.each(['with accounts', 'for a single user'])('of five nodes that use one invitation at once, one joins: %s', async (mode) => {
  if (mode !== 'with accounts') vi.stubEnv('PHAT_ACCESS_TOKEN', undefined)
  const { token } = await invite()
  const before = await database().operator.count()
  const outcomes = await Promise.all([1, 2, 3, 4, 5].map(() => join(token)))
  expect(outcomes.sort()).toEqual([INVALID, INVALID, INVALID, INVALID, 'ok'])
  expect(await database().operator.count()).toBe(before + 1)
  expect(await stranger.tries('readNodeInvitation', { body: { token } })).toBe(INVALID)
})

test('another key’s address, a taken or invalid name and a banned node are refused, and leave the invitation open', async () => {
  const [{ token }, banned] = [await invite(), newKey()]
  await root.does('addOperator', { body: { name: 'Taken', address: banned.address } })
  await root.does('banOperator', { params: { address: banned.address } })
  expect(await join(token, newKey(), 'Other', newKey().address)).toBe('bad_signature')
  expect(await join(token, newKey(), 'TAKEN')).toBe('name_taken')
  expect(await join(token, newKey(), 'Ä')).toBe('bad_request')
  expect(await join(token, banned)).toBe(INVALID)
  expect(await join(token)).toBe('ok')
})

test('an invitation ends when it is withdrawn or expires, and with its creator’s role or access token', async () => {
  const ada = await member('Ada', 'admin')
  const [withdrawn, expired, demoted, rotated] = [await invite(), await invite(), await invite(ada), await invite()]
  await root.does('withdrawNodeInvitation', { params: { id: withdrawn.id } })
  await database().pass.update({ where: { id: expired.id }, data: { expiresMs: Date.now() - 1 } })
  await root.does('changeMember', { params: { id: ada.id }, body: { role: 'editor' } })
  for (const { token } of [withdrawn, expired, demoted]) expect(await join(token)).toBe(INVALID)
  expect([await listed(withdrawn.id), await listed(expired.id)]).toMatchObject([{ state: 'withdrawn' }, { state: 'expired' }])
  vi.stubEnv('PHAT_ACCESS_TOKEN', 'another-access-token')
  expect(await join(rotated.token)).toBe(INVALID)
})

test('a member’s invitation outlasts a change of the access token', async () => {
  const { token } = await invite(await member('Ann', 'admin'))
  vi.stubEnv('PHAT_ACCESS_TOKEN', 'another-access-token')
  expect(await join(token)).toBe('ok')
})

test('a known operator keeps its name, and uses the invitation up', async () => {
  const [{ id, token }, key] = [await invite(), newKey()]
  await root.does('addOperator', { body: { name: 'Earlier', address: key.address } })
  expect(await join(token, key, 'New')).toBe('ok')
  expect(await listed(id)).toMatchObject({ state: 'joined', operator: { name: 'Earlier' } })
})

test('a node cannot join under another name than it has signed', async () => {
  const [{ token }, key] = [await invite(), newKey()]
  const signature = key.sign(joinDigest({ instance: (await team.engine.instance()).id, token, name: 'Signed' }))
  expect(await stranger.tries('joinAsOperator', { body: { token, name: 'Other', address: key.address, signature } })).toBe('bad_signature')
})

test('a refusal says why an invitation cannot be used', async () => {
  const [expired, withdrawn, used, open] = [await invite(), await invite(), await invite(), await invite()]
  const [removed, banned] = [newKey(), newKey()]
  await database().pass.update({ where: { id: expired.id }, data: { expiresMs: Date.now() - 1 } })
  expect(await root.does('withdrawNodeInvitation', { params: { id: withdrawn.id } })).toMatchObject({ state: 'withdrawn' })
  await join(used.token, removed)
  await root.does('removeOperator', { params: { address: removed.address } })
  await root.does('addOperator', { body: { name: 'Banned', address: banned.address } })
  await root.does('banOperator', { params: { address: banned.address } })
  for (const [{ token }, { address }, reason] of [
    [expired, newKey(), 'has expired'],
    [withdrawn, newKey(), 'was withdrawn'],
    [used, removed, 'an admin has removed it'],
    [open, banned, 'is banned'],
  ] as const)
    await expect(readNodeInvitation({ body: { token, address } })).rejects.toThrow(reason)
})

test('a node reads the installation’s replies and refusals', async () => {
  const [{ token }, key, at] = [await invite(), newKey(), 'http://phat.example']
  vi.stubGlobal('fetch', (url: string, { headers, ...init }: RequestInit) =>
    serveApi(new Request(url, { ...init, headers: { ...headers, host: 'phat.example' } }), url.split('/').slice(-2)),
  )
  const { instance } = await readOffer(at, token, undefined)
  expect(await redeemInvitation(at, { instance, token, name: 'Reader' }, key)).toBe('Reader')
  expect(await readOffer(at, token, key.address)).toMatchObject({ owner, name: 'Reader', hasJoined: true })
  await expect(readOffer(at, token, newKey().address)).rejects.toMatchObject({
    code: INVALID,
    message: expect.stringContaining('Another node'),
  })
})

test('a quote names the nodes’ secrets, and the command for a node that lacks one, which keeps its other hosts', async () => {
  const { address } = newKey()
  const secrets = [{ owner, name: 'API_KEY', hosts: ['other.example'] }]
  await root.does('addOperator', { body: { name: 'Lacking', address } })
  await database().operator.update({
    where: { address },
    data: { about: { program: '1.0.0', bricks: {}, chains: [], owners: 'any', secrets } },
  })
  const plain = feedGraph(team.source.origin)
  const headers = { 'x-key': '{secret:API_KEY}' }
  const graph = {
    ...plain,
    nodes: plain.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, headers } } : node)),
  }
  const { targets } = termsOf(bundleOf(graph), 4)
  const body = {
    graph,
    targets,
    owner,
    chains: { 'eip155:31337': { controller: owner } },
    committee: { operators: [{ name: 'Lacking', address }] },
  }
  const quote = await root.does('quote', { body })
  expect(quote.nodeSecrets).toEqual([{ name: 'API_KEY', hosts: [team.source.host] }])
  expect(quote.operators[0].commands).toEqual([
    `npx --no-install phat node secret set API_KEY --owner ${owner} --host other.example --host ${team.source.host}`,
  ])
})

test('a restore ends the invitations that the backup holds as unused', async () => {
  const { token } = await invite()
  const record = { backupMs: Date.now(), restoredMs: Date.now(), state: 'confirmed' } as const
  await markRestored((sql, values = []) => database().$queryRawUnsafe(sql, ...values), record)
  expect(await join(token)).toBe(INVALID)
})

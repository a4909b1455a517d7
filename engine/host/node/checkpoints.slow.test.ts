import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { openTransport, SIGNATURE, taskFor } from '../../adapters/nodes/transport.fixture'
import { connect } from '../../adapters/prisma/connect'
import type { Signer } from '../../interfaces'
import { openCheckpoints } from './checkpoints'
import { ensureJournalStart } from './database'
import { initFolder, type NodeFolder } from './folder'
import { scratchDir } from './folder.fixture'

let transport: Awaited<ReturnType<typeof openTransport>>
beforeAll(async () => {
  transport = await openTransport()
})
afterAll(() => transport.close())

/** Starts a node’s checkpoints, as a new process would. */
async function start(folder: NodeFolder, nowMs = () => 1_000) {
  await ensureJournalStart(transport.databaseUrl, folder, nowMs())
  const onRollback = vi.fn()
  const checkpoints = await openCheckpoints({ url: transport.databaseUrl, signer: folder.signer, clock: { nowMs }, onRollback })
  onTestFinished(checkpoints.close)
  return { ...checkpoints, onRollback }
}

async function loseJournal({ address }: Signer) {
  const client = await connect(transport.databaseUrl)
  await client.query('delete from node.journal where address = $1', [address]).finally(() => client.end())
}

test('concurrent answers, a crash, a clock change and forged checkpoints raise no alarm', async () => {
  const folder = initFolder(scratchDir())
  const before = await start(folder, () => 9_000_000)
  const issued = await Promise.all(Array.from({ length: 20 }, () => before.issue().then((one) => before.compare(one).then(() => one))))
  expect(new Set(issued.map(({ position }) => position)).size).toBe(20)
  const after = await start(folder)
  const other = await start(initFolder(scratchDir()))
  for (let count = 0; count < 30; count++) await after.compare(await other.issue())
  for (const one of issued) await Promise.all([after.compare(one), after.compare({ ...one, position: 99 })])
  expect([before.sinceMs(), after.sinceMs(), (await after.issue()).position]).toEqual([0, 0, 21])
})

test('a lost journal takes over the position without beginning again, and notices a later rollback once', async () => {
  const folder = initFolder(scratchDir())
  const old = await (await start(folder)).issue()
  await loseJournal(folder.signer)
  let nowMs = 2_000
  const node = await start(folder, () => nowMs)
  nowMs = 3_000
  await node.compare(old)
  expect(node.sinceMs()).toBe(2_000)
  const later = await (await start(folder, () => 5_000)).issue()
  await node.compare(later)
  nowMs = 6_000
  await node.compare(later)
  expect(node.onRollback.mock.calls).toEqual([[5_000]])
  expect((await start(folder)).sinceMs()).toBe(5_000)
})

test('a node that resumes with the memory of a snapshot notices before it runs a task', async () => {
  const folder = initFolder(scratchDir())
  const { signer } = folder
  await transport.store.saveOperator({ name: 'Resumed', address: signer.address, source: 'added' }, 0)
  const [snapshot, original] = [await start(folder), await start(folder)]
  const nodes = transport.openNodes()
  const { task } = taskFor(signer)
  const handover = { ...task, chain: 'eip155:1', outgoing: { version: 0, addresses: [] }, acceptances: [] }
  const ask = (deadlineMs: number) => nodes.signHandover({ ...handover, deadlineMs })
  const first = await transport.connect(signer, async () => ({ result: SIGNATURE }), { checkpoints: original })
  expect(await Promise.all([1, 2, 3].map(ask))).toEqual([SIGNATURE, SIGNATURE, SIGNATURE])
  await first.stop()
  await transport.store.saveCheckpoint(signer.address, { position: 1 })
  const waiting = ask(4)
  const handle = vi.fn(async () => ({ result: snapshot.sinceMs() > 0 ? SIGNATURE : 'too early' }))
  await transport.connect(signer, handle, { checkpoints: snapshot })
  expect(await waiting).toBe(SIGNATURE)
  expect([original.sinceMs(), snapshot.sinceMs()]).toEqual([0, 1_000])
})

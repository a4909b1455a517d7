import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { createOwner } from '../../runtime/testing/installation.fixture'
import { testKey } from '../../runtime/testing/saved-chain.fixture'
import { connect } from '../prisma/connect'
import { withQuery } from '../prisma/safeguards/query'
import { signerOf } from '../vault/keys'
import type { NodeAnswer } from './client'
import { HASH, INSTANCE, observationBy, openTransport, SIGNATURE, TIME_LIMIT_MS, taskFor } from './transport.fixture'

let transport: Awaited<ReturnType<typeof openTransport>>
beforeAll(async () => {
  transport = await openTransport()
})
afterAll(() => transport.close())

const fault = (code: string, retry = false, message = 'No.') => ({ fault: { code, message, remedy: 'Wait.', retry } })

/** Connects an operator whose node gives these answers in turn. */
async function answering(answersOf: (context: ReturnType<typeof taskFor> & { signer: ReturnType<typeof signerOf> }) => NodeAnswer[]) {
  const signer = await transport.addOperator()
  const context = { signer, ...taskFor(signer) }
  const answers = answersOf(context)
  const handle = vi.fn(async () => answers.shift() ?? fault('unexpected'))
  await transport.connect(signer, handle)
  return { ...context, handle, nodes: transport.openNodes() }
}

/** Adds an operator that has just polled, and whose requests the test sends itself. */
async function seenOperator() {
  const signer = await transport.addOperator()
  await transport.poll(signer)
  const take = async (have: string[] = []) => (await transport.poll(signer, { wait: true, have })).tasks
  return { signer, take, ...taskFor(signer) }
}

test('a node gets a task as it was sent, and the engine gets its result', async () => {
  const { signer, task, handle, nodes } = await answering(({ signer }) => [{ result: observationBy(signer) }])
  const sent = { ...task, run: { ...task.run, input: JSON.parse('{"__proto__":{"a":1}}') } }
  expect(await nodes.observe(sent)).toEqual(observationBy(signer))
  expect(handle).toHaveBeenCalledExactlyOnceWith({ id: expect.any(String), method: 'observe', args: [sent] }, { instance: INSTANCE })
})

test('a fault, a refusal and an acceptance are requested again, and an observation is not', async () => {
  const { task, handle, nodes } = await answering(({ signer }) => [
    fault('chain_behind', true),
    fault('task_refused'),
    { result: observationBy(signer) },
    ...[1, 2].map((atMs) => ({ result: { operator: signer.address, atMs, signature: SIGNATURE } })),
  ])
  await expect(nodes.observe(task)).rejects.toMatchObject({ code: 'chain_behind', retry: true })
  await expect(nodes.observe(task)).rejects.toMatchObject({ code: 'task_refused', retry: false })
  await nodes.observe(task)
  await nodes.observe(task)
  expect([(await nodes.accept(task)).atMs, (await nodes.accept(task)).atMs]).toEqual([1, 2])
  expect(handle).toHaveBeenCalledTimes(5)
})

test('a second engine finds the first answer that came meanwhile, and its clock reading does not look wrong', async () => {
  const { signer, task, take } = await seenOperator()
  const first = transport.openNodes()
  const interrupted = first.observe(task).catch((error) => error.code)
  const [{ id }] = await take()
  await first.stop()
  expect(await interrupted).toBe('engine_down')
  for (const tookMs of [5, 6])
    await transport.send(signer, 'answer', { id, result: observationBy(signer, { tookMs, clockMs: transport.clock.nowMs() }) })
  transport.clock.shiftWallClock(100_000)
  const { tookMs, clockMs = 0 } = await transport.openNodes().observe(task)
  expect(tookMs).toBe(5)
  expect(Math.abs(clockMs - transport.clock.nowMs())).toBeLessThan(20_000)
})

test('a node that restarts gets its task again, and no other operator can read or answer it', async () => {
  const { signer, task, take } = await seenOperator()
  const other = await seenOperator()
  const observing = transport.openNodes().observe(task)
  const [{ id }] = await take()
  expect((await transport.poll(signer, { have: [id] })).tasks).toEqual([])
  expect((await transport.poll(other.signer)).tasks).toEqual([])
  await transport.send(other.signer, 'answer', { id, result: observationBy(other.signer) })
  await transport.connect(signer, async () => ({ result: observationBy(signer) }))
  expect((await observing).worker).toBe(signer.address)
})

test('an answer to an earlier attempt does not answer the next', async () => {
  const { signer, task, take } = await seenOperator()
  const nodes = transport.openNodes()
  const failing = nodes.observe(task).catch((error) => error.code)
  const [{ id }] = await take()
  await transport.send(signer, 'answer', { id, ...fault('chain_behind', true) })
  expect(await failing).toBe('chain_behind')
  const observing = nodes.observe(task)
  const [again] = await take([id])
  await transport.send(signer, 'answer', { id, ...fault('chain_behind', true) })
  await transport.send(signer, 'answer', { id: again.id, result: observationBy(signer) })
  expect((await observing).worker).toBe(signer.address)
})

test('a task that a crash of the database has lost is stored again', async () => {
  const { signer, task, take } = await seenOperator()
  const observing = transport.openNodes().observe(task)
  const [{ id }] = await take()
  const client = await connect(transport.databaseUrl)
  await client.query('delete from node_task').finally(() => client.end())
  const [again] = await take([id])
  await transport.send(signer, 'answer', { id: again.id, result: observationBy(signer) })
  expect((await observing).worker).toBe(signer.address)
})

test('a node is silent at once if it is unknown, has never connected, or was last seen 35 s ago', async () => {
  const nodes = transport.openNodes()
  const silent = (text: string) => ({ code: 'worker_silent', retry: false, message: expect.stringContaining(text) })
  await expect(nodes.observe(taskFor(signerOf(testKey('stranger'))).task)).rejects.toMatchObject(silent('has not been added'))
  await expect(nodes.observe(taskFor(await transport.addOperator()).task)).rejects.toMatchObject(silent('never connected'))
  const { task } = await seenOperator()
  await transport.clock.advance(36_000)
  transport.clock.shiftWallClock(36_000)
  await expect(nodes.observe(task)).rejects.toMatchObject(silent('last seen'))
})

test('an engine that has just started gives its nodes time to reconnect', async () => {
  const { signer, task } = await seenOperator()
  transport.clock.shiftWallClock(3_600_000)
  const observing = transport.openNodes().observe(task)
  await vi.waitUntil(async () => {
    const query = { have: [], limit: 1, maxBytes: 1e6, nowMs: transport.clock.nowMs() }
    return (await transport.store.openNodeTasks(signer.address, query)).length > 0
  }, 20_000)
  await transport.connect(signer, async () => ({ result: observationBy(signer) }))
  expect((await observing).worker).toBe(signer.address)
})

test('a node that polls and does not answer is given up after the time limit and 15 s', async () => {
  const { task, take } = await seenOperator()
  const observing = transport
    .openNodes()
    .observe(task)
    .catch((error) => error)
  await take()
  await transport.clock.advance(TIME_LIMIT_MS + 15_000)
  expect(await observing).toMatchObject({ code: 'worker_silent', message: expect.stringContaining('did not answer within') })
})

test('texts are cleaned and shortened, and a node cannot suggest fixes or claim the installation’s codes', async () => {
  const hostile = {
    ...fault('http_status', false, `a\0b\ud800\u001b[31m\u202e\n${'x'.repeat(5_000)}`).fault,
    fixes: [{ title: 'Fix', settings: {} }],
  }
  const trace = { fetch: { state: 'fault', inputs: {}, outputs: {}, fault: hostile } }
  const { task, nodes } = await answering(({ signer }) => [
    { fault: hostile },
    fault('worker_silent', true),
    { result: observationBy(signer, { trace }) },
  ])
  const cleaned = { code: 'http_status', message: expect.stringMatching(/^a�b��\[31m� x{980,990}…$/), remedy: 'Wait.', retry: false }
  expect(await nodes.observe(task).catch((error) => error.toJSON())).toEqual(cleaned)
  await expect(nodes.observe(task)).rejects.toMatchObject({ code: 'task_refused', retry: false })
  expect((await nodes.observe(task)).trace.fetch?.fault).toEqual(cleaned)
})

test.each([
  ['a negative duration', { tookMs: -1 }],
  ['a trace that is no object', { trace: { fetch: null } }],
  [
    'deep nesting',
    {
      trace: { a: { state: 'ok', outputs: {}, inputs: { a: JSON.parse(`${'['.repeat(400)}"${'x'.repeat(70_000)}"${']'.repeat(400)}`) } } },
    },
  ],
])('a result with %s is refused by name', async (_, change) => {
  const { task, nodes } = await answering(({ signer }) => [{ result: observationBy(signer, change) }])
  await expect(nodes.observe(task)).rejects.toMatchObject({ code: 'node_answer_invalid', retry: false })
})

test('one member’s values cannot make the task of the others too large or too deep', async () => {
  const deep = JSON.parse(`${'['.repeat(294)}${']'.repeat(294)}`)
  const { task, nodes } = await answering(({ signer }) => [
    ...['x'.repeat(300_000), deep].map((value) => ({
      result: observationBy(signer, { body: { ...observationBy(signer).body, values: { agree: { value } } } }),
    })),
    { result: [] },
  ])
  const ofMany = { ...task, prepared: { ...task.prepared, committee: { ...task.prepared.committee, n: 31 } } }
  await expect(nodes.observe(ofMany)).rejects.toMatchObject({ code: 'node_answer_invalid' })
  const { body, signature } = await nodes.observe(task)
  const agreement = { run: HASH, set: [{ body, signature }], setHash: HASH, nowMs: 0, values: {}, settled: {}, judgements: {}, left: [] }
  expect(await nodes.attest(task, agreement)).toEqual([])
  const input = JSON.parse(`${'['.repeat(400)}${']'.repeat(400)}`)
  await expect(nodes.observe({ ...task, run: { ...task.run, input } })).rejects.toMatchObject({ code: 'node_message_too_large' })
})

test('the engine is told when a result is too large for its task, or when the node cannot read a task', async () => {
  const { task, nodes } = await answering(() => [{ result: 'x'.repeat(2_100_000) }])
  await expect(nodes.accept(task)).rejects.toMatchObject({ code: 'node_message_too_large' })
  await expect(nodes.accept({ ...task, bundleText: 1 as never })).rejects.toMatchObject({ code: 'node_task_invalid' })
})

test('only the owner’s own act on the deployment raises its nonce', async () => {
  const { task, owner, nodes } = await answering(({ task: { deployment }, owner }) => {
    const act = { action: 'pause', instance: INSTANCE, owner: owner.key, nonce: 9, expiryMs: 1, deployment: deployment.id } as const
    const stranger = createOwner(INSTANCE, 'stranger')
    return [
      stranger.sign(act),
      stranger.sign({ ...act, owner: stranger.key }),
      owner.sign({ ...act, instance: 'phat-other' }),
      owner.sign({ ...act, deployment: HASH }),
      owner.sign(act),
    ].map((newestAct) => ({ ...fault('task_refused'), newestAct }))
  })
  const raised = []
  for (let answer = 0; answer < 5; answer++) {
    await expect(nodes.observe(task)).rejects.toMatchObject({ code: 'task_refused' })
    raised.push(await withQuery(transport.databaseUrl, (query) => query('select key, min_nonce::int from owner where min_nonce > 0')))
  }
  expect(raised).toEqual([[], [], [], [], [{ key: owner.key, min_nonce: 10 }]])
})

test('expired tasks are pruned', async () => {
  const { signer, task, nodes } = await answering(({ signer }) => [{ result: observationBy(signer) }])
  await nodes.observe(task)
  const client = await connect(transport.databaseUrl)
  const count = async () => (await client.query('select from node_task where operator = $1', [signer.address])).rowCount
  expect(await count()).toBe(1)
  transport.clock.shiftWallClock(600_000)
  await transport
    .openNodes()
    .accept(taskFor(await transport.addOperator()).task)
    .catch(() => {})
  await vi.waitUntil(async () => (await count()) === 0, 20_000).finally(() => client.end())
})

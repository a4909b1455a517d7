import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { idOf } from '../../runtime/testing/stand-ins.fixture'
import { setStatus } from '../deploying/control-deployment'
import { readKey } from '../deploying/read-key'
import { serveReplies } from '../remote.fixture'
import { command } from './deployments'

const id = `0x${'01'.repeat(32)}`
const item = { runId: idOf(2), runNumber: 7, slot: -1, kind: 'trigger', openedMs: 0, validUntilMs: null, reason: '', remedy: '' }

const folder = mkdtempSync(path.join(tmpdir(), 'phat-deployments-'))
afterAll(() => rmSync(folder, { recursive: true }))
const keyFile = path.join(folder, 'owner.key')
writeFileSync(keyFile, '03'.repeat(32), { mode: 0o600 })
const { owner } = await readKey({ 'key-file': keyFile })

/** Runs the command against an API with one open item, and returns the output, and the bodies that were sent to an operation. */
async function run([action, ...args]: string[], fields = {}, replies = {}) {
  const lines: string[] = []
  for (const method of ['log', 'error'] as const) vi.spyOn(console, method).mockImplementation((line) => void lines.push(line))
  const requests = serveReplies({
    getHealth: { instance: 'test' },
    openOwnerSession: {},
    listOpenItems: { items: [{ ...item, ...fields }] },
    getOwner: { nextNonce: 1, nowMs: 0 },
    getDeployment: { id, owner, instance: 'test', name: 'Feed', status: 'running', health: {} },
    runDeployment: { runId: '0x04' },
    dismissOpenItems: { dismissed: 0 },
    ...replies,
  })
  await command.run([action, id, '--key-file', keyFile, ...args])
  const sentTo = (name: string) => requests.filter(({ operation }) => operation === name).map(({ body }) => body)
  return { sentTo, output: lines.join('\n') }
}

test.each([
  [['dismiss', '--item', '7', '--unpaid'], '--unpaid applies only to retry'],
  [['items', '--consumer', 'aave'], '--consumer applies only to checklist'],
  [['pause', '--item', '7'], '--item applies only to'],
])('%j is refused', (args, message) => expect(run(args)).rejects.toThrow(message))

test.each([
  [[], {}, {}],
  [['--unpaid'], { slot: 0 }, { unpaid: true }],
  [[], { paydayMs: 5 }, { paydayMs: 5 }],
])('a retry with %j of an item with %j signs %j', async (args, fields, signed) => {
  const { slot = -1 } = fields
  const replies = { previewRetry: { readsAgain: false, calls: [] } }
  const { sentTo } = await run(['retry', '--item', slot < 0 ? '7' : `7/${slot}`, '--json', ...args], { canRetry: true, ...fields }, replies)
  const [
    {
      signed: { act },
    },
  ] = sentTo('runDeployment')
  expect(act).toMatchObject({ action: 'retry', run: item.runId, slot })
  expect({ unpaid: act.unpaid, paydayMs: act.paydayMs }).toEqual(signed)
})

test('a retry prints the stored values before it signs them, each on one line', async () => {
  const previewRetry = { readsAgain: false, calls: [{ id: 'a\nb', summary: 'Send 5 TEST to 0x05' }] }
  const { output } = await run(['retry', '--item', '7/0'], { canRetry: true, slot: 0 }, { previewRetry })
  expect(output.split('\n').slice(1)).toEqual(['  Id "a\\nb": Send 5 TEST to 0x05', 'Started the run 0x04.'])
})

test('the retry of a polled list signs a manual run', async () => {
  const previewRetry = { readsAgain: true, calls: [] }
  const { sentTo } = await run(['retry', '--item', '7/0'], { canRetry: true, readsAgain: true, slot: 0 }, { previewRetry })
  expect(sentTo('runDeployment')).toMatchObject([{ signed: { act: { action: 'run' } } }])
})

test.each([
  [{ canRetry: true, readsAgain: true, retryAfterMs: 0 }, 'To read the source again'],
  [{ canRetry: true }, 'To retry it'],
  [{ canRetry: true, paydayMs: 5 }, 'To pay it'],
  [{ canRetry: true, retryAfterMs: 0 }, /signed again after [^,\n]*\.\n/],
  [{ canRetry: true, retryAfterMs: 0, needsDeclaration: true }, 'with --unpaid'],
  [{ holdsCalls: true }, 'resume-calls'],
])('an item with %j is listed with %s', async (fields, advice) => expect((await run(['items'], fields)).output).toMatch(advice))

test('calls are resumed only for a named item, and dismissing says that it does not resume them', async () => {
  const held = { item, total: 1, unknown: [{ timeMs: 0, summary: 'A payment', delivered: false, hash: '0x05' }], next: [] }
  const shown = await run(['resume-calls'], {}, { reviewHeldCalls: held })
  expect(shown.output).toMatch(/record here: 1.*A payment \(reverted\).*--item 7/s)
  expect(shown.sentTo('dismissOpenItems')).toEqual([])
  const { sentTo } = await run(['resume-calls', '--item', '7'])
  expect(sentTo('dismissOpenItems')).toEqual([{ runId: item.runId, slot: -1, resume: true }])
  expect((await run(['dismiss', '--item', '7'], { holdsCalls: true })).output).toContain('the calls stay on hold')
})

test('the checklist records a consumer only if one is given', async () => {
  const replies = { setConsumer: {}, getChecklist: { items: [] } }
  const recordedBy = async (...args: string[]) => (await run(['checklist', ...args], {}, replies)).sentTo('setConsumer')
  expect([await recordedBy(), await recordedBy('--consumer', 'none')]).toEqual([[], [{ consumer: null }]])
})

test.each([
  ['pause', { kind: 'aave' }, /^Warning: Aave/],
  ['close', { kind: 'aave' }, /^Warning: Aave/],
  ['pause', { kind: 'of-a-later-release' }, /^Warning: Lending markets/],
  ['pause', null, /^$/],
  ['resume', { kind: 'aave' }, /^$/],
])('%s with the consumer %j prints %s', async (action, consumer, warning) => {
  const error = vi.spyOn(console, 'error').mockImplementation(() => {})
  const status = action === 'resume' ? 'paused' : 'running'
  const send = vi.fn()
  const client = {
    getOwner: async () => ({ nextNonce: 1, nowMs: 0 }),
    getDeployment: async () => ({ id, owner: id, instance: 'test', name: 'Feed', status, consumer }),
    [`${action}Deployment`]: send,
  }
  await setStatus(client, { owner: id, address: `0x${'01'.repeat(20)}`, sign: (act) => act }, action, { id })
  expect(error.mock.calls.join('\n')).toMatch(warning)
  expect(send).toHaveBeenCalledOnce()
})

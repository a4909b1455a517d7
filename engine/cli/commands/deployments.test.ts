import { expect, test, vi } from 'vitest'
import * as control from '../deploying/control-deployment'
import * as keys from '../deploying/read-key'
import * as remote from '../remote'
import { command } from './deployments'

const id = `0x${'01'.repeat(32)}`
const item = { runId: '0x02', runNumber: 7, slot: -1, kind: 'trigger', openedMs: 0, validUntilMs: null, reason: '', remedy: '' }

/** Runs the command against a client with one open item, and returns that client and the output. */
async function run([action, ...args]: string[], fields = {}, methods = {}) {
  const lines: string[] = []
  for (const method of ['log', 'error'] as const) vi.spyOn(console, method).mockImplementation((line) => void lines.push(line))
  const client = {
    paginate: () => [{ ...item, ...fields }],
    getDeployment: async () => ({ health: {} }),
    dismissOpenItems: vi.fn(async () => ({ dismissed: 0 })),
    ...methods,
  }
  vi.spyOn(remote, 'connect').mockReturnValue({ client, url: 'https://phat.invalid' })
  vi.spyOn(keys, 'readKey').mockResolvedValue({ owner: '0x03' })
  await command.run([action, id, '--key-file', 'key', ...args])
  return { client, output: lines.join('\n') }
}

test.each([
  [['dismiss', '--item', '7', '--unpaid'], '--unpaid applies only to retry'],
  [['items', '--consumer', 'aave'], '--consumer applies only to checklist'],
  [['pause', '--item', '7'], '--item applies only to'],
])('%j is refused', (args, message) => expect(run(args)).rejects.toThrow(message))

test.each([
  [[], {}, {}],
  [['--unpaid'], {}, { unpaid: true }],
  [[], { paydayMs: 5 }, { paydayMs: 5 }],
])('a retry with %j of an item with %j signs %j', async (args, fields, signed) => {
  const startRun = vi.spyOn(control, 'startRun').mockResolvedValue({ runId: '0x04' })
  await run(['retry', '--item', '7', '--json', ...args], { canRetry: true, ...fields })
  expect(startRun.mock.calls[0][3]).toEqual({ run: item.runId, slot: -1, ...signed })
})

test('a retry prints the stored values before it signs them, each on one line', async () => {
  vi.spyOn(control, 'startRun').mockResolvedValue({ runId: '0x04' })
  const previewRetry = async () => ({ readsAgain: false, calls: [{ id: 'a\nb', summary: 'Send 5 TEST to 0x05' }] })
  const { output } = await run(['retry', '--item', '7/0'], { canRetry: true, slot: 0 }, { previewRetry })
  expect(output.split('\n').slice(1)).toEqual(['  Id "a\\nb": Send 5 TEST to 0x05', 'Started the run 0x04.'])
})

test('the retry of a polled list signs a manual run, which nodes of earlier releases accept', async () => {
  const startRun = vi.spyOn(control, 'startRun').mockResolvedValue({ runId: '0x04' })
  const previewRetry = async () => ({ readsAgain: true, calls: [] })
  await run(['retry', '--item', '7/0'], { canRetry: true, readsAgain: true, slot: 0 }, { previewRetry })
  expect(startRun.mock.calls[0][3]).toBeUndefined()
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
  const shown = await run(['resume-calls'], {}, { reviewHeldCalls: async () => held })
  expect(shown.output).toMatch(/record here: 1.*A payment \(reverted\).*--item 7/s)
  expect(shown.client.dismissOpenItems).not.toHaveBeenCalled()
  const { client } = await run(['resume-calls', '--item', '7'])
  expect(client.dismissOpenItems).toHaveBeenCalledWith({ params: { id }, body: { runId: item.runId, slot: -1, resume: true } })
  expect((await run(['dismiss', '--item', '7'], { holdsCalls: true })).output).toContain('the calls stay on hold')
})

test('the checklist records a consumer only if one is given', async () => {
  const methods = { setConsumer: vi.fn(), getChecklist: async () => ({ items: [] }) }
  for (const args of [[], ['--consumer', 'none']]) await run(['checklist', ...args], {}, methods)
  expect(methods.setConsumer.mock.calls).toEqual([[{ params: { id }, body: { consumer: null } }]])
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
  await control.setStatus(client, { owner: id, address: `0x${'01'.repeat(20)}`, sign: (act) => act }, action, { id })
  expect(error.mock.calls.join('\n')).toMatch(warning)
  expect(send).toHaveBeenCalledOnce()
})

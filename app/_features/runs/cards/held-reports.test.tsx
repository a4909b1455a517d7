import { expect, test } from 'vitest'
import type { Run } from '@/app/_schemas'
import { foldRun, type NewRunEvent, type RunEvent } from '@/engine/core'
import { sampleRuns } from '@/engine/protocol/record/sample-run.fixture'
import { cleared, render } from '../run-page.fixture'
import { heldValidityMs } from './held-reports'

const bundleOf = (storeFirst: boolean) =>
  JSON.stringify({
    plan: { steps: [{ id: 'store', brick: 'storage-write', version: 2, part: 'tail', kind: 'effect', config: { storeFirst } }] },
    types: {},
    settlements: [{ slot: 0, node: 'write' }],
  })
const attested = sampleRuns.settled.filter(({ type }) => !/^settlement|run.ended/.test(type))
const followedBy = (...more: NewRunEvent[]): RunEvent[] =>
  [...attested, ...more].map((event, index) => ({ at: 9_000, runId: cleared.id, ...event, seq: index + 1 }))

const failure = { node: 'store', worker: '0x01', code: 'http_server', message: 'The node responded with 503.', tries: 1 }
const upload = { step: 'store', tries: 1, worker: null, detail: failure.message, remedy: '', nextAttemptMs: null, updatedMs: 0 }
const waiting: Run = {
  ...cleared,
  clearedMs: null,
  endedMs: null,
  status: 'settling',
  reason: 'It is being retried.',
  bundle: bundleOf(true),
  signed: { act: { terms: { validityMs: 120_000 } } },
  effects: [{ ...upload, status: 'pending' }],
}
const retrying = followedBy({ type: 'effect.retrying', data: { ...failure, nextMs: 10_000 } })
const failed = followedBy(
  { type: 'effect.failed', data: { ...failure, remedy: '' } },
  { type: 'run.ended', data: { end: 'failed', code: 'upload_failed', reason: 'The upload was given up.' } },
)

test('a run that waits for its upload says so, and not that it writes nothing', () => {
  const html = render(waiting, retrying)
  for (const text of ['Waiting for the upload.', 'no transaction yet', 'until the upload has succeeded']) expect(html).toContain(text)
  for (const text of ['Not final yet', 'Not sent yet', 'does not write to a chain', 'Retrying a message']) expect(html).not.toContain(text)
})

test('an upload that does not come first is not given as the reason for a wait', () => {
  const html = render({ ...waiting, bundle: bundleOf(false) }, retrying)
  expect(html).toContain('Nothing has been sent to a chain yet.')
  expect(html).not.toContain('Waiting for the upload.')
})

test('a run that cannot reach its chain leads with its wait, and does not suggest that it has sent anything', () => {
  const html = render({ ...waiting, bundle: bundleOf(false), effects: [] }, followedBy())
  for (const text of ['>Waiting to write to the chain<', 'Not sent yet.']) expect(html).toContain(text)
  expect(html).not.toContain('Not final yet')
})

test('a run that failed by its upload blames the upload', () => {
  const html = render({ ...waiting, status: 'failed', effects: [{ ...upload, status: 'failed' }] }, failed)
  for (const text of ['>the upload failed<', 'because the upload failed']) expect(html).toContain(text)
})

test('only an upload that held the reports back expires with them', () => {
  expect(heldValidityMs(waiting, foldRun(failed), 'store')).toBe(120_000)
  expect(heldValidityMs(waiting, foldRun(failed), 'notify')).toBeUndefined()
  expect(heldValidityMs(waiting, foldRun(sampleRuns.settled), 'store')).toBeUndefined()
})

import { expect, test } from 'vitest'
import { comparedWritesOf } from './pending-writes'

/** The calldata of a feed’s `write(0, 0)`. */
const payload = `0x8fe471cc${'00'.repeat(64)}`

test.each([
  ['that a quorum has signed', {}, true],
  ['that too few have signed', { signatures: 2 }, false],
  ['to another feed', { receiver: '0x02' }, false],
  ['that a skipped gate has not read', { state: 'skipped' }, false],
])(
  'whether a run has compared its value with an earlier write %s',
  (_, { signatures = 3, receiver = '0x01', state = 'ok' }, isCompared) => {
    const pendingWrites = [{ chain: 'A', payload, report: { receiver }, signatures: Array(signatures) }]
    const run = { prepared: { pendingWrites, committee: { q: 3 }, targets: { feed: [{ chain: 'A', receiver: '0x01' }] } } }
    const loaded = { run, bundle: { content: { plan: { steps: [{ id: 'gate', guards: ['feed'] }] } } } }
    expect(comparedWritesOf(loaded, { traces: { gate: { state } } })).toEqual(isCompared ? pendingWrites : [])
  },
)

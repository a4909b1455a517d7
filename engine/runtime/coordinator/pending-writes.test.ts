import { expect, test, vi } from 'vitest'
import * as feeds from '../../protocol/settle/feed-writes'
import * as load from '../runs/load'
import * as outcome from '../runs/outcome'
import * as slotResults from '../runs/results/slot-results'
import { describeUnminedBaseline } from './pending-writes'

test.each([
  ['that is still unsent', {}, 'Compared with the write of run 6, which had not reached Base.'],
  ['that is mined by now', { slot: { state: 'delivered', settlement: { status: 'final', delivered: true } } }, ''],
  ['that too few have signed', { signatures: 2 }, ''],
  ['to another feed', { feed: '0x02' }, ''],
  ['that a skipped gate has not read', { state: 'skipped' }, ''],
])(
  'the note of a skipped run on an earlier write %s',
  async (_, { slot = { state: 'unsent' }, signatures = 3, feed = '0x01', state = 'ok' }, note) => {
    vi.spyOn(feeds, 'decodeFeedWrites').mockReturnValue([{ feed }])
    vi.spyOn(load, 'loadRun').mockResolvedValue({ run: { number: 6, prepared: {} } })
    vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ reports: [] })
    vi.spyOn(slotResults, 'loadSlotResults').mockResolvedValue([slot])
    const pendingWrites = [{ chain: 'A', report: {}, signatures: Array(signatures) }]
    const run = { prepared: { pendingWrites, committee: { q: 3 }, targets: { feed: [{ chain: 'A', receiver: '0x01' }] } } }
    const loaded = { run, bundle: { content: { plan: { steps: [{ id: 'gate', guards: ['feed'] }] } } } }
    expect(
      await describeUnminedBaseline({ chains: new Map([['A', { settings: { name: 'Base' } }]]) }, loaded, { traces: { gate: { state } } }),
    ).toBe(note)
  },
)

import { expect, test, vi } from 'vitest'
import * as due from '../../protocol/schedule/due'
import * as advance from '../runs/advance'
import * as facts from '../runs/end-facts'
import * as finish from '../runs/finish'
import * as items from '../runs/open-items'
import { idOf } from '../testing/stand-ins.fixture'
import { parkingOf } from './park-event'

const block = { number: 7, hash: idOf(7), timeMs: 0 }
const input = { kind: 'event', block, log: { transaction: idOf(1), nth: 0, topics: [], data: '0x' } }

test.each([
  ['event', 'owner', undefined],
  ['event_retry', undefined, 'refused'],
  ['block', undefined, undefined],
  ['call_retry', undefined, undefined],
  ['manual', undefined, undefined],
])('a run of the kind %s whose state is pruned waits for %s, or ends as %s', async (kind, waitsFor, end) => {
  vi.spyOn(due, 'triggerOf').mockReturnValue({ watch: { kind: 'event', chain: 'eip155:1' } })
  vi.spyOn(facts, 'loadEndFacts').mockResolvedValue({})
  vi.spyOn(items, 'openItemsOf').mockReturnValue({})
  const stored = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  const ended = vi.spyOn(finish, 'endRun').mockResolvedValue(true)
  const run = { kind, input, prepared: { committee: { members: [] } } }
  await parkingOf({ catalogue: new Map() }, { run, bundle: { content: { plan: { steps: [] } } } })?.park([], {})
  expect([stored.mock.lastCall?.[1].waitsFor, ended.mock.lastCall?.[2]]).toEqual([waitsFor, end])
})

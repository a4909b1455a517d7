import { expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf } from '../../workflow/compile/catalogue'
import { compile } from '../../workflow/compile/compile'
import { payListGraph } from '../../workflow/compile/safe-calls.fixture'
import { endRun } from '../runs/finish'
import { skipHandledRun } from './already-handled'

vi.mock('../runs/finish', () => ({ endRun: vi.fn() }))
vi.mock('../runs/target-reader', () => ({ targetReaderOf: () => ({ isDelivered: async () => true }) }))

test.each([
  [1, 'No action is needed', { openItems: [] }],
  [2, 'Send the list as a new message', {}],
])('a replayed list of Safe calls %i whose first report is delivered says “%s”', async (version, remedy, change) => {
  const catalogue = catalogueOf(bricks)
  const bundle = { content: compile(payListGraph('https://pay.test/due', undefined, version), catalogue).compiled }
  await skipHandledRun({ catalogue }, { bundle, run: { prepared: { targets: { pay: [{ chain: 'eip155:1' }] } } } }, 0, {})
  expect(vi.mocked(endRun).mock.lastCall?.slice(3)).toEqual([expect.objectContaining({ remedy: expect.stringContaining(remedy) }), change])
})

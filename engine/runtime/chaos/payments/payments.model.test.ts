import { expect, test } from 'vitest'
import { IS_FULL_RUN, shareOf } from '../../../contracts/model-share.fixture'
import { playSequence } from './play-sequence.fixture'
import { REGRESSIONS } from './regressions.fixture'
import { sampleSequence } from './sequences.fixture'

const SEEDS = Array.from(
  { length: Number(process.env.PHAT_TEST_SEED_COUNT ?? shareOf(6)) },
  (_, at) => Number(process.env.PHAT_TEST_SEED ?? 1) + at,
)
/** A share of the full run plays only these workflows, beside those of the regressions. */
const SHORT_RUN_WORKFLOWS = ['webhookWithIds', 'event', 'listByInterval', 'roundsByForm']
const PLAYS_ALL = IS_FULL_RUN || Boolean(process.env.PHAT_TEST_SEED_COUNT)
/** A seed with all workflows takes five minutes alone, and more than the project’s ten beside other test workers. */
const SEED_TIMEOUT_MS = 30 * 60_000
const tally = {}

/** The faults are in the assertion’s message, because the report of a test run shortens the compared values. */
async function expectNoFaults(sequence) {
  const faults = await playSequence(sequence, tally)
  expect(faults.length, faults.join('\n')).toBe(0)
}

test.for(REGRESSIONS)('regression %#: $name', expectNoFaults)

test.for(SEEDS)(
  'seed %i: each order is paid once or is an open item, and only payments are announced',
  { timeout: SEED_TIMEOUT_MS },
  (seed) => {
    const sequence = sampleSequence(seed)
    return expectNoFaults({ ...sequence, jobs: sequence.jobs.filter(([name]) => PLAYS_ALL || SHORT_RUN_WORKFLOWS.includes(name)) })
  },
)

test('the sequences have reached every situation, and have paid most orders', () => {
  expect(Object.keys(tally)).toEqual(
    expect.arrayContaining([
      ...['success messages', 'upgrades', 'changes to operators', 'sources that replace an order', 'fences that the owner lifts'],
      ...['senders who repeat after a restore', 'repeated calls that are not sent', 'missed paydays that the owner pays'],
      ...['edits of rows that are signed and unpaid', 'rounds that are continued', 'statements with payments'],
      ...['rounds that pay the same staff again', 'rows that were paid before their correction'],
    ]),
  )
  expect(tally['deleted runs']).toBeGreaterThan(0)
  expect(tally['orders open'] ?? 0).toBeLessThan(tally['orders paid once'] / 2)
})

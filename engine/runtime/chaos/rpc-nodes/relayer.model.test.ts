import fc from 'fast-check'
import { stringify } from 'viem'
import { afterAll, expect, test } from 'vitest'
import { minCountOf, shareOf } from '../../../contracts/model-share.fixture'
import { REACTIONS } from '../../../protocol/settle/rejections/classes'
import type { Tally } from '../model/ledger.fixture'
import { openWorld, type World } from './open-world.fixture'
import { playSequence, warmUp } from './play-sequence.fixture'
import { REGRESSIONS } from './regressions.fixture'
import { type Sequence, sampleSequences } from './sequences.fixture'

const SEQUENCES = shareOf(200)

const tally: Tally = {}
let world: World | undefined
afterAll(() => world?.close())

async function play(sequence: Sequence, name: string) {
  if (!world) {
    world = await openWorld()
    await warmUp(world)
  }
  const report = await playSequence(world, sequence, tally).catch((error: Error) => `${error.stack}`)
  if (report === '') return
  // What a failed sequence leaves behind would fail the next one too.
  await world.close()
  world = undefined
  const replay = `PHAT_TEST_FULL=1 PHAT_TEST_SEED=${fc.readConfigureGlobal().seed} npx vitest run rpc-nodes/relayer -t '${name} ${sequence.number}:'`
  expect.fail(`${report}\n\nThe sequence: ${stringify(sequence)}\nReplay it with: ${replay}`)
}

test.for(REGRESSIONS)('regression $number: $title', (sequence) => play(sequence, 'regression'))

test.for(sampleSequences(SEQUENCES))('sequence $number: every deployment writes again, and nothing is delivered twice', (sequence) =>
  play(sequence, 'sequence'),
)

/** The counts vary with the seed, so each minimum is at most a third of the usual count. Faults of nodes are counted by request. */
const MIN_COUNTS = {
  ...Object.fromEntries(Object.keys(REACTIONS).map((name) => [`error: ${name}`, 5])),
  'node rejects': 100,
  'node rejects but keeps': 30,
  'node rejects but leaks': 100,
  'node times out but keeps': 5,
  'node accepts and drops': 20,
  'node accepts and withholds': 10,
  'node lags': 300,
  'node down': 100,
  'faults of one deployment': 100,
  'rule: fee cap': 50,
  'rule: minimum tip': 100,
  'rule: gas cap': 3,
  'rule: balance': 5,
  'rule: base fee': 3,
  'rule: nonce gap': 20,
  'rule: replacement': 1,
  'pools that lost transactions': 10,
  'pools that disagree about a nonce': 3,
  'transactions priced out by a spike': 50,
  'replaced transactions that were mined': 10,
  'empty transfers': 15,
  'cancelled calls that were mined': 1,
  'reorgs that undid a transaction': 8,
  'engine kills with an open nonce': 15,
  'new deployments': 25,
  'writes behind rejected transactions': 3,
  'writes behind unmined transactions': 1,
}

test('each kind of fault has had an effect', () => {
  for (const [situation, min] of Object.entries(MIN_COUNTS))
    expect.soft(tally[situation] ?? 0, situation).toBeGreaterThanOrEqual(minCountOf(min))
})

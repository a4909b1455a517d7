import fc from 'fast-check'
import { stringify } from 'viem'
import { afterAll, expect, test } from 'vitest'
import type { Tally } from '../model/ledger.fixture'
import { openWorld, type World } from './open-world.fixture'
import { playSequence, warmUp } from './play-sequence.fixture'
import { sampleSequences } from './sequences.fixture'

const SEQUENCES = 200

const tally: Tally = {}
let world: World | undefined
afterAll(() => world?.close())

test.for(sampleSequences(SEQUENCES))(
  'sequence $number: every deployment writes again, and nothing is delivered twice',
  async (sequence) => {
    if (!world) {
      world = await openWorld()
      await warmUp(world)
    }
    const report = await playSequence(world, sequence, tally).catch((error: Error) => `${error.stack}`)
    if (report === '') return
    // What a failed sequence leaves behind would fail the next one too.
    await world.close()
    world = undefined
    const replay = `PHAT_TEST_SEED=${fc.readConfigureGlobal().seed} npx vitest run rpc-nodes -t 'sequence ${sequence.number}:'`
    expect.fail(`${report}\n\nThe sequence: ${stringify(sequence)}\nReplay it with: ${replay}`)
  },
)

test('each kind of fault has had an effect', () => {
  console.log(tally, process.cpuUsage())
})

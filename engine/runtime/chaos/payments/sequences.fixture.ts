import fc from 'fast-check'
import { FINALITY_LAG } from '../../../adapters/evm/full-node.fixture'
import type { CustomerMove } from './customers.fixture'
import type { RowEdit } from './edits.fixture'
import type { Committee, OwnerMove } from './owner.fixture'
import { WORKFLOWS, type WorkflowName } from './workflows.fixture'

/** One minute. A round’s backup is made before its moves, and a move that is left out does not happen. */
export interface Round {
  /** The admin restores the backup of an earlier round. With `keepsOld`, the replaced copy goes on as a second one for two rounds. */
  restore?: { round: number; keepsOld?: boolean }
  /** Somebody starts a second copy from the backup of an earlier round, and stops it after two rounds. */
  secondCopy?: { round: number }
  /** The installation has been down for eleven days, and retention then removes what it may. */
  followsDowntime?: boolean
  /** The moves of each job. A shorter list is repeated. */
  customers?: CustomerMove[]
  owners?: OwnerMove[]
  edits?: RowEdit[]
  /** How an outsider submits a job’s two newest reports before the relayer. */
  outsiders?: ('none' | 'directly' | 'whileLocked')[]
  disruption?: 'none' | 'kill' | 'drop' | 'reorg' | 'refusals'
  crashAfterWrites?: number
  /** Whether the round ends while its transactions are `pending` or only `mined`. */
  endsWhen?: 'pending' | 'mined' | 'final'
}

export interface Sequence {
  finalityLag: number
  jobs: [WorkflowName, Committee][]
  rounds: Round[]
}

const ROUNDS = 12
const COMMITTEES = ['simulated workers', 'nodes', 'simulated workers, then nodes'] as const
const NAMES = Object.keys(WORKFLOWS).filter((name): name is WorkflowName => name in WORKFLOWS)

const exactly = <Item>(length: number, item: fc.Arbitrary<Item>) => fc.array(item, { minLength: length, maxLength: length })

const round = fc.record({
  customers: exactly(NAMES.length, fc.constantFrom('order', 'order', 'order', 'none', 'repeat', 'change', 'outage')),
  owners: exactly(
    NAMES.length,
    fc.oneof(
      { weight: 5, arbitrary: fc.constantFrom('none', 'attend', 'none', 'attendOldest', 'nameOperators') },
      { weight: 1, arbitrary: fc.constantFrom('upgrade', 'upgrade', 'pause') },
    ),
  ),
  edits: exactly(NAMES.length, fc.constantFrom('none', 'none', 'none', 'recipient', 'amount', 'cancel')),
  outsiders: exactly(NAMES.length, fc.constantFrom('none', 'none', 'none', 'none', 'directly', 'whileLocked')),
  disruption: fc.constantFrom('none', 'none', 'none', 'kill', 'kill', 'drop', 'reorg', 'refusals'),
  crashAfterWrites: fc.integer({ min: 1, max: 25 }),
  endsWhen: fc.constantFrom('pending', 'mined', 'final', 'final'),
})

const plan = fc.record({
  rounds: exactly(ROUNDS, round),
  /** The rounds of the two restores, the second copy and the downtime. */
  places: fc.shuffledSubarray(
    Array.from({ length: ROUNDS - 2 }, (_, at) => at + 2),
    { minLength: 4, maxLength: 4 },
  ),
  ages: exactly(ROUNDS, fc.oneof(fc.nat(2), fc.nat(ROUNDS))),
  keepsOld: fc.boolean(),
})

/** Returns a seed’s sequence. Six consecutive seeds give each workflow every committee, with a short and a long lag. */
export function sampleSequence(seed: number): Sequence {
  const rounds = fc.sample(fc.noBias(plan), { seed, numRuns: 1 }).flatMap(({ rounds, places, ages, keepsOld }) =>
    rounds.map((moves, at): Round => {
      const round = at - 1 - ((ages[at] ?? 0) % at)
      const events = [{ restore: { round } }, { restore: { round, keepsOld } }, { secondCopy: { round } }, { followsDowntime: true }]
      return { ...moves, ...events[places.indexOf(at)] }
    }),
  )
  return {
    finalityLag: seed % 2 === 0 ? FINALITY_LAG : 20,
    jobs: NAMES.map((name, at) => [name, COMMITTEES[(seed + at) % 3] ?? 'nodes']),
    rounds,
  }
}

import { catalogue, workflow } from '../../analysis/backtest/workflows.fixture'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { quorumOf } from '../deploy/quorum'
import type { Observation, ObservationBody } from '../observe/observation'
import { hashOf } from '../observe/witness'

const ID = hashOf('test', 'id')
const { compiled } = compile(workflow({}, []), catalogue)
if (!compiled) throw new Error('The workflow does not compile.')

/** The input of `agreeOn` without its observations: a committee of seven agrees on a median, in the step `agree`. */
export const input = { bundle: makeBundle(compiled), catalogue, run: ID, policy: quorumOf(7) }

/** Builds one observation for each entry, in ascending order of address. By default it votes 100 at the time 0. */
export const observationsOf = (changes: readonly Partial<ObservationBody>[]): Observation[] =>
  changes.map((change, at) => ({
    body: {
      run: ID,
      worker: `0x${String(at + 1).padStart(40, '0')}`,
      inputHash: ID,
      stateHash: ID,
      observedAtMs: 0,
      values: { agree: { value: '100' } },
      settled: {},
      exchangesHash: ID,
      ...change,
    },
    signature: `0x${'00'.repeat(65)}`,
  }))

/** Builds one observation for each time. */
export const observedAt = (timesMs: readonly number[]): Observation[] => observationsOf(timesMs.map((observedAtMs) => ({ observedAtMs })))

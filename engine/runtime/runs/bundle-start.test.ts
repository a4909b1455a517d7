import { expect, test } from 'vitest'
import { catalogue } from '../../protocol/delivery/workflows.fixture'
import { payoutBundle } from '../member/task.fixture'
import { rentBundle, rentStep } from '../paydays/rent.fixture'
import { readBundleStart } from './bundle-start'

const startOf = ({ text, id }) => readBundleStart(text, id, catalogue)

test.each([
  [0, payoutBundle],
  [1, rentBundle()],
  [2, rentBundle({ nodes: { fee: rentStep({ job: 'Fee' }) }, wires: ['start.run > fee.run'] })],
])('a bundle with %i owed payments has paydays if it has any', (count, bundle) => {
  expect(startOf(bundle).hasPaydays).toBe(count > 0)
})

test.each([
  [true, 'paydays'],
  [false, undefined],
])('the trigger is planned with a write that declares paydays: %s', (owedEachTime, scheduledOnly) => {
  expect(startOf(rentBundle({ owedEachTime })).triggerFor('0x01')).toMatchObject({ scheduledOnly })
})

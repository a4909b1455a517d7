import { expect, test } from 'vitest'
import { payoutBundle, taskOf, upgradeOf } from '../member/task.fixture'
import { loadSignedVersion } from '../runs/load'
import { findPendingCarry } from './carry-state'
import { openStoredVersions } from './stored-versions.fixture'

const { store, deploy } = await openStoredVersions()
const [first, onOperators] = [taskOf('drawn', payoutBundle), taskOf('named', payoutBundle)]
const simulated = { hasOperators: false, stateOffset: 2 }
const [consents, resets] = [{ carriesState: true }, { stateFrom: 0 }]

test.each([
  ['the version that consents', [consents], simulated, 2],
  ['a later version', [consents, {}], simulated, 2],
  ['a version without consent', [{}], simulated, undefined],
  ['a version that resets the state', [consents, resets], simulated, undefined],
  ['a version after a reset', [consents, resets, {}], simulated, undefined],
  ['a consent after a reset', [resets, consents], simulated, 3],
  ['a state that operators have signed', [consents], { ...simulated, hasOperators: true }, undefined],
  ['an empty state', [consents], null, undefined],
  ['a return to simulated workers', [consents, { committee: { n: 4, minConfidence: 5 } }], simulated, undefined],
])('the consent that carries the state for %s', async (_, changes, writer, consenting) => {
  // Each act has the number of its version as its nonce.
  const upgrades = changes.map((change, at) => upgradeOf(onOperators, at + 2, change))
  const newest = await loadSignedVersion({ store }, await deploy(first, upgrades), upgrades.length + 1)
  const carry = await findPendingCarry({ store }, newest, { version: 7, values: {} }, writer)
  expect(carry && [carry.signedAct.act.nonce, carry.row, carry.state.version]).toEqual(consenting ? [consenting, 7, 5] : null)
})

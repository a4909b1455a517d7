import { expect, test } from 'vitest'
import { catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import { OPERATOR_TERMS, SIMULATED_TERMS } from '../testing/stand-ins.fixture'
import { hasNewGuard } from './new-guard'

const versionOf = (terms, text = 'interval perform-once call') => ({ bundle: { content: workflowOf(text).content }, terms })

test.each([
  ['keeps its simulated workers', versionOf(SIMULATED_TERMS), false],
  ['moves to operators with its state', versionOf({ ...OPERATOR_TERMS, carriesState: true }), false],
  ['moves to operators without its state', versionOf(OPERATOR_TERMS), true],
  ['resets its state', versionOf({ ...SIMULATED_TERMS, stateFrom: 0 }), true],
  ['renames the step', versionOf(SIMULATED_TERMS, 'interval notify, perform-once call'), true],
])('whether Perform once has forgotten the calls of the earlier version, if the deployment %s', (_, next, isNew) => {
  expect(hasNewGuard(catalogue, next, versionOf(SIMULATED_TERMS))).toBe(isNew)
})

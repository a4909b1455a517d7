import { expect, test } from 'vitest'
import { combineTargetResults } from './decide-write'

const delivered = { transaction: '0x01' }
const failed = { reason: 'The vault is locked.' }
const partly = { kind: 'failed', reason: 'The vault is locked. 1 of 2 targets received the call.' }

test.each([
  ['is delivered if all have received it', [delivered, { transaction: '0x02' }], { kind: 'delivered', ...delivered, outputs: {} }],
  ['has failed if only the first has received it', [delivered, failed], partly],
  ['has failed if only the last has received it', [failed, delivered], partly],
  ['has no result while one is undecided', [delivered, undefined], undefined],
])('a write to several targets %s', (_, targets, result) => {
  expect(combineTargetResults(targets)).toEqual(result)
})

import { expect, test } from 'vitest'
import type { OperatorRecord } from '../../interfaces'
import { describeRecoverability } from './describe-recoverability'
import { assessRecoverability, type CopyState, type RecoveryFacts } from './recoverability'

const NOW_MS = 1_000_000
const about = { program: '1.0.0', bricks: {}, chains: [], secrets: [], owners: [] }
const record: OperatorRecord = { address: '0x01', name: 'Node', source: 'added', seenMs: NOW_MS, about }
const NODES: Record<CopyState, Pick<RecoveryFacts['operators'][number], 'record' | 'answer'>> = {
  confirmed: { record, answer: null },
  pending: { record, answer: undefined },
  refused: { record, answer: { code: 'node_owner_refused', message: 'No.', remedy: 'Allow the owner.' } },
  offline: { record: { ...record, seenMs: 0 }, answer: null },
  unknown: { record: undefined, answer: null },
}

function assess(copies: CopyState[], change: Partial<RecoveryFacts> = {}) {
  const operators = copies.map((copy, at) => ({ name: 'ABCD'[at], address: record.address, ...NODES[copy] }))
  return assessRecoverability({ operators, pendingChains: [], embeddedChains: [], ...change }, NOW_MS)
}

test.each(['refused', 'offline', 'unknown'] as const)('of four nodes, one may be %s, but not two', (copy) => {
  expect(assess([copy, 'confirmed', 'confirmed', 'confirmed']).state).toBe('recoverable')
  const { state, nodes, problems } = assess([copy, copy, 'confirmed', 'confirmed'])
  expect([state, nodes[0].copy]).toEqual(['unrecoverable', copy])
  expect(problems).toMatchObject([{ message: expect.stringMatching(/^A and B/) }])
})

test('a node that has not answered does not count, and is no problem', () => {
  const recovery = assess(['pending', 'pending', 'confirmed', 'confirmed'])
  expect(recovery.problems).toEqual([])
  expect(describeRecoverability('It', recovery)).toBe(
    'It would not survive the loss of this installation yet. 2 of 4 nodes have confirmed a copy (3 needed).',
  )
})

test('copies do not help a deployment whose chain is in the data folder', () => {
  const recovery = assess(['confirmed'], { embeddedChains: ['Local chain'] })
  expect(recovery).toMatchObject({ state: 'unrecoverable', problems: [{ code: 'chain_not_recoverable' }] })
})

import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { catalogue, graphOf } from '../../analysis/stress/stress.fixture'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { maxReadWaitMs, whyReplaced } from './outage'

test('one member cannot choose the reason of a run whose block was replaced', () => {
  const reasonOf = (...messages: string[]) =>
    whyReplaced(
      messages.map((message) => ({ fault: new Fault('block_replaced', message, { remedy: '' }) })),
      { n: 4, f: 1, q: 3 },
    ).reason
  expect(reasonOf('Invented.', 'Block 7 was replaced.', 'Block 7 was replaced.')).toBe('Block 7 was replaced.')
  expect(reasonOf('Invented.', 'Block 7 was replaced.')).toBe('The block that started this run was replaced.')
})

test.each([
  ['eip155:7331', 'final-at-time', 2],
  ['eip155:1', 'final-at-time', 15],
  ['eip155:7331', 'finalized', Number.POSITIVE_INFINITY],
])('a feed that reads %s at %s may wait %d minutes for the chain', (chain, block, minutes) => {
  const graph = graphOf(
    {
      trigger: ['interval', { everyMs: 3_600_000 }],
      read: ['evm-read', { chain, block, mode: 'block' }],
      agree: ['median', {}],
      write: ['feed-write', { decimals: 0 }],
    },
    'trigger.run>read.run read.block>agree.value agree.value>write.value',
  )
  expect(maxReadWaitMs(makeBundle(compile(graph, catalogue).compiled).content, catalogue)).toBe(minutes * 60_000)
})

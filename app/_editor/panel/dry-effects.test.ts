import { expect, test } from 'vitest'
import { describeResult } from '@/app/_format/results/describe-result'
import { bricks } from '@/bricks'
import { catalogueOf, type GraphNode, type TraceView } from '@/engine/core'
import { dryEffectsOf } from './dry-effects'

const catalogue = catalogueOf(bricks)
const position = { x: 0, y: 0 }
const nodes: GraphNode[] = [
  { id: 'write', brick: 'feed-write', version: 1, config: {}, position },
  { id: 'tell', brick: 'notify', version: 6, config: { channel: 'slack', url: 'https://example.com/hook', message: 'Done' }, position },
]
const trace = (state: TraceView['state']): TraceView => ({ state, inputs: {}, outputs: {} })
const describe = (ok: boolean, state: TraceView['state'], blocked?: string[]) =>
  describeResult(dryEffectsOf({ ok, steps: { write: trace('ok'), tell: trace(state) } }, nodes, catalogue, blocked))

test('a dry run names only the messages that it would send', () => {
  expect(describe(true, 'ok')).toBe('Would send to Slack')
  expect([describe(true, 'skipped'), describe(false, 'ok'), describe(true, 'ok', ['tell'])]).toEqual(['', '', ''])
})

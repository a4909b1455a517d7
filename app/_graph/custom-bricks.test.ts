import { expect, it } from 'vitest'
import { definitionOf } from '@/app/_editor/custom/library/custom-brick.fixture'
import type { Parameter } from '@/engine/core'
import { syntheticBrick } from './custom-bricks'

const heartbeat: Parameter = {
  name: 'heartbeat',
  label: 'Longest time between two writes',
  type: 'number',
  default: 3_600_000,
  settings: [{ node: 'deviation', path: ['heartbeatMs'] }],
}
const pair: Parameter = { name: 'pair', label: 'Pair', type: 'text', default: 'ETH/USD', settings: [] }
const brickWith = (...parameters: Parameter[]) => syntheticBrick(definitionOf({ nodes: [], parameters }), [], new Map())

it('shows a duration with its unit and label, and never as a bare subtitle', () => {
  const brick = brickWith(heartbeat)
  expect(brick.editor?.rows?.({})).toEqual([{ label: 'Longest time betwee…', value: '1\u00a0h' }])
  expect(brick.editor?.subtitle?.({})).toBe('Custom brick')
})

it('takes the first text as the subtitle', () => expect(brickWith(heartbeat, pair).editor?.subtitle?.({ pair: 'BTC/USD' })).toBe('BTC/USD'))

import { expect, test } from 'vitest'
import { bricks } from '@/bricks'
import { catalogue } from '@/engine/analysis/stress/stress.fixture'
import { compile } from '@/engine/core'
import { answerGuide, guideAnswers } from './guide'
import { startGuide } from './guide.fixture'

test.each([
  ['Always', undefined, { percent: '25', expectedMin: '0.00000001' }],
  ['It moved, or time is up', '1', { percent: '25', expectedMin: '0.2', expectedMax: '5' }],
  ['Always', '-3', { percent: '', expectedMin: '-50', expectedMax: '50' }],
  ['It did not jump', '1', { expectedMin: '0.2', expectedMax: '5' }],
])('after “%s” and the typical value %s, a typed number reaches its named feed through one Jump limit', (onlyIf, typical, limit) => {
  const guide = startGuide()
  guide.answer('I enter a value', 'Nothing more', onlyIf)
  const [feed] = guideAnswers('write', { graph: guide.graph(), catalogue, views: compile(guide.graph(), catalogue).nodes }, bricks)
  expect(feed?.asksName).toBe('required')
  const done = startGuide(feed && answerGuide(guide.graph(), catalogue, feed, { name: 'Fund NAV', typical }).graph)
  expect(compile(done.graph(), catalogue).diagnostics).toEqual([])
  expect(done.wires().filter((wire) => wire.startsWith('form.value'))).toEqual(['form.value → jump-limit.value'])
  const [, hold, next] = done.graph().nodes
  expect(next?.position.x).toBeGreaterThan(Number(hold?.position.x) + 200)
  expect(done.config('jump-limit')).toEqual(limit)
  expect(done.config('form')?.samples).toEqual(typical && { value: typical })
  expect([done.graph().name, done.config('feed-write')?.description]).toEqual(['Fund NAV', 'Fund NAV'])
})

import { expect, test } from 'vitest'
import { catalogue } from '@/engine/analysis/backtest/workflows.fixture'
import { graphOf } from '@/engine/analysis/rehearse/record.fixture'
import { describeFinding, groupEvents } from '@/engine/core'
import { nameStressResult } from './name-stress-result'

test('a stress report names bricks by their titles, and its guards still edit by id', () => {
  const graph = graphOf({ value: ['json-select'], b: ['json-select'], agree: ['median'], out: ['feed-write'] }, 'agree.value>out.value')
  const fix = { kind: 'insert', title: 'Add a Jump limit that holds value after agree', from: { node: 'agree' } }
  const { summary, notes, reached, events } = nameStressResult(
    {
      summary: 'No result. The clean run fails. value: Nothing matches “a. b: c”.',
      notes: ['In the clean run, b warns: The value is old.', 'agree has a newer version.'],
      reached: [{ node: 'out', value: '0', expected: '3', guard: { kind: 'bound', fix } }],
      events: [{ event: 'crash', node: 'out', outcome: 'missed', value: '3', cause: { node: 'agree', reason: '', remedy: '' } }],
    },
    graph,
    catalogue,
  )
  expect(summary).toBe('No result. The clean run fails. JSON select (value): Nothing matches “a. b: c”.')
  expect(notes).toEqual(['In the clean run, JSON select (b) warns: The value is old.', 'Median has a newer version.'])
  expect(describeFinding(reached[0])).toBe('Feed write gets 0 instead of 3')
  expect(reached[0].guard?.fix).toEqual({ ...fix, title: 'Add a Jump limit that holds value after Median' })
  expect(groupEvents(events)).toMatchObject([
    { title: 'Blocked by Median', rows: [{ effect: expect.stringContaining('Feed write stays') }] },
  ])
})

import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, compile, type Graph } from '@/engine/core'
import { graphOf } from '@/engine/workflow/compile/safe-calls.fixture'
import { portOf, wireOf, workflowOf } from '../../conditions/conditions.fixture'
import { wireToBrick, wireToPort } from './port-on-brick'

const catalogue = catalogueOf(bricks)

/** Drops a wire from an output on a card, or on a port if `target` names one. */
function drop(graph: Graph, output: string, target: string) {
  const context = { graph, catalogue, views: compile(graph, catalogue).nodes }
  const end = { ...portOf(output), direction: 'from' as const }
  return target.includes('.') ? wireToPort(context, end, portOf(target)) : wireToBrick(context, end, target)
}

const firstBricks = graphOf(
  { start: ['interval@1'], fetch: ['http-fetch@7', { url: 'https://weather.example.com/station' }], feed: ['feed-write@1'] },
  [],
)

describe('a wire that no input takes makes the brick run afterwards', () => {
  it.each(['fetch', 'fetch.path', 'fetch.run'])('from a trigger’s value to %s', (target) =>
    expect(drop(firstBricks, 'start.scheduled', target)).toMatchObject(wireOf('start.run > fetch.run')),
  )

  it('from a signal to an input for a value', () =>
    expect(drop(workflowOf([], ['above', 'feed']), 'above.true', 'feed.value')).toEqual(wireOf('above.true > feed.run')))

  it.each([
    ['moved.value', [], 'moved.pass'],
    ['round.value', [], 'start.run'],
    ['round.value', ['above.false > round.run'], 'above.false'],
    ['round.value', ['fresh.value > round.value'], 'fresh.pass'],
  ])('from %s with %j, on %s', (output, wires, signal) =>
    expect(drop(workflowOf(wires, ['pay', portOf(output).node]), output, 'pay')).toMatchObject(wireOf(`${signal} > pay.run`)),
  )

  it('from the reason of a failed call, on its failure', () =>
    expect(drop(workflowOf([], ['pay', 'stop']), 'pay.reason', 'stop')).toMatchObject(wireOf('pay.failed > stop.run')))

  it('unless no signal has the conditions of the value', () =>
    expect(drop(workflowOf([], ['present', 'pay']), 'present.value', 'pay')).toEqual({ reason: expect.stringContaining('has no signal') }))

  it('unless the user aims a value at an input that needs a conversion', () =>
    expect(drop(firstBricks, 'fetch.body', 'feed.value')).toEqual({ reason: expect.stringContaining('JSON select') }))
})

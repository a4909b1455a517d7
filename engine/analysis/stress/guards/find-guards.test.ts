import { expect, test } from 'vitest'
import { compile } from '../../../workflow/compile/compile'
import { expandGraph } from '../../../workflow/graph/custom/expand'
import { PLAUSIBLE } from '../cases'
import { movedBodies } from '../moves/levels'
import { answering, feedOf, recorded } from '../recorded.fixture'
import { replay } from '../sources'
import { catalogue, NOW_MS } from '../stress.fixture'
import { findGuards } from './find-guards'
import { holdCandidates } from './hold'

async function contextOf(hosts: string, price = '80.00') {
  const graph = feedOf(hosts)
  const [runner, replies, targets] = await recorded(graph, answering(price))
  const clean = await runner.run(replay(replies, { down: [] }))
  const stressContext = { catalogue, nowMs: NOW_MS, given: {} }
  const compilation = compile(graph, catalogue)
  return { ...compilation, graph, expansion: expandGraph(graph), stressContext, runner, replies, targets, clean, events: [], limit: 100 }
}

test.each([
  ['one provider’s price', '80.00', [{ node: 'feed', providers: 1 }], [], true],
  ['it beside another feed of two providers', '80.00', [{ node: 'other', providers: 2 }], [], true],
  ['a price that two providers show', '80.00', [{ node: 'feed', providers: 2 }], [], false],
  ['a value that waits for a condition', '80.00', [], [{ confirmed: { when: {} } }], false],
  ['zero', '0', [], [], false],
])('a hold after the agreement is considered for %s (%s, %j, %j): %s', async (_, price, events, readers, isOffered) => {
  const context = await contextOf('a', price)
  const fixes = holdCandidates({ ...context.targets[0], readers }, { ...context, events }).map(({ fix }) => [fix.on.to.node, fix.config])
  expect(fixes).toEqual(isOffered ? [['guard', { percent: '', expectedMin: '8', expectedMax: '800', proposed: true }]] : [])
})

/** Finds the guard for a case in which all sources are wrong by one factor. */
async function guardOf(context, corruption: string, factor: number) {
  const { targets } = context
  const levels = targets.flatMap((target) => target.levels)
  const testCase = { target: targets[0], corruption, bodies: () => movedBodies(levels, factor) }
  return (await findGuards([testCase], context)).get(testCase)
}

test('an only source gets a hold against a large error, no range against a plausible one, and nothing untested', async () => {
  const context = await contextOf('a')
  expect((await guardOf(context, '× 1000', 1000)).fix.brick).toBe('jump-limit')
  expect(await guardOf(context, PLAUSIBLE, 3)).toBeUndefined()
  expect(await guardOf({ ...context, limit: 0 }, '× 1000', 1000)).toBeUndefined()
})

test('no guard is offered that would block a rally which two providers show', async () => {
  const context = await contextOf('ab')
  expect(await guardOf(context, '× 1000', 1000)).toBeDefined()
  expect(await guardOf({ ...context, events: [{ node: 'other', providers: 2 }] }, '× 1000', 1000)).toBeUndefined()
})

import { amountOf, isDecimal } from '../../../../bricks/kit'
import { newestBrick } from '../../../workflow/compile/resolve'
import type { Target } from '../cases'
import { downstreamOf } from '../confirmed-readers'
import { type Candidate, type GuardContext, insertion, rangeAround, wiresAfter } from './candidate'

/** Jump limits for the agreed numbers that one provider gives a feed. Unlike a Bound, they let the owner release a real move. */
export function holdCandidates(target: Target, context: GuardContext): Candidate[] {
  const { graph, compiled, clean, events, stressContext } = context
  const brick = newestBrick(stressContext.catalogue, 'jump-limit')
  if (!brick || target.readers.some(({ confirmed }) => confirmed.when)) return []
  const feeds = compiled.settlements.filter(({ node, feed }) => feed && !events.some((tried) => tried.node === node && tried.providers > 1))
  return wiresAfter(target, context).flatMap(({ from, to }) => {
    const amount = amountOf(clean.agreed[from.node]?.[from.port])
    // A disabled brick is not in the plan, so its wire counts from the brick before it.
    const reached = downstreamOf(compiled, [compiled.plan.steps.some(({ id }) => id === to.node) ? to.node : from.node])
    if (!isDecimal(amount) || amount === '0' || !feeds.some(({ node }) => reached.has(node))) return []
    const { min, max } = rangeAround(amount, '10')
    const config = { percent: '', expectedMin: min, expectedMax: max, proposed: true }
    const title = `Add a Jump limit that holds values outside ${min} to ${max} after ${from.node}`
    return [insertion('bound', { kind: 'insert', title, brick: brick.id, config, on: { to } }, brick.version, graph)]
  })
}

import { expect, onTestFinished, test } from 'vitest'
import { FINALITY_LAG } from '../../../adapters/evm/full-node.fixture'
import { IS_FULL_RUN } from '../../../contracts/model-share.fixture'
import { count } from '../model/ledger.fixture'
import { openFeeds } from './open-feeds.fixture'
import { REGRESSIONS } from './regressions.fixture'
import { sampleSteps } from './sequences.fixture'
import { INTERVAL_BLOCKS } from './workflows.fixture'

const SEEDS = Array.from(
  { length: Number(process.env.PHAT_TEST_SEED_COUNT ?? (IS_FULL_RUN ? 6 : 0)) },
  (_, at) => Number(process.env.PHAT_TEST_SEED ?? 1) + at,
)
/** With the first lag, runs become final among the disturbances. With the second, they do so afterwards, when their state is pruned. */
const LAGS = [20, FINALITY_LAG]
/** After a disturbance, the relayer takes four blocks to broadcast again. The rule’s own time follows. */
const RECOVERY_BLOCKS = 4 + INTERVAL_BLOCKS + 3
const tally = {}

/** Plays the steps, and checks the rule after each. */
async function playSteps(seed, steps) {
  const model = await openFeeds(seed, LAGS[Math.floor(seed / 2) % 2], tally)
  onTestFinished(model.close)
  const faults = new Map()

  /** Records a feed’s first fault of each kind. */
  async function report(at, { name, deployment, field, rounds, health }, fault) {
    const key = `${name} ${fault}`
    if (faults.has(key)) return
    const recent = steps.slice(Math.max(at - 7, 0), at + 1).map(({ reading, disturbance }) => `${reading[field]} ${disturbance.kind}`)
    const facts = [`steps: ${recent.join(', ')}`, `rounds: ${rounds.map(({ value }) => value)}`, `health: ${health.problem?.message}`]
    faults.set(key, [`After step ${at}, ${key}.`, ...facts, ...(await model.describeRuns(deployment))].join('\n  '))
  }

  const heldAt = new Map()
  let disturbedAt = Number.NEGATIVE_INFINITY
  for (const [at, step] of steps.entries()) {
    await model.play(step)
    if (step.disturbance.kind !== 'none') disturbedAt = at
    for (const feed of await model.inspect()) {
      const isHealthy = feed.health.problem === null
      // A lost write behind Only once holds its whole workflow until its expiry is final, which keeps it to at most once.
      if (feed.awaitsResult && disturbedAt >= 0) heldAt.set(feed.deployment, at)
      const isCalm = at - Math.max(disturbedAt, heldAt.get(feed.deployment) ?? disturbedAt) > RECOVERY_BLOCKS
      if (feed.mustBeReported) count(tally, 'overdue values')
      if (feed.wrong.length > 0) await report(at, feed, 'has a wrong round')
      if (feed.mustBeReported && isHealthy) await report(at, feed, 'is overdue but healthy')
      // An engine that wrote nothing, or that always reported a problem, would keep the rule too.
      if (feed.isOverdue && isCalm) await report(at, feed, 'is overdue without a disturbance')
      if (!isHealthy && disturbedAt < 0) await report(at, feed, 'is not healthy without a disturbance')
    }
  }
  return { model, report, describeFaults: () => [...faults.values()].join('\n') }
}

test.for(REGRESSIONS)('regression $seed: no overdue feed is healthy', async ({ seed, steps }) => {
  const { describeFaults } = await playSteps(seed, steps)
  expect(describeFaults()).toBe('')
})

test.for(SEEDS)('seed %i: a due value is on chain within one interval and three blocks, or the deployment is not healthy', async (seed) => {
  const steps = sampleSteps(seed)
  const { model, report, describeFaults } = await playSteps(seed, steps)

  // The first finality ends the lost writes, and the second ends those that replace them.
  for (let round = 0; round < 2; round++) {
    await model.finalize()
    for (let block = 0; block < 2 * INTERVAL_BLOCKS; block++) await model.play({ ...steps.at(-1), isPushed: block === INTERVAL_BLOCKS })
  }
  for (const feed of await model.inspect()) {
    if (feed.isOverdue || feed.wrong.length > 0) await report(steps.length, feed, 'ends on a wrong value')
    // A newer message does not close the item of one that had several writes. Its owner does.
    const isLeftToOwner = feed.isPushed && feed.hasNeighbours && feed.health.problem?.cause === 'open_items'
    if (feed.health.problem && !isLeftToOwner) await report(steps.length, feed, 'does not become healthy again')
    const runs = await model.engine.store.runs({ deployment: feed.deployment, limit: 1_000 })
    if (runs.some(({ reason }) => /expired/.test(reason))) count(tally, 'expired writes')
  }
  expect.soft(describeFaults()).toBe('')
  expect(await model.finishRuns()).toEqual([])
})

if (SEEDS.length > 0)
  test('the sequences have reached every situation', () => {
    expect(Object.keys(tally).sort()).toEqual(['expired writes', 'kills', 'overdue values', 'reorgs that remove writes'])
  })

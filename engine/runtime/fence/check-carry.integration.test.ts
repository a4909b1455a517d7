import { expect, test } from 'vitest'
import { graphOf } from '../../workflow/compile/safe-calls.fixture'
import { dedupe, feedWrite, pay, rowGraph } from '../coordinator/queue.fixture'
import { CHAIN, openStoredDeployments } from '../testing/stored-deployments.fixture'
import { checkCarry } from './check-carry'

const { deploy, depsAt, addUnknownCalls } = await openStoredDeployments()
const callAndFeed = graphOf(
  { start: ['form@1', { fields: { value: 'decimal' } }], out: ['contract-write@4', pay.config], feed: ['feed-write@1', feedWrite.config] },
  ['start.value > out.value', 'start.value > feed.value'],
)
const WAITS = { code: 'state_unavailable', retry: true }

test.each([
  ['no call is unknown', {}, {}],
  ['calls are on hold', { unknown: [{}] }, WAITS],
  ['the chain has not been searched since a restore', { gaps: [{ fromMs: 50, toMs: 100 }] }, WAITS],
  ['the owner has resumed calls', { unknown: [{ status: 'seen' }] }, {}],
  ['calls are on hold beside a feed', { unknown: [{}], graph: callAndFeed }, {}],
])('whether operators wait for the state of simulated workers if %s', async (_, given, expected) => {
  const { graph = rowGraph(dedupe, pay), unknown = [], gaps = [] } = given
  const loaded = await deploy(graph)
  await addUnknownCalls(loaded.id, ...unknown)
  const deps = depsAt({ nowMs: 200 }, { gaps, chains: new Map([[CHAIN, {}]]) })
  const { code, retry } = (await checkCarry(deps, loaded).catch((error) => error)) ?? {}
  expect({ code, retry }).toEqual(expected)
})

import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { MemberTask } from '../../interfaces'
import { OWN_RELEASE } from '../../protocol/observe/release-mark'
import { deployGraph, feedGraph, pressRun } from '../testing/installation.fixture'
import { openCoordinator, type TestCoordinator } from './coordinator.fixture'
import { tasksOf } from './drive.fixture'

let coordinator: TestCoordinator

beforeAll(async () => {
  coordinator = await openCoordinator()
})
afterAll(() => coordinator?.close())

/** A feed whose source may be shown again for a minute. */
function keepingGraph() {
  const graph = feedGraph(coordinator.installation.source.origin)
  const nodes = graph.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, maxAgeMs: 60_000 } } : node))
  return { ...graph, nodes }
}

const deploy = () => deployGraph(coordinator.installation, keepingGraph(), 4)

/** What each member of a new run is told. */
const newTasks = async (deployment: Hex): Promise<MemberTask[]> =>
  tasksOf(coordinator.deps, await pressRun(coordinator.installation, deployment))

/** Has each member look, and says how often the source was asked for it. */
async function askedBy(tasks: readonly MemberTask[]): Promise<number> {
  const { source } = coordinator.installation
  const before = source.asked.length
  const seen = await Promise.all(tasks.map((task) => coordinator.members.observe(task)))
  for (const { exchanges } of seen)
    expect(exchanges).toMatchObject([{ reply: { status: 200 } }, { request: { url: `release:${OWN_RELEASE}` } }])
  return source.asked.length - before
}

test('a cached response is reused only by the same worker for the same deployment', async () => {
  const first = await deploy()
  expect(await askedBy(await newTasks(first))).toBe(4)
  expect(await askedBy(await newTasks(first))).toBe(0)
  expect(await askedBy(await newTasks(await deploy()))).toBe(4)
  await coordinator.pass(61_000)
  expect(await askedBy(await newTasks(first))).toBe(4)
})

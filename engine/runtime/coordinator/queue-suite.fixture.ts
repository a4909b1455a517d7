import pg from 'pg'
import { chainOf } from '../deps'
import { openCoordinator, type TestCoordinator } from '../member/coordinator.fixture'
import { openAccount } from '../relayer/open-account'
import { placeReceiver } from '../testing/receivers.fixture'
import { secondGeneration, type TestOperator, testOperators } from '../testing/second-generation.fixture'
import { CHAIN, dedupe, LOGGING, openQueue, pay, rowGraph } from './queue.fixture'

export const OPERATORS = testOperators('North', 'East', 'South', 'West')
export const MINUTE_MS = 60_000

/** Opens a coordinator with four nodes, and returns it with the functions that tests of queues share. */
export async function openQueueSuite() {
  const coordinator = await openCoordinator()
  await openAccount(coordinator.deps, chainOf(coordinator.deps, CHAIN))
  for (const operator of OPERATORS) coordinator.startNode(operator)

  async function query(text: string, values: unknown[], { installation }: TestCoordinator = coordinator) {
    const client = new pg.Client(installation.engine.settings.databaseUrl)
    await client.connect()
    return (await client.query(text, values).finally(() => client.end())).rows
  }

  return {
    coordinator,
    query,
    async pass(ms: number) {
      await coordinator.pass(ms)
      coordinator.installation.clock.shiftWallClock(ms)
    },
    openItems: ({ id }: { id: string }, home = coordinator) =>
      query(
        'select run_number as run, kind, slot, can_retry from open_item where deployment_id = $1 and closed_ms is null order by 1, 3',
        [id],
        home,
      ),
    /** Deploys a workflow that calls one receiver for each runtime code. */
    async openOrders(operators: TestOperator[], { codes = [LOGGING], home = coordinator, graph = rowGraph(dedupe, pay) } = {}) {
      const receivers = await Promise.all(codes.map((code) => placeReceiver(coordinator.installation, code)))
      const targets = { out: receivers.map(({ address }) => ({ chain: CHAIN, contract: address })) }
      const queue = await openQueue(home, graph, { ...secondGeneration(operators), targets })
      return { ...queue, receivers, paid: () => Promise.all(receivers.map(({ address }) => queue.paid(address))) }
    },
  }
}

import { type Cost, openBacklog } from '../runtime/coordinator/backlog.fixture'
import { print, whole } from './print'

// What Postgres spends on claiming 16 runs, by the size and shape of the backlog. Each ratio is to the smallest backlog.
const SIZES = [500, 50_000]
const SHAPES = [
  { name: 'one deployment', maxDeployments: 1, floodShare: 0 },
  { name: 'up to 10,000 deployments', maxDeployments: 10_000, floodShare: 0 },
  { name: 'half in one, half in 50 others', maxDeployments: 50, floodShare: 0.5 },
]
const SAMPLES = 21
const MANY_CLAIMS = 300

type Backlog = Awaited<ReturnType<typeof openBacklog>>

/** Each condition is applied on top of those before it. Plans are generic in all of them. */
const CONDITIONS: Record<string, (backlog: Backlog) => unknown> = {
  'statistics of empty tables': () => {},
  'fresh statistics': (backlog) => backlog.analyse(),
  [`after ${MANY_CLAIMS} claims, no vacuum`]: (backlog) => backlog.medianCost(MANY_CLAIMS),
  'all waiting for 3 minutes': (backlog) => backlog.advanceClock(180_000),
}

for (const { name, maxDeployments, floodShare } of SHAPES) {
  const results: { condition: string; runs: number; cost: Cost }[] = []
  for (const runs of SIZES) {
    const backlog = await openBacklog({ runs: runs * (1 - floodShare), deployments: Math.min(runs, maxDeployments) })
    try {
      if (floodShare > 0) await backlog.add(await backlog.deploy('flood', 1, 5_000), runs * floodShare)
      for (const [condition, apply] of Object.entries(CONDITIONS)) {
        await apply(backlog)
        results.push({ condition, runs, cost: await backlog.medianCost(SAMPLES) })
      }
    } finally {
      await backlog.close()
    }
  }
  for (const condition of Object.keys(CONDITIONS)) {
    console.log(`${name}, ${condition}`)
    let smallest: Cost | undefined
    for (const { runs, cost } of results.filter((result) => result.condition === condition)) {
      smallest ??= cost
      const buffers = `${whole(cost.buffers)} buffers, ${(cost.buffers / smallest.buffers).toFixed(2)} ×`
      print(`  ${whole(runs)} waiting`, `${cost.ms.toFixed(2)} ms`, `${(cost.ms / smallest.ms).toFixed(2)} ×; ${buffers}`)
    }
  }
}

const idle = await openBacklog({ runs: 0, deployments: 1 })
try {
  const printMedian = async (name: string) => {
    const costs: Cost[] = []
    while (costs.length < SAMPLES) costs.push(await idle.claim())
    const median = costs.sort((a, b) => a.ms - b.ms)[SAMPLES >> 1]
    print(name, `${median?.ms.toFixed(2)} ms`, `${median?.buffers} buffers`)
  }
  await printMedian('a poll that finds no run')
  await idle.add(await idle.deploy('single', 1, 100), 1)
  await printMedian('a poll that finds one run')
} finally {
  await idle.close()
}

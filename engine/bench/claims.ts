import { existsSync } from 'node:fs'
import path from 'node:path'
import { type Cost, openBacklog } from '../runtime/coordinator/backlog.fixture'
import { print, quantile, whole } from './print'

// What Postgres spends on claiming 16 runs, by the size and shape of the backlog. Each factor (×) is to the smallest backlog, and each
// ratio to the version in PHAT_BENCH_BESIDE.
const SIZES = [500, 50_000]
const SHAPES = [
  { name: 'one deployment', maxDeployments: 1, floodShare: 0 },
  { name: 'up to 10,000 deployments', maxDeployments: 10_000, floodShare: 0 },
  { name: 'half in one, half in 50 others', maxDeployments: 50, floodShare: 0.5 },
]
const SAMPLES = 21
const MANY_CLAIMS = 300

const otherMigrations = process.env.PHAT_BENCH_BESIDE && path.join(process.env.PHAT_BENCH_BESIDE, 'prisma/migrations')
const beside = otherMigrations && existsSync(path.join(otherMigrations, '20261227010000_indexed_claims')) ? otherMigrations : undefined
if (otherMigrations && !beside) console.log('The other version claims runs from other tables, so it is not measured.')

type Backlog = Awaited<ReturnType<typeof openBacklog>>

/** Each condition is applied on top of those before it. Plans are generic in all of them. */
const CONDITIONS: Record<string, (backlog: Backlog) => unknown> = {
  'statistics of empty tables': () => {},
  'fresh statistics': (backlog) => backlog.analyse(),
  [`after ${MANY_CLAIMS} claims, no vacuum`]: (backlog) => backlog.medianCost(MANY_CLAIMS),
  'all waiting for 3 minutes': (backlog) => backlog.advanceClock(180_000),
}

/** Opens a backlog for each version, this one first, and closes them after `work`. */
async function withBacklogs(size: Parameters<typeof openBacklog>[0], work: (backlogs: Backlog[]) => Promise<void>) {
  const backlogs: Backlog[] = []
  try {
    backlogs.push(await openBacklog(size))
    if (beside) backlogs.push(await openBacklog(size, beside))
    await work(backlogs)
  } finally {
    for (const backlog of backlogs) await backlog.close()
  }
}

const versionRatios: number[] = []

/** Returns this version’s median cost, and a remark on the other’s. The versions take turns, because a machine’s speed varies. */
async function measure(backlogs: readonly Backlog[], sample: (backlog: Backlog) => Promise<Cost>) {
  const samples: Cost[][] = backlogs.map(() => [])
  for (let n = 0; n < SAMPLES; n++) for (const [at, backlog] of backlogs.entries()) samples[at]?.push(await sample(backlog))
  const median = (at: number, key: keyof Cost) => quantile(samples[at]?.map((cost) => cost[key]) ?? [], 0.5)
  const cost = { ms: median(0, 'ms'), buffers: median(0, 'buffers') }
  if (!beside) return { cost, comparison: '' }
  const ratio = cost.ms / median(1, 'ms')
  versionRatios.push(ratio)
  return { cost, comparison: `; the other version: ${median(1, 'ms').toFixed(2)} ms, ratio ${ratio.toFixed(2)}` }
}

for (const { name, maxDeployments, floodShare } of SHAPES) {
  const results: { condition: string; runs: number; cost: Cost; comparison: string }[] = []
  for (const runs of SIZES)
    await withBacklogs({ runs: runs * (1 - floodShare), deployments: Math.min(runs, maxDeployments) }, async (backlogs) => {
      if (floodShare > 0) for (const backlog of backlogs) await backlog.add(await backlog.deploy('flood', 1, 5_000), runs * floodShare)
      for (const [condition, apply] of Object.entries(CONDITIONS)) {
        for (const backlog of backlogs) await apply(backlog)
        results.push({ condition, runs, ...(await measure(backlogs, (backlog) => backlog.medianCost(1))) })
      }
    })
  for (const condition of Object.keys(CONDITIONS)) {
    console.log(`${name}, ${condition}`)
    let smallest: Cost | undefined
    for (const { runs, cost, comparison } of results.filter((result) => result.condition === condition)) {
      smallest ??= cost
      const buffers = `${whole(cost.buffers)} buffers, ${(cost.buffers / smallest.buffers).toFixed(2)} ×`
      print(`  ${whole(runs)} waiting`, `${cost.ms.toFixed(2)} ms`, `${(cost.ms / smallest.ms).toFixed(2)} ×; ${buffers}${comparison}`)
    }
  }
}

await withBacklogs({ runs: 0, deployments: 1 }, async (backlogs) => {
  const printMedian = async (name: string) => {
    const { cost, comparison } = await measure(backlogs, (backlog) => backlog.claim())
    print(name, `${cost.ms.toFixed(2)} ms`, `${cost.buffers} buffers${comparison}`)
  }
  await printMedian('a poll that finds no run')
  for (const backlog of backlogs) await backlog.add(await backlog.deploy('single', 1, 100), 1)
  await printMedian('a poll that finds one run')
})

if (beside) {
  const ratioAt = (q: number) => quantile(versionRatios, q).toFixed(2)
  print('median ratio to the other version', ratioAt(0.5), `from ${ratioAt(0)} to ${ratioAt(1)}`)
}

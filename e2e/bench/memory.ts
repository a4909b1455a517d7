// The memory of an idle installation with default settings. Versions run one after the other, because PSS splits shared pages between them.
import { setTimeout as sleep } from 'node:timers/promises'
import { memoryOf, type Usage } from './process-usage'
import { printRatio, VERSIONS } from './versions'
import { sendMany, startWebhookWorkload } from './webhook-workload'

const IDLE_MS = 60_000
const RUNS = 200

const fresh: Usage[] = []
const used: Usage[] = []
for (const phat of VERSIONS) {
  const workload = await startWebhookWorkload(phat)
  try {
    const { url, pid } = workload.instance
    await (await fetch(url)).text()
    await sleep(IDLE_MS)
    fresh.push(memoryOf(pid))
    await sendMany(workload, await workload.deploy(4), RUNS)
    await sleep(IDLE_MS)
    used.push(memoryOf(pid))
  } finally {
    await workload.stop()
  }
}

for (const [name, usages] of Object.entries({ 'a minute after the first page': fresh, [`a minute after ${RUNS} runs`]: used })) {
  const of = (part: keyof Usage) => usages.map((usage) => usage[part])
  printRatio(`PSS ${name}`, of('total'), 'MB')
  for (const part of ['engine', 'web', 'postgres', 'chain', 'other'] as const) printRatio(`… of ${part}`, of(part), 'MB')
}

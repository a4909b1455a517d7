import type { Hex } from 'viem'
import { vi } from 'vitest'
import type { Installation } from './installation.fixture'

/** Like `untilEnded`, for an installation with `finalityLag`: mines the blocks that make the run final, and fast-forwards its wait for them. */
export function untilFinal({ engine, node, clock }: Pick<Installation, 'engine' | 'node' | 'clock'>, run: Hex) {
  const finalized = new Set<bigint | null>([null])
  async function poll() {
    const detail = await engine.getRun(run)
    if (detail.run.endedMs !== null) return detail
    if (detail.run.status !== 'settling') return undefined
    const blocks = detail.settlements.map(({ blockNumber }) => blockNumber)
    if (blocks.some((block) => !finalized.has(block))) await node?.finalize()
    for (const block of blocks) finalized.add(block)
    await clock.advance(500)
    return undefined
  }
  return vi.waitUntil(poll, { timeout: 200_000, interval: 20 })
}

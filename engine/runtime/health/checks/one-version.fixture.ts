import { bricks } from '../../../../bricks'
import { systemClock } from '../../../adapters/clock/system-clock'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import type { Problem } from '../../../protocol/health/findings/finding'
import { catalogueOf } from '../../../workflow/compile/catalogue'
import { bundleOf, feedGraph } from '../../testing/installation.fixture'
import type { Reading } from './check'

export const ID = `0x${'d1'.repeat(32)}` as const
const bundle = bundleOf(feedGraph('https://source.example'))

/** A deployment of one version without a database, and a clock that stands still between scans. */
export function oneVersion(terms: Partial<DeploymentTerms>, startMs: number) {
  const time = { nowMs: startMs }
  const version = { n: 1, bundleId: bundle.id, bundleText: bundle.text, signedAct: { act: { terms } } }
  const store = { version: async () => ({ deployment: { id: ID }, version }), drawingText: async () => undefined }
  const deps = { store, catalogue: catalogueOf(bricks), clock: { ...systemClock, nowMs: () => time.nowMs }, chains: new Map() }
  const chains = Object.entries(terms.chains ?? {})
  const activity = {
    id: ID,
    version: 1,
    needsEnclaves: terms.enclave !== undefined,
    controlledChains: chains.flatMap(([id, { controller }]) => (BigInt(controller) === 0n ? [] : id)),
    terms: { targets: terms.targets, groupChains: chains.flatMap(([id, { group }]) => (group ? id : [])) },
  }
  type Check = { plan(partial: typeof deps, running: (typeof activity)[], scope: 'full'): Promise<Reading[]> }
  let previous: Problem[] = []
  /** Scans once a minute, and returns the last scan’s problems. */
  async function scanFor(minutes: number, ...checks: Check[]): Promise<Problem[]> {
    for (let minute = 0; minute < minutes; minute++) {
      time.nowMs += 60_000
      const readings = await Promise.all(checks.map((check) => check.plan(deps, [activity], 'full')))
      previous = (await Promise.all(readings.flat().map(({ read }) => read(previous)))).flat()
    }
    return previous
  }
  return { time, deps, scanFor }
}

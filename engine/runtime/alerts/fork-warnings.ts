import type { AlertRecord } from '../../adapters/prisma/store'
import type { Chain, Incident } from '../../interfaces'
import { mayReserveForFork } from '../../protocol/settle/glamsterdam/chains'
import { forkWarningOf, unraisedWritesOf } from '../../protocol/settle/glamsterdam/warning'
import type { Bundle } from '../../workflow/bundle/bundle'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { createLruCachePerDeps } from '../async/lru-cache'
import { waitAtMost } from '../async/wait-at-most'
import type { HealthDeps } from '../health/assess-deployments'
import { readForkRules } from '../relayer/fork-rules'

/** A node that hangs must not delay the other alerts. */
const NODE_WAIT_MS = 2_000

const bundles = createLruCachePerDeps<Promise<Bundle>>(1_000)

/** Finds the running deployments that may run out of gas under Glamsterdam. Nothing has failed yet, so their health is not affected. */
export async function findForkWarnings(deps: HealthDeps, alerts: readonly AlertRecord[]): Promise<Incident[]> {
  const chains = [...deps.chains.values()].filter(({ settings }) => mayReserveForFork(settings))
  return (await Promise.all(chains.map((chain) => scanChain(deps, chain, alerts)))).flat()
}

async function scanChain({ store, clock, catalogue }: HealthDeps, chain: Chain, alerts: readonly AlertRecord[]): Promise<Incident[]> {
  const { settings } = chain
  const common = {
    subject: `(fork) ${settings.id}`,
    overText: `The warning about gas for Glamsterdam on ${settings.name} no longer applies.`,
    mend: null,
    sinceMs: clock.nowMs(),
  }
  const writers = (await store.fixedGasWriters(settings.id)).filter(({ terms }) => unraisedWritesOf(terms, settings).length > 0)
  if (writers.length === 0) return []
  const rules = await waitAtMost(clock, NODE_WAIT_MS, readForkRules(chain)).catch(() => undefined)
  // An outage is reported elsewhere, and does not end a warning.
  if (rules === undefined)
    return alerts
      .filter(({ subject, state }) => subject === common.subject && (state === 'new' || state === 'told'))
      .map(({ deploymentId, code, text, remedy }) => ({ ...common, deploymentId, code, text, remedy }))
  if (rules === null || rules.glamsterdamMs === null) return []
  const forking = { ...settings, ...rules, glamsterdamMs: rules.glamsterdamMs }
  const found: Incident[] = []
  for (const { id, version, terms } of writers) {
    const { content } = await bundles(store).once(terms.bundleId, async () => readBundle(await store.bundleText(terms.bundleId)))
    const warning = forkWarningOf({ content, terms, deliveries: await store.pastDeliveries(settings.id, id, version) }, forking, catalogue)
    if (warning) found.push({ ...common, deploymentId: id, code: warning.code, text: warning.message, remedy: warning.remedy })
  }
  return found
}

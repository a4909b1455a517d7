import { replayExchanges } from '../../protocol/observe/exchanges'
import type { Exchange } from '../../protocol/observe/observation'
import type { Bundle } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { ancestorsOf } from '../dry-run/dry-stage'
import { findDecidingProviders } from './moves/deciding-sources'
import { originOf, uncheckedProvidersOf } from './one-source'
import { findTargets, MAX_CASES } from './plan-cases'
import { type BundleContext, createBundleRunner } from './runner'
import { groupSources, isAnswered, recordReplies, replay, type Scenario } from './sources'

/** The providers and chains that can move a written value alone, and those of which that is not known. */
export interface SourceTrial {
  deciding: string[]
  untried: string[]
}

/** Returns what is known of a bundle’s sources without a run. */
export function beforeTrial(bundle: Bundle, catalogue: Catalogue): SourceTrial {
  const deciding = uncheckedProvidersOf(bundle.content, catalogue)
  const used = sliceByWrite(bundle, catalogue).flatMap(({ content }) => content.plan.steps.flatMap((step) => originOf(step, catalogue).all))
  return trialOf(deciding, used)
}

/** Replays one worker’s exchanges of a run with each provider’s numbers changed in turn. It sends no request. */
export async function trySources(context: BundleContext, exchanges: readonly Exchange[]): Promise<SourceTrial> {
  const { catalogue, nowMs } = context
  const [deciding, untried]: [string[], string[]] = [[], []]
  for (const bundle of sliceByWrite(context.bundle, catalogue)) {
    const known = beforeTrial(bundle, catalogue)
    deciding.push(...known.deciding)
    if (known.untried.length === 0) continue
    const runner = createBundleRunner({ ...context, bundle })
    const { run: clean, replies } = await recordReplies(runner, replayExchanges(exchanges).request)
    const hasValues = clean.failure === undefined && Object.values(clean.agreed).every((ports) => Object.keys(ports).length > 0)
    const sources = hasValues ? groupSources(replies, runner, catalogue).filter(({ requests }) => requests.some(isAnswered)) : []
    const run = (scenario: Scenario) => runner.run(replay(replies, scenario))
    // Large responses do not lower the limit as they do in a stress test, or their trial could never be complete.
    const { targets, limited } = await findTargets(sources, run, { limit: MAX_CASES, nowMs, readersOf: () => [] })
    deciding.push(...(await findDecidingProviders(runner, replies, targets, known.deciding)))
    untried.push(
      ...known.untried.filter(
        (provider) =>
          limited || !targets.some(({ source, levels, isExcluded }) => source.provider === provider && levels.length > 0 && !isExcluded),
      ),
    )
  }
  return trialOf(deciding, untried)
}

const trialOf = (deciding: readonly string[], untried: readonly string[]): SourceTrial => ({
  deciding: [...new Set(deciding)].sort(),
  untried: [...new Set(untried)].filter((provider) => !deciding.includes(provider)).sort(),
})

/** Cuts a bundle into the steps that each write needs, so that the time does not grow with the square of a table’s rows. */
function sliceByWrite(bundle: Bundle, catalogue: Catalogue): Bundle[] {
  const { plan, settlements } = bundle.content
  const shared = plan.steps.filter(({ part, brick, version }) => part === 'trigger' || findBrick(catalogue, brick, version)?.flow?.stopsRun)
  return settlements.map((settlement) => {
    const needed = new Set([settlement.node, ...shared.map(({ id }) => id)].flatMap((id) => [...ancestorsOf(plan.steps, id)]))
    const steps = plan.steps.filter(({ id }) => needed.has(id))
    return { ...bundle, content: { ...bundle.content, plan: { ...plan, steps }, settlements: [settlement] } }
  })
}

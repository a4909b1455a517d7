import type { DeploymentActivity } from '../../../adapters/prisma/store'
import type { Problem } from '../../../protocol/health/findings/finding'
import type { Bundle } from '../../../workflow/bundle/bundle'
import { graphOfBundle } from '../../../workflow/bundle/graph-of-bundle'
import { isHeld, loadBundle } from '../../../workflow/bundle/migrate-bundle'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import { compile } from '../../../workflow/compile/compile'
import { createLruCachePerDeps } from '../../async/lru-cache'
import { withIgnoredValues } from '../../runs/held-version'
import type { Check, HealthDeps } from './check'

const cacheOf = createLruCachePerDeps<Promise<Problem[]>>(50_000)
const bundlesOf = createLruCachePerDeps<Promise<{ bundle: Bundle; outdated: Problem[] }>>(1_000)

/** Finds the deployments that this release holds, runs with a corrected brick, or would not deploy again as they are. */
export const changedBricksCheck: Check = {
  name: 'bricks',
  title: 'The bricks',
  plan: async (deps, running) =>
    running.map((deployment) => ({
      ids: [deployment.id],
      read: () => cacheOf(deps.store).once(`${deployment.id} ${deployment.version}`, () => readProblems(deps, deployment)),
    })),
}

/** A deployment has at most one of these problems, so that its owner gets one alert. */
async function readProblems(deps: HealthDeps, deployment: DeploymentActivity): Promise<Problem[]> {
  const { store, catalogue } = deps
  const { bundleId } = deployment
  const shared = await bundlesOf(store).once(bundleId, async () => {
    const bundle = loadBundle(await store.bundleText(bundleId), catalogue, bundleId)
    return { bundle, outdated: findCompileErrors(bundle, catalogue) }
  })
  const bundle = await withIgnoredValues(deps, deployment, shared.bundle)
  const { holds = [], changes = [] } = bundle.migration ?? {}
  if (isHeld(bundle))
    return [
      {
        cause: 'bricks_held',
        subject: '(bricks) held',
        message: 'The deployment is held, because a brick has changed.',
        detail: holds.join(' '),
      },
    ]
  if (changes.length === 0) return shared.outdated
  // The rows of a table repeat their bricks’ changes.
  const sentences = [...new Set(changes.map(({ title, change }) => `${title}: ${change}`)), ...shared.outdated.map(({ detail }) => detail)]
  // A later release’s correction has another subject, so that the open alert does not hold its alert back.
  const versions = new Set(bundle.content.plan.steps.flatMap(({ brick, version, change }) => (change ? `${brick}@${version}` : [])))
  const subject = `(bricks) changed ${[...versions].sort().join(' ')}`
  return [{ cause: 'bricks_changed', subject, message: 'An upgrade has corrected a brick.', detail: sentences.join(' ') }]
}

function findCompileErrors({ content }: Bundle, catalogue: Catalogue): Problem[] {
  const { diagnostics } = compile(graphOfBundle(content, ''), catalogue)
  // A missing brick has a finding or a failed run of its own.
  if (diagnostics.some(({ code }) => code === 'unknown_brick')) return []
  const errors = diagnostics.filter(({ severity }) => severity === 'error')
  if (errors.length === 0) return []
  const subject = `(bricks) outdated ${[...new Set(errors.map(({ code }) => code))].sort().join(' ')}`
  const detail = errors.map(({ node, message }) => (node === undefined ? message : `“${node}”: ${message}`)).join(' ')
  return [{ cause: 'workflow_outdated', subject, message: 'The workflow fails a check that is new in this release.', detail }]
}

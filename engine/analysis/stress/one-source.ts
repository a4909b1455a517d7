import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Compiled } from '../../workflow/compile/plan'
import type { Catalogue } from '../../workflow/compile/resolve'
import { sourcesOf } from '../dry-run/sources-of'

/**
 * Whether a value that the workflow writes to a chain depends on exactly one host, demo market or chain. Nothing can then tell a plausible
 * wrong number from the right one. The check is static and runs no brick.
 *
 * @example
 * const { compiled } = compile(graph, catalogue)
 * compiled && dependsOnOneSource(compiled, catalogue) // => true for HTTP fetch → JSON select → Median → Feed write
 */
export function dependsOnOneSource({ plan }: Pick<BundleContent | Compiled, 'plan'>, catalogue: Catalogue): boolean {
  const sources = sourcesOf({ plan }, catalogue)
  const upstream = new Map<string, Set<string>>()
  for (const { id, inputs } of plan.steps) {
    const own = sources.filter(({ nodes }) => nodes.includes(id)).map(({ name }) => name)
    upstream.set(id, new Set([...own, ...Object.values(inputs).flatMap(({ node }) => [...(upstream.get(node) ?? [])])]))
  }
  // A brick that stops the run guards every write, although no wire leads from it to the write.
  const stops = plan.steps.filter(({ brick, version }) => catalogue.get(`${brick}@${version}`)?.flow?.stopsRun)
  const checks = stops.map(({ id }) => upstream.get(id) ?? new Set<string>())
  return plan.steps.some(({ id, kind }) => {
    const [only, ...others] = upstream.get(id) ?? []
    return kind === 'settle' && only !== undefined && others.length === 0 && !checks.some((names) => names.size > 1 && names.has(only))
  })
}

'use client'
import { expandGraph, findBrick, type GraphNode, groupBy, instancesAround, outermostId, TARGET_CHAIN } from '@/engine/core'
import { lazyComponent } from '../../../_ui/lazy-component'
import { useChainName } from '../../show/use-chains'
import { useEditor } from '../../state/context'
import { instanceTexts } from './texts'

const FeedTargets = lazyComponent(() => import('../feed-targets').then((module) => module.FeedTargets), { rare: true })

/** Lists the settle bricks inside an instance, with the chains that they write to. */
export function InnerTargets({ node }: { node: GraphNode }) {
  const expansion = expandGraph(useEditor((state) => state.history.present))
  const catalogue = useEditor((state) => state.catalogue)
  const chainName = useChainName()
  const settling = expansion.graph.nodes.flatMap((inner) => {
    const brick = outermostId(expansion, inner.id) === node.id ? findBrick(catalogue, inner.brick, inner.version) : undefined
    return brick?.settle ? [{ inner, title: brick.title, settle: brick.settle }] : []
  })
  // A parameter’s value would replace a chain that is chosen here.
  const hasParameter = (id: string) =>
    instancesAround(expansion, id).some(({ parameters }) =>
      parameters.some(({ settings }) => settings.some((binding) => binding.node === id && binding.path[0] === TARGET_CHAIN)),
    )
  if (settling.length === 0) return null
  // The rows of a table share a line, unless each has a choice of its own.
  const isInTable = expansion.instances.get(node.id)?.rows !== undefined
  const lines = groupBy(settling, ({ inner, title }) =>
    isInTable && hasParameter(inner.id) ? JSON.stringify([title, expansion.graph.meta.targets[inner.id]]) : inner.id,
  )
  return (
    <section className="mt-3 text-xs">
      <h3 className="mb-1 font-medium text-ink-2">{instanceTexts.targets}</h3>
      <ul className="flex flex-col gap-1">
        {[...lines.values()].map(([first, ...others]) => {
          if (!first) return null
          const { inner, title, settle } = first
          const chains = expansion.graph.meta.targets[inner.id]?.map(({ chain }) => chainName(chain)) ?? []
          const fallback = settle.answers || settle.extrinsic ? instanceTexts.target.fixed : instanceTexts.target.standard
          return (
            <li key={inner.id} className="flex flex-col gap-1">
              <p className="flex justify-between gap-2">
                <span className="shrink-0">{instanceTexts.times(title, others.length + 1)}</span>
                <span className="truncate text-ink-3">{chains.join(', ') || fallback}</span>
              </p>
              {settle.feed && !hasParameter(inner.id) && <FeedTargets node={inner} />}
            </li>
          )
        })}
      </ul>
    </section>
  )
}

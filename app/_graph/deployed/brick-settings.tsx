'use client'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { withChainNames } from '@/app/_format/chain-names'
import type { GraphDescription } from '@/app/_schemas'
import { expandGraph, type Graph, isCustom } from '@/engine/core'
import { bricksInside } from '../instances'
import { deployedGraphTexts as texts } from './texts'

/** The settings and wires of one brick of a read-only graph. A custom brick also lists the bricks inside it, as they run. */
export function BrickSettings({ graph, description, id }: { graph: Graph; description: GraphDescription; id: string | undefined }) {
  const node = graph.nodes.find((one) => one.id === id)
  if (!node) return null
  const title = texts.settings(description.titles[node.id] ?? node.id)
  const inside = bricksInside(graph, node.id).filter((one) => !isCustom(one))
  return (
    <section aria-label={title} className="border-line border-t px-4 py-3 text-xs">
      <h3 className="mb-1 font-medium">{title}</h3>
      <SettingsList graph={graph} id={node.id} settings={description.settings[node.id]} />
      {inside.length > 0 && (
        <details className="mt-2">
          <summary className="cursor-pointer font-medium">{texts.inside(inside.length)}</summary>
          {inside.map((one) => (
            <div key={one.id} className="mt-2">
              <h4 className="figures break-words text-ink-2">{`${one.id} (${one.disabled ? `${one.brick}, ${texts.disabled}` : one.brick})`}</h4>
              <SettingsList graph={expandGraph(graph).graph} id={one.id} settings={description.settings[one.id]} />
            </div>
          ))}
        </details>
      )}
    </section>
  )
}

function SettingsList({
  graph,
  id,
  settings = [],
}: {
  graph: Graph
  id: string
  settings: GraphDescription['settings'][string] | undefined
}) {
  const query = useQuery(routes.listChains, {})
  const chains = query.state === 'ready' ? query.data.chains : []
  const rows = settings.map(({ title, text }) => [title, withChainNames(text, chains) || texts.empty])
  const inputs = graph.wires.filter(({ to }) => to.node === id).map(({ from, to }) => [to.port, texts.wired(from.node, from.port)])
  return (
    <>
      {settings.length === 0 && <p className="text-ink-3">{texts.defaults}</p>}
      <dl>
        {[...rows, ...inputs].map(([name, value]) => (
          <div key={`${name} ${value}`} className="flex gap-3 py-0.5">
            <dt className="w-28 shrink-0 sm:w-44 break-words text-ink-3">{name}</dt>
            <dd className="figures min-w-0 whitespace-pre-wrap break-words">{value}</dd>
          </div>
        ))}
      </dl>
    </>
  )
}

import type { TemplateSummary } from '@/app/_schemas'
import { traitsOf } from '@/bricks/kit/chains/chain-id'
import { compile, dependsOnOneSource, expandGraph, type Graph, makeBundle, withReusables } from '@/engine/core'
import { templateKeywords, templateListings } from '@/engine/server'
import { catalogue } from '../catalogue'
import { templateCard } from './template-cards'
import { templateCost } from './template-cost'
import { templateNeeds } from './template-needs'

/** A template as the API returns it. */
export interface Template extends TemplateSummary {
  graph: Graph
  packedGraph?: Graph
}

/** Compiles and prices a template. @throws {Error} if its custom bricks cannot be expanded. */
export function describeTemplate(slug: string, source: Graph): Template {
  const { graph } = expandGraph(source)
  const { compiled, diagnostics } = compile(source, catalogue, { deploying: true })
  if (graph.meta.definitions || graph.meta.parameters) throw new Error(diagnostics[0]?.message)
  const brickIds = graph.nodes.map(({ brick }) => brick)
  const { summary, tags, targets } = graph.meta
  const { topics = [] } = templateListings.find((one) => one.slug === slug) ?? {}
  const content = compiled && makeBundle(compiled).content
  // Costs are estimated as gas on a rollup, which says nothing about the fees of a Substrate chain.
  const isGas = Object.values(targets).every((list) => list.every(({ chain }) => traitsOf(chain).hasGas))
  return {
    slug,
    name: graph.name,
    summary,
    tags,
    bricks: brickIds.length,
    brickIds: [...new Set(brickIds)],
    topics,
    graph: withReusables(source, { parameters: [] }),
    parameters: source.meta.parameters ?? [],
    ...(source.meta.definitions ? { packedGraph: source } : {}),
    ...templateCard(slug, graph),
    isPublished: false,
    oneSource: compiled ? dependsOnOneSource(compiled, catalogue) : false,
    keywords: templateKeywords(slug, brickIds),
    ...(content ? templateNeeds(content, targets) : { data: null, needs: ['its problems fixed'] }),
    cost: content && isGas && !content.settlements.some(({ call }) => call) ? templateCost(content) : null,
  }
}

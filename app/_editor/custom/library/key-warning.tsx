'use client'
import { useMemo } from 'react'
import { type Catalogue, compile, expandGraph, type Graph, outermostId } from '@/engine/core'
import { Caution } from './caution'
import { libraryTexts } from './texts'

/** Warns before bricks are given away with a key in their settings. `ids` limits it to some bricks on the canvas. */
export function KeyWarning({ graph, catalogue, ids }: { graph: Graph; catalogue: Catalogue; ids?: ReadonlySet<string> }) {
  const places = useMemo(() => {
    const expansion = expandGraph(graph)
    // The compiler skips disabled bricks, but their settings are shared too.
    const nodes = expansion.graph.nodes
      .filter(({ id }) => ids?.has(outermostId(expansion, id)) ?? true)
      .map(({ disabled: _, ...node }) => node)
    const { diagnostics } = compile({ ...expansion.graph, nodes }, catalogue)
    return [...new Set(diagnostics.filter(({ code }) => code === 'plain_key').map(({ node, path }) => `“${path}” of ${node}`))]
  }, [graph, catalogue, ids])
  return places.length > 0 ? <Caution>{libraryTexts.plainKey(places.join(', '))}</Caution> : null
}

// Graphs with earlier brick versions, and the bundles that release 0.6.0 compiled from them.
import { bricks } from '../../../bricks'
import { catalogueOf } from '../compile/catalogue'
import { compile } from '../compile/compile'
import { upgradeGraph } from '../compile/upgrade-graph'
import { graphSchema } from '../graph/graph'
import recorded from './earlier-bundles.json'
import { makeBundle, readBundle } from './make-bundle'

type Name = keyof typeof recorded

export const earlierGraph = (name: Name) => graphSchema.parse(recorded[name].graph)
export const earlierBundle = (name: Name) => readBundle(recorded[name].bundle)

/** Compiles the graph as its owner does, after confirming its changed bricks. */
export function todaysBundle(name: Name) {
  const [graph, catalogue] = [earlierGraph(name), catalogueOf(bricks)]
  const { compiled, diagnostics } = compile(upgradeGraph(graph, catalogue), catalogue)
  if (!compiled) throw new Error(diagnostics[0]?.message)
  return makeBundle(compiled)
}

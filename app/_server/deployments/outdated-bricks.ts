import type { DeploymentSummary, OutdatedBrick } from '@/app/_schemas'
import { listOverrulingRanges, runningFeedWarnings } from '@/engine/analysis/consequences'
import { compile, expandGraph, findBrick, type Graph, graphSchema, makeBundle, upgradeFixOf } from '@/engine/core'
import { catalogue } from '../catalogue'
import type { Database } from '../database'
import { findVersionGraph } from './version-graphs'

type Deployed = Pick<DeploymentSummary, 'version' | 'status'> & { id: string; bundleId: string }
type Findings = Pick<DeploymentSummary, 'outdatedBricks' | 'overrulingRanges' | 'feedWarnings'>

const NONE: Findings = { outdatedBricks: [] }
const MAX_CACHED = 50_000
/** A deployed version never changes, so its graph is compiled once per process. */
const cache = new Map<string, Findings>()
const keyOf = ({ id, version, bundleId }: Deployed) => `${id} ${version} ${bundleId}`

/** Adds to each deployment the warnings about its old brick versions, its ranges and its feeds. A closed deployment has none. */
export async function withOutdatedBricks<Row extends Deployed>(db: Database, rows: readonly Row[]): Promise<(Row & Findings)[]> {
  if (cache.size > MAX_CACHED) cache.clear()
  const found = new Map(rows.map((row) => [row.id, row.status === 'closed' ? NONE : cache.get(keyOf(row))]))
  const missing = rows.filter(({ id }) => found.get(id) === undefined)
  const stored = await storedGraphs(db, missing)
  for (const row of missing) {
    const text = stored.get(`${row.id} ${row.version}`)
    const graph = text === undefined ? (await findVersionGraph(db, row.id, row.version)).graph : graphSchema.parse(JSON.parse(text))
    const outdated = findOutdatedBricks(graph)
    cache.set(keyOf(row), outdated)
    found.set(row.id, outdated)
  }
  return rows.map((row) => ({ ...row, ...(found.get(row.id) ?? NONE) }))
}

/** Loads the graphs of the deployments’ newest versions in one query. Versions deployed by the first release have no stored graph. */
async function storedGraphs(db: Database, rows: readonly Deployed[]): Promise<Map<string, string>> {
  if (rows.length === 0) return new Map()
  const graphRows = await db.$queryRaw<{ id: string; n: number; text: string }[]>`select d.id, g.n, g.text
    from deployment d join drawing g on g.deployment_id = d.id and g.n = d.version where d.id = any(${rows.map(({ id }) => id)})`
  return new Map(graphRows.map(({ id, n, text }) => [`${id} ${n}`, text]))
}

/** Compiles the expanded graph, because the compiler offers no upgrade for a brick inside a custom brick. */
function findOutdatedBricks(packed: Graph): Findings {
  const { graph, parents } = expandGraph(packed)
  const { diagnostics, compiled } = compile(graph, catalogue)
  const outdatedBricks = diagnostics.flatMap((diagnostic): OutdatedBrick[] => {
    const upgrade = upgradeFixOf(diagnostic)
    const node = graph.nodes.find(({ id }) => id === upgrade?.node)
    if (!upgrade || !node) return []
    const { id, brick, version } = node
    const title = findBrick(catalogue, brick, version)?.title ?? brick
    const outdated = { node: id, brick, title, version, newestVersion: upgrade.version, message: diagnostic.message }
    const customBrick = parents.get(id)?.definition.name
    if (customBrick === undefined) return [outdated]
    const message = `${diagnostic.message} It is inside the custom brick “${customBrick}”: choose “Review update” in the editor if it is offered, or else upgrade it there.`
    return [{ ...outdated, customBrick, message }]
  })
  const content = compiled && makeBundle(compiled).content
  const feedWarnings = content ? runningFeedWarnings(content) : []
  const overrulingRanges = (content ? listOverrulingRanges(content) : []).map((range) => {
    const customBrick = parents.get(range.node)?.definition.name
    return customBrick === undefined ? range : { ...range, customBrick }
  })
  return { outdatedBricks, ...(overrulingRanges.length > 0 && { overrulingRanges }), ...(feedWarnings.length > 0 && { feedWarnings }) }
}

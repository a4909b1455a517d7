import type { DeploymentSummary, OutdatedBrick } from '@/app/_schemas'
import { listOverrulingRanges, runningFeedWarnings } from '@/engine/analysis/consequences'
import { compile, expandGraph, type Graph, graphSchema, listMigrations, makeBundle, upgradeGraph } from '@/engine/core'
import { catalogue } from '../catalogue'
import type { Database } from '../database'
import { findDeployedGraph } from './version-graphs'

type Deployed = Pick<DeploymentSummary, 'version' | 'status'> & { id: string; bundleId: string }
type Findings = Pick<DeploymentSummary, 'outdatedBricks' | 'overrulingRanges' | 'feedWarnings' | 'upgradedBundleId'>

const NONE: Findings = { outdatedBricks: [] }
const MAX_CACHED = 50_000
/** A deployed version never changes, so its graph is compiled once per process. */
const cache = new Map<string, Findings>()
const keyOf = ({ id, version, bundleId }: Deployed) => `${id} ${version} ${bundleId}`

/** Adds to each deployment the warnings about its changed bricks, its ranges and its feeds. A closed deployment has none. */
export async function withOutdatedBricks<Row extends Deployed>(db: Database, rows: readonly Row[]): Promise<(Row & Findings)[]> {
  if (cache.size > MAX_CACHED) cache.clear()
  const found = new Map(rows.map((row) => [row.id, row.status === 'closed' ? NONE : cache.get(keyOf(row))]))
  const missing = rows.filter(({ id }) => found.get(id) === undefined)
  const stored = await storedGraphs(db, missing)
  for (const row of missing) {
    const text = stored.get(`${row.id} ${row.version}`)
    const graph = text === undefined ? (await findDeployedGraph(db, row.id, row.version)).graph : graphSchema.parse(JSON.parse(text))
    const outdated = findOutdatedBricks(graph, row.bundleId)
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

function findOutdatedBricks(packed: Graph, bundleId: string): Findings {
  const { graph, parents } = expandGraph(packed)
  const { compiled } = compile(upgradeGraph(graph, catalogue), catalogue)
  const { id: upgradedBundleId, content } = compiled ? makeBundle(compiled) : { id: undefined, content: undefined }
  // A graph may name earlier versions although its bundle was signed with today’s.
  const isCurrent = upgradedBundleId === bundleId
  const migrations = isCurrent ? [] : listMigrations(graph, catalogue)
  const outdatedBricks = migrations.flatMap((migration): OutdatedBrick[] => {
    const node = graph.nodes.find(({ id }) => id === migration.node)
    if (migration.verdict === 'same' || !node || node.disabled) return []
    const { id, brick, version } = node
    const customBrick = parents.get(id)?.definition.name
    const outdated = { node: id, brick, title: migration.brick.title, version, newestVersion: migration.version, message: migration.change }
    return [customBrick === undefined ? outdated : { ...outdated, customBrick }]
  })
  const feedWarnings = content ? runningFeedWarnings(content) : []
  const overrulingRanges = (content ? listOverrulingRanges(content) : []).map((range) => {
    const customBrick = parents.get(range.node)?.definition.name
    return customBrick === undefined ? range : { ...range, customBrick }
  })
  return {
    outdatedBricks,
    ...(!isCurrent && upgradedBundleId && { upgradedBundleId }),
    ...(overrulingRanges.length > 0 && { overrulingRanges }),
    ...(feedWarnings.length > 0 && { feedWarnings }),
  }
}

import * as z from 'zod'
import { canonicalJson } from '@/bricks/kit'
import { expandGraph, type Graph, graphSchema, upgradeGraph } from '@/engine/core'
import { Prisma } from '@/prisma/client/client'
import { catalogue } from '../catalogue'
import type { Database, Transaction } from '../database'

/** SQL expression: the part of a graph that affects runs, which is its bricks without positions and names, and its wires, regardless of order. */
const graphSemanticsSql = (graph: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`(select jsonb_agg(node - 'position' - 'name' order by node->>'id') from jsonb_array_elements(${graph}->'nodes') as node),
    (select jsonb_agg(wire order by wire) from jsonb_array_elements(${graph}->'wires') as wire)`

/** Matches the JSON escapes that jsonb rejects, NUL and lone surrogates, unless their backslash is escaped itself. */
const UNSTORABLE_ESCAPE = String.raw`(?<!\\)((?:\\\\)*)(?:\\u(?:0000|d[89a-f][0-9a-f]{2}))+`

/**
 * The graph that version `v` runs: its revision, or its own stored graph if the request named no revision or one that gives another bundle.
 */
const deployedGraph = Prisma.sql`coalesce(
    (select graph from revision where workflow_id = w.id and n = v.revision),
    (select regexp_replace(text, ${UNSTORABLE_ESCAPE}, ${String.raw`\1?`}, 'g')::jsonb from drawing where deployment_id = v.deployment_id and n = v.n))`

/**
 * Whether the newest revision of a workflow `w` would run something else than version `v`. It is null if they differ, or if either
 * has custom bricks, because SQL can neither migrate nor expand them.
 */
const aheadSql = Prisma.sql`case when v.revision = w.revision then 'false' else coalesce((
    select case when now.graph #> '{meta,definitions}' is not null or was.graph #> '{meta,definitions}' is not null
      or (${graphSemanticsSql(Prisma.sql`now.graph`)}) is distinct from (${graphSemanticsSql(Prisma.sql`was.graph`)})
      then 'null'::jsonb else 'false' end
    from revision now, (select ${deployedGraph} as graph offset 0) was
    where now.workflow_id = w.id and now.n = w.revision and was.graph is not null
  ), to_jsonb(v.revision < w.revision), 'false') end`

const newestVersions = Prisma.sql`deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
  join workflow w on w.id = d.workflow_id`

const rowSchema = z.object({ id: z.string(), version: z.int(), revision: z.int(), ahead: z.boolean().nullable() })
type Row = z.output<typeof rowSchema>

/** Returns the deployments, among those given, whose workflow has since been edited in a way that changes what would run. */
export async function findWithUndeployedChanges(db: Database | Transaction, deployments: readonly string[]): Promise<Set<string>> {
  if (deployments.length === 0) return new Set()
  const rows = rowSchema
    .array()
    .parse(
      await db.$queryRaw`select d.id, d.version, w.revision, ${aheadSql} as ahead from ${newestVersions} where d.id = any(${deployments})`,
    )
  const ahead = new Set<string>()
  for (const row of rows) if (row.ahead ?? (await isAheadWhenExpanded(db, row))) ahead.add(row.id)
  return ahead
}

const MAX_CACHED = 50_000
/** Versions and revisions never change, so each pair is compared once per process. */
const cache = new Map<string, boolean>()
const pairSchema = z.tuple([z.object({ now: graphSchema, was: graphSchema })])

/**
 * Compares the graphs with their custom bricks expanded and their bricks upgraded. Packing or unpacking a custom brick changes nothing
 * that runs, but editing its definition does.
 */
async function isAheadWhenExpanded(db: Database | Transaction, { id, version, revision }: Row): Promise<boolean> {
  const key = `${id} ${version} ${revision}`
  const cached = cache.get(key)
  if (cached !== undefined) return cached
  const [{ now, was }] = pairSchema.parse(
    await db.$queryRaw`select r.graph as now, ${deployedGraph} as was
      from deployment d join deployment_version v on v.deployment_id = d.id and v.n = ${version}
        join workflow w on w.id = d.workflow_id join revision r on r.workflow_id = w.id and r.n = ${revision}
      where d.id = ${id}`,
  )
  const isAhead = expandedSemanticsOf(now) !== expandedSemanticsOf(was)
  if (cache.size > MAX_CACHED) cache.clear()
  cache.set(key, isAhead)
  return isAhead
}

function expandedSemanticsOf(packed: Graph): string {
  const { nodes, wires } = upgradeGraph(expandGraph(packed).graph, catalogue)
  return [...nodes.map(({ position: _position, name: _name, ...node }) => node), ...wires]
    .map((part) => canonicalJson(part))
    .sort()
    .join()
}

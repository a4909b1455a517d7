import { describeGraph } from '@/app/_editor/show/describe-graph'
import type { Drawing, GraphDescription, RouteCall, routes } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import {
  compile,
  expandGraph,
  type Graph,
  graphOfBundle,
  graphSchema,
  makeBundle,
  parseGraph,
  readBundle,
  signedActSchema,
  upgradeGraph,
  withoutPins,
} from '@/engine/core'
import { unknownRun } from '@/engine/server'
import { catalogue } from '../catalogue'
import { type Database, database } from '../database'
import { deploymentUnknown, withTerms } from '../queries/deployment-rows'
import { readStoredGraph } from '../stored-graph'

type VersionGraph = Omit<Drawing, keyof GraphDescription>

/** Returns the graph of a deployment’s version. @throws {Fault} `deployment_unknown`, `address_unknown`. */
export async function getVersionDrawing({ params: { id, n } }: RouteCall<typeof routes.getVersionDrawing>): Promise<Drawing> {
  const db = database()
  const deployment = await db.deployment.findUnique({ where: { id }, select: { version: true } })
  if (!deployment) throw deploymentUnknown(id)
  if (n > deployment.version)
    throw new Fault('address_unknown', `The deployment has no version ${n}.`, { remedy: `The latest is version ${deployment.version}.` })
  return present(await findVersionGraph(db, id, n))
}

/** Returns the graph of a run’s version. @throws {Fault} `run_unknown`. */
export async function getRunDrawing({ params: { id } }: RouteCall<typeof routes.getRunDrawing>): Promise<Drawing> {
  const db = database()
  const run = await db.run.findUnique({ where: { id }, select: { deploymentId: true, version: true } })
  if (!run) throw await unknownRun(database(), id)
  return present(await findVersionGraph(db, run.deploymentId, run.version))
}

const present = (found: VersionGraph): Drawing => ({ ...found, ...describeGraph(found.graph, catalogue) })

/** The graph that the bundle of a version came from, migrated like its workflow. */
export async function findVersionGraph(db: Database, deploymentId: string, n: number): Promise<VersionGraph> {
  const found = await findDeployedGraph(db, deploymentId, n)
  return { ...found, graph: readStoredGraph(found.graph) }
}

/** The graph that the bundle of a version came from, with the brick versions that the owner signed. */
export async function findDeployedGraph(db: Database, deploymentId: string, n: number): Promise<VersionGraph> {
  const { drawing, deployment, bundleCid, revision, signedAct } = await db.deploymentVersion.findUniqueOrThrow({
    where: { deploymentId_n: { deploymentId, n } },
    include: { drawing: true, deployment: { select: { name: true, workflowId: true } } },
  })
  const versionFields = { version: n, bundleId: bundleCid }
  if (drawing) return { ...versionFields, source: 'deployed', graph: graphSchema.parse(JSON.parse(drawing.text)) }
  const { text, terms } = withTerms(signedActSchema.parse(signedAct).act, deploymentId)
  const bundle = await db.bundle.findUniqueOrThrow({ where: { cid: bundleCid } })
  const graph = graphOfBundle(readBundle(bundle.text, bundleCid).content, text?.name ?? deployment.name)
  const revised = await findRevisionOfBundle(db, upgradedBundleIdOf(graph), deployment.workflowId, revision)
  if (revised) return { ...versionFields, source: 'revision', graph: withoutPins(revised) }
  return { ...versionFields, source: 'bundle', graph: { ...graph, meta: { ...graph.meta, targets: terms.targets } } }
}

/**
 * Returns a revision’s graph if it exists and compiles to the given bundle. This is checked because the owner’s signature does not cover
 * the revision that a request names.
 */
export async function findRevisionOfBundle(
  db: Database,
  bundleId: string | undefined,
  workflowId: string | null,
  n: number | null,
): Promise<Graph | undefined> {
  if (bundleId === undefined || workflowId === null || n === null) return undefined
  const row = await db.revision.findUnique({ where: { workflowId_n: { workflowId, n } } })
  const parsed = row && parseGraph(row.graph)
  if (!parsed?.ok) return undefined
  return upgradedBundleIdOf(parsed.graph) === bundleId ? parsed.graph : undefined
}

/** Returns the id of the bundle that a graph gives once all changes of its bricks are confirmed. */
function upgradedBundleIdOf(graph: Graph): string | undefined {
  const { compiled } = compile(upgradeGraph(expandGraph(graph).graph, catalogue), catalogue)
  return compiled && makeBundle(compiled).id
}

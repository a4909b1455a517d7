import { applyUpgrades, type Graph, upgradeFixOf } from '@/engine/core'
import { callApi, routes } from '../_client/api'

/** Applies every brick upgrade that the compiler offers for a graph. The server compiles, so that this page loads no bricks. */
export async function upgradeBricks(graph: Graph): Promise<Graph> {
  const { diagnostics } = await callApi(routes.compile, { body: { graph } })
  return applyUpgrades(
    graph,
    diagnostics.flatMap((diagnostic) => upgradeFixOf(diagnostic) ?? []),
  )
}

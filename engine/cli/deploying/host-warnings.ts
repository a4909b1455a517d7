import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { ApiError, type Client } from '../../sdk/client'
import { compile } from '../../workflow/compile/compile'
import type { Diagnostic } from '../../workflow/graph/diagnostic'
import { GRAPH_FORMAT, type Graph } from '../../workflow/graph/graph'

const isHostWarning = ({ code }: { code: string }): boolean => code === 'inner_host'

/**
 * Replaces the `inner_host` warnings of this machine with those of the place where a workflow will run, because each place has its own
 * `PHAT_ALLOW_HOSTS`. That place is the nodes of `operators`, or else the installation. If it cannot be asked, every private host is warned of.
 */
export async function withRemoteHostWarnings<Other extends { code: string }>(
  diagnostics: readonly Other[],
  client: Pick<Client, 'compile' | 'listNodeOperators'>,
  graph: Graph,
  operators?: readonly { address: string }[],
): Promise<(Other | Diagnostic)[]> {
  const catalogue = await loadWholeCatalogue()
  const warningsWith = (allowedHosts: readonly string[]) => compile(graph, catalogue, { allowedHosts }).diagnostics.filter(isHostWarning)
  let warnings = warningsWith([])
  try {
    if (warnings.length > 0 && operators) warnings = warningsWith(await hostsAllowedByAll(client, operators))
    else if (warnings.length > 0) {
      const allowed = await hostsAllowedByInstallation(client, [...new Set(warnings.flatMap(({ host }) => host ?? []))])
      warnings = warnings.filter(({ host = '' }) => !allowed.includes(host))
    }
  } catch (error) {
    if (!(error instanceof ApiError)) throw error
  }
  return [...diagnostics.filter((one) => !isHostWarning(one)), ...warnings]
}

/**
 * The installation does not publish its list, so it is asked to compile one HTTP fetch for each host. The user’s workflow is not sent,
 * because it may be unsaved, and its pins and samples may have been fetched with a secret.
 */
async function hostsAllowedByInstallation(client: Pick<Client, 'compile'>, hosts: readonly string[]): Promise<string[]> {
  const nodes = hosts.map((host, at) => ({
    id: `host-${at}`,
    brick: 'http-fetch',
    version: 1,
    // A URL drops the default port of its scheme.
    config: { url: `${host.endsWith(':80') ? 'https' : 'http'}://${host}` },
    position: { x: 0, y: 0 },
  }))
  const trigger = { id: 'start', brick: 'manual', version: 1, config: {}, position: { x: 0, y: 0 } }
  const wires = nodes.map(({ id }) => ({ from: { node: trigger.id, port: 'run' }, to: { node: id, port: 'run' } }))
  const graph: Graph = {
    format: GRAPH_FORMAT,
    name: 'Hosts',
    nodes: [trigger, ...nodes],
    wires,
    meta: { summary: '', tags: [], targets: {} },
  }
  const { diagnostics } = await client.compile({ body: { graph } })
  // The host of a brick with an error is not checked.
  const refusals = diagnostics.filter((one) => isHostWarning(one) || one.severity === 'error')
  return hosts.filter((_, at) => !refusals.some(({ node }) => node === nodes[at]?.id))
}

async function hostsAllowedByAll(client: Pick<Client, 'listNodeOperators'>, operators: readonly { address: string }[]): Promise<string[]> {
  const { operators: known } = await client.listNodeOperators()
  const [first = [], ...others] = operators.map(
    ({ address }) => known.find((one) => one.address.toLowerCase() === address.toLowerCase())?.about?.allowedHosts ?? [],
  )
  return first.filter((host) => others.every((hosts) => hosts.includes(host)))
}

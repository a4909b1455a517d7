import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { ApiError, type Client } from '../../sdk/client'
import { compile } from '../../workflow/compile/compile'
import type { Diagnostic } from '../../workflow/graph/diagnostic'
import type { Graph } from '../../workflow/graph/graph'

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
      // The installation does not publish its list, so it compiles the workflow itself.
      const remote = (await client.compile({ body: { graph } })).diagnostics.filter(isHostWarning)
      warnings = warnings.filter(({ node, message }) => remote.some((one) => one.node === node && one.message === message))
    }
  } catch (error) {
    if (!(error instanceof ApiError)) throw error
  }
  return [...diagnostics.filter((one) => !isHostWarning(one)), ...warnings]
}

async function hostsAllowedByAll(client: Pick<Client, 'listNodeOperators'>, operators: readonly { address: string }[]): Promise<string[]> {
  const { operators: known } = await client.listNodeOperators()
  const [first = [], ...others] = operators.map(
    ({ address }) => known.find((one) => one.address.toLowerCase() === address.toLowerCase())?.about?.allowedHosts ?? [],
  )
  return first.filter((host) => others.every((hosts) => hosts.includes(host)))
}

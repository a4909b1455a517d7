import type { Diagnostic, Graph } from '@/engine/core'
import { callApi, routes } from './api'

/** Caches whether the installation allows a private host. */
const isAllowedByHost = new Map<string, boolean>()

/** Drops the `inner_host` warnings of hosts that the installation is known to allow. */
export const withoutAllowedHosts = <Finding extends Diagnostic>(diagnostics: readonly Finding[]): Finding[] =>
  diagnostics.filter(({ host }) => host === undefined || !isAllowedByHost.get(host))

/**
 * Learns which of a workflow’s private hosts the installation allows. `PHAT_ALLOW_HOSTS` never leaves the server, so the server compiles the
 * workflow, and a warning that it does not repeat is about an allowed host. @throws {ProblemError}
 */
export async function learnAllowedHosts(graph: Graph, diagnostics: readonly Diagnostic[], signal: AbortSignal): Promise<void> {
  const unchecked = diagnostics.flatMap(({ node, host }) => (host === undefined || isAllowedByHost.has(host) ? [] : { node, host }))
  if (unchecked.length === 0) return
  const { diagnostics: remaining } = await callApi(routes.compile, { body: { graph } }, { signal })
  for (const { node, host } of unchecked) {
    // The hosts of a brick with an error are not checked.
    if (remaining.some((one) => one.node === node && one.severity === 'error')) continue
    isAllowedByHost.set(host, !remaining.some((one) => one.host === host))
  }
}

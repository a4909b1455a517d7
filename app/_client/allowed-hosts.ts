import type { Diagnostic, Graph } from '@/engine/core'
import { callApi, routes } from './api'

/** Caches whether the installation allows a private host. The key is the message of the `inner_host` warning, which names the host. */
const isAllowedByMessage = new Map<string, boolean>()

const isPrivateHost = ({ code }: Diagnostic): boolean => code === 'inner_host'

/** Drops the `inner_host` warnings of hosts that the installation is known to allow. */
export const withoutAllowedHosts = <Finding extends Diagnostic>(diagnostics: readonly Finding[]): Finding[] =>
  diagnostics.filter((one) => !(isPrivateHost(one) && isAllowedByMessage.get(one.message)))

/**
 * Learns which of a workflow’s private hosts the installation allows. `PHAT_ALLOW_HOSTS` never leaves the server, so the server compiles the
 * workflow, and a warning that it does not repeat is about an allowed host. @throws {ProblemError}
 */
export async function learnAllowedHosts(graph: Graph, diagnostics: readonly Diagnostic[], signal: AbortSignal): Promise<void> {
  const unchecked = diagnostics.filter((one) => isPrivateHost(one) && !isAllowedByMessage.has(one.message))
  if (unchecked.length === 0) return
  const { diagnostics: remaining } = await callApi(routes.compile, { body: { graph } }, { signal })
  for (const { node, message } of unchecked) {
    // The hosts of a brick with an error are not checked.
    if (remaining.some((one) => one.node === node && one.severity === 'error' && one.message !== message)) continue
    isAllowedByMessage.set(message, !remaining.some((one) => one.message === message))
  }
}

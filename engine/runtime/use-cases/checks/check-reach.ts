import { Fault, isPrivateHost } from '../../../../bricks/kit'
import { reachedHosts } from '../../../../bricks/kit/definition/permissions'
import { parseUrl } from '../../../../bricks/kit/standards/url/url'
import type { Bundle } from '../../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../../workflow/compile/resolve'

/** Whether the installation allows workers to connect to a private host and port (`PHAT_ALLOW_HOSTS`). */
export type HostAllowlist = (host: string, port: number) => boolean

/**
 * Refuses to deploy a bundle with a data source on a private address, which the workers’ SSRF protection would block. Every run would fail
 * while the owner’s stake is locked. An effect is only checked if the run’s settlement waits for it.
 * @throws {Fault} `http_refused_address`.
 */
export function checkPrivateHosts({ content }: Pick<Bundle, 'content'>, catalogue: Catalogue, isHostAllowed: HostAllowlist): void {
  for (const { id, kind, brick, version, config } of content.plan.steps) {
    const found = findBrick(catalogue, brick, version)
    const isRequired = kind !== 'effect' || (content.settlements.length > 0 && found?.effect?.precedesSettlement?.(config))
    const hosts = isRequired ? reachedHosts(found?.permissions?.(config)) : []
    const refused = hosts.find((host) => isPrivateHost(host) && !isAllowed(host, isHostAllowed))
    if (refused !== undefined)
      throw new Fault('http_refused_address', `${id} requests ${refused}, which is not on the public internet: every run would fail.`, {
        remedy: 'Use a public URL, or ask an admin to add this host to PHAT_ALLOW_HOSTS.',
      })
  }
}

/** Whether a private host is allowed. A host without a port is allowed if port 80 or 443 is. */
function isAllowed(host: string, isHostAllowed: HostAllowlist): boolean {
  const { hostname, port } = parseUrl(`http://${host}`)
  const name = hostname.replace(/^\[|\]$/g, '')
  return (port === '' ? [80, 443] : [Number(port)]).some((one) => isHostAllowed(name, one))
}

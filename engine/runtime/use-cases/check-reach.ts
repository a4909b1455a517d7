import { Fault, isInnerHost } from '../../../bricks/kit'
import type { Bundle } from '../../bundle/bundle'
import { type Catalogue, findBrick } from '../../compile/resolve'

/** Whether the operator lets workers reach a host and port that are not public. */
export type MayReach = (host: string, port: number) => boolean

/**
 * Refuses a bundle whose sources stand where no worker may go: every run of it would fail, with the owner’s stake locked. What is only told to such
 * an address after a run leaves the run alone. @throws {Fault} `http_refused_address`.
 */
export function checkReach({ content }: Pick<Bundle, 'content'>, catalogue: Catalogue, mayReach: MayReach): void {
  for (const { id, kind, brick, version, config } of content.plan.steps) {
    const hosts = kind === 'effect' ? [] : (findBrick(catalogue, brick, version)?.permissions?.(config).hosts ?? [])
    const refused = hosts.find((host) => isInnerHost(host) && !isAllowed(host, mayReach))
    if (refused !== undefined)
      throw new Fault('http_refused_address', `${id} asks ${refused}, which is not on the public internet: every run would fail.`, {
        remedy: 'Use a public address. The operator can let workers reach this one, by PHAT_ALLOW_HOSTS.',
      })
  }
}

/** A host without a port stands for its scheme’s own. */
function isAllowed(host: string, mayReach: MayReach): boolean {
  const { hostname, port } = new URL(`http://${host}`)
  const name = hostname.replace(/^\[|\]$/g, '')
  return (port === '' ? [80, 443] : [Number(port)]).some((one) => mayReach(name, one))
}

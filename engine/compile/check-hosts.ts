import { hostOf, isInnerHost } from '../../bricks/kit'
import type { Diagnostic } from '../graph/diagnostic'
import type { Resolved } from './resolve'

/** Stands in a drafted graph for an address that was asked for and not given. */
export const OPEN_HOST = 'unanswered.invalid'

/**
 * Workers ask from the network that they run in, and keep out of it: a source on the author’s own machine is refused in every run. A warning,
 * since an operator may let workers reach one. Codes: `inner_host`, `address_open`.
 */
export const checkHosts = (nodes: readonly Resolved[]): Diagnostic[] =>
  nodes.flatMap(({ node, brick, config }): Diagnostic[] => {
    const hosts = config && brick.permissions?.(config).hosts
    if (hosts?.includes(OPEN_HOST))
      return [
        {
          severity: 'warning',
          code: 'address_open',
          node: node.id,
          message: 'The job did not say this address, and nobody has the one that stands in for it. Enter the real one.',
        },
      ]
    const host = hosts?.find(isInnerHost)
    if (host === undefined) return []
    const path = Object.entries(config ?? {}).find(([, value]) => typeof value === 'string' && names(value, host))?.[0]
    return [
      {
        severity: 'warning',
        code: 'inner_host',
        node: node.id,
        ...(path === undefined ? {} : { path }),
        message: `${host} is an address of the machine or network that a worker runs in, and workers reach none there unless their operator allows it. Use a public address.`,
      },
    ]
  })

/** Whether a setting is where a host stands: a URL may spell it otherwise, as 127.1 does 127.0.0.1. */
const names = (setting: string, host: string): boolean => setting.includes(host) || (URL.canParse(setting) && hostOf(setting) === host)

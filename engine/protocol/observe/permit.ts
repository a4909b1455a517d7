import { Fault, type Host, type HttpReply, type HttpRequest, hostOf } from '../../../bricks/kit'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { chainOfUrl } from './chain-reads'

interface HttpLike {
  request(request: HttpRequest): Promise<HttpReply>
}

/**
 * Enforces the signed bundle’s permissions on a worker: its hosts, and its max requests and bytes per run.
 * @throws {Fault} `host_not_permitted`, `chain_not_permitted`, `requests_exceeded`, `bytes_exceeded`.
 */
export function permitOnly(http: HttpLike, { permissions, limits }: Pick<BundleContent, 'permissions' | 'limits'>): HttpLike {
  const hosts = new Set(permissions.hosts)
  const chains = new Set(permissions.chainsRead)
  let requests = 0
  let bytes = 0
  const deploy = 'Deploy a workflow that declares it, so that its owner signs for it.'
  return {
    async request(request) {
      const chain = chainOfUrl(request.url)
      const host = chain ?? hostOf(request.url)
      if (chain !== undefined && !chains.has(chain))
        throw new Fault('chain_not_permitted', `The bundle may not read ${chain}.`, { remedy: deploy })
      if (chain === undefined && !hosts.has(host))
        throw new Fault('host_not_permitted', `The bundle may not reach ${host}.`, { remedy: deploy })
      const other = [...(request.oauth ? [hostOf(request.oauth.tokenUrl)] : []), ...(request.redirectHosts ?? [])].find(
        (one) => !hosts.has(one),
      )
      if (other !== undefined) throw new Fault('host_not_permitted', `The bundle may not reach ${other}.`, { remedy: deploy })
      if (++requests > limits.requests)
        throw new Fault('requests_exceeded', `The bundle may make ${limits.requests} requests a run, and this is one more.`, {
          remedy: deploy,
        })
      const reply = await http.request(request)
      // Text in another charset may be longer in UTF-8 than it was on the wire, where the request’s size limit applied.
      bytes += Math.min(
        request.bytesOnly && reply.bytes ? atob(reply.bytes).length : new TextEncoder().encode(reply.body).length,
        request.maxBytes,
      )
      if (bytes > limits.bytes) throw new Fault('bytes_exceeded', `The bundle may read ${limits.bytes} bytes a run.`, { remedy: deploy })
      return reply
    },
  }
}

/**
 * Restricts an effect’s mail to its hosts (`host:port`) and its number of requests. @throws {Fault} `host_not_permitted`,
 * `requests_exceeded`.
 */
export function permitMail(
  mail: Host['mail'],
  { hosts }: Pick<BundleContent['permissions'], 'hosts'>,
  limits: Pick<BundleContent['limits'], 'requests'>,
): Host['mail'] {
  let requests = 0
  const remedy = 'Deploy a workflow that declares it, so that its owner signs for it.'
  return {
    async send(message) {
      if (!hosts.includes(message.server)) throw new Fault('host_not_permitted', `The bundle may not reach ${message.server}.`, { remedy })
      if (++requests > limits.requests)
        throw new Fault('requests_exceeded', `The bundle may make ${limits.requests} requests a run, and this is one more.`, { remedy })
      return mail.send(message)
    },
  }
}

import type { Brick } from '../brick'
import { type OlderHost, underHost } from '../standards/older-hosts'
import { withOlderDomain } from '../standards/url/older-urls'

/** Returns a brick as releases up to 0.3.0 ran it on an older version of Node.js. Only replays use this. */
export function onOlderHost(host: OlderHost, brick: Brick): Brick {
  const { execute, needs } = brick
  if (!execute) return brick
  const readsUrls = brick.kind === 'observe' && needs.includes('http')
  return {
    ...brick,
    execute(context) {
      // A brick also parses its URLs after it has awaited a response, so the older host’s domains are written into its settings.
      const config: unknown = readsUrls ? JSON.parse(JSON.stringify(context.config), reviveUrl) : context.config
      const older = new Proxy(context, { get: (target, key) => (key === 'config' ? config : Reflect.get(target, key)) })
      return underHost(host, () => execute(older))
    },
  }
}

const reviveUrl = (_key: string, value: unknown): unknown => (typeof value === 'string' ? withOlderDomain(value) : value)

import type { Brick } from '../brick'
import { type OlderHost, underHost } from '../standards/older-hosts'

/** Returns a brick as releases up to 0.3.0 ran it on an older version of Node.js. Only replays use this. */
export function onOlderHost(host: OlderHost, brick: Brick): Brick {
  const { execute } = brick
  return execute ? { ...brick, execute: (context) => underHost(host, () => execute(context)) } : brick
}

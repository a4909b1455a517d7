import { hideNodeHosts } from '@/engine/server'
import { installation } from '../installation'

/** Fields that hold the owner’s own text or a source’s data. They are signed or large, and no chain fault is written into them. */
const VERBATIM = new Set(['graph', 'bundle', 'signed', 'input', 'inputs', 'outputs', 'values', 'request', 'reply'])

/** Returns a reply, event or problem as a guest may see it: no message in it, at any depth, names the host of an RPC node. */
export const withoutNodeHosts = <Reply>(reply: Reply): Reply => withoutHostsOf(installation(), reply)

type Chains = ReadonlyMap<string, { settings: { rpcUrls: readonly string[] } }>

/** Returns a copy of a reply whose messages name no RPC node of these chains. */
export function withoutHostsOf<Reply>({ chains, substrateChains }: Record<'chains' | 'substrateChains', Chains>, reply: Reply): Reply {
  const rpcUrls = [...chains.values(), ...substrateChains.values()].flatMap(({ settings }) => settings.rpcUrls)
  const hideIn = (parent: unknown): void => {
    if (typeof parent !== 'object' || parent === null) return
    for (const [key, value] of Object.entries(parent)) {
      if (VERBATIM.has(key)) continue
      if (typeof value !== 'string') hideIn(value)
      else if (value.includes(' ')) Reflect.set(parent, key, hideNodeHosts(value, rpcUrls))
    }
  }
  const copy = structuredClone(reply)
  hideIn(copy)
  return copy
}

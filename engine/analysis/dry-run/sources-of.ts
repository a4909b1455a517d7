import { hostOf } from '../../../bricks/kit'
import { tryParseUrl } from '../../../bricks/kit/standards/url/url'
import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Compiled } from '../../workflow/compile/plan'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { sourceNames } from './source-faults'

/** A workflow’s source, into which a dry run can inject a fault. */
export interface Source {
  /** Its key in `SourceFaults`: a host, a market of the demo market, or a chain. */
  name: string
  /** The display name. */
  label: string
  kind: 'http' | 'chain'
  /** The bricks that request it. */
  nodes: string[]
}

/** Returns every source that a compiled graph requests before its agreement, sorted by name. */
export function sourcesOf({ plan }: Pick<BundleContent | Compiled, 'plan'>, catalogue: Catalogue): Source[] {
  const sources = new Map<string, Source>()
  const add = (name: string, kind: Source['kind'], node: string, label = name) => {
    const known = sources.get(name)
    if (!known) sources.set(name, { name, label, kind, nodes: [node] })
    else if (!known.nodes.includes(node)) known.nodes.push(node)
  }
  for (const { id, brick: brickId, version, config, part } of plan.steps) {
    const brick = part === 'head' ? findBrick(catalogue, brickId, version) : undefined
    const { hosts = [], chainsRead = [] } = brick?.permissions?.(config) ?? {}
    const declaredRequests = (brick?.source?.endpoints?.(config) ?? []).filter(({ url }) => tryParseUrl(url) && hosts.includes(hostOf(url)))
    for (const { url, title } of declaredRequests) add(sourceNames(url)[0] ?? hostOf(url), 'http', id, title)
    const declaredHosts = new Set(declaredRequests.map(({ url }) => hostOf(url)))
    for (const host of hosts) if (!declaredHosts.has(host)) add(host, 'http', id)
    for (const chain of chainsRead) add(chain, 'chain', id)
  }
  return [...sources.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
}

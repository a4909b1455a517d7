import { hostOf } from '@/bricks/kit'
import { type BundleContent, demoStepsOf, findBrick, type GivenNames, isDemoHost } from '@/engine/core'
import type { sourceStepsOf } from '@/engine/server'
import { catalogue } from '../catalogue'

/** Matches a path segment that refers to a secret, or that may be a key which was typed into the URL. */
const SENSITIVE_SEGMENT = /secret(:|%3A)|[;=]|[^._-]{20}|^(?=.*\d).{16}/i

/** Returns the path that a source requests from `host`, without its query and with keys masked. */
export function publicPathOf(url: unknown, host: string): string | undefined {
  if (typeof url !== 'string' || !URL.canParse(url)) return undefined
  const { host: own, pathname } = new URL(url)
  if (own !== host || pathname === '/') return undefined
  return pathname.replace(/[^/]+/g, (segment) => (SENSITIVE_SEGMENT.test(segment) ? '…' : segment))
}

/** Describes each source for people, in the order of `sourceStatisticsOf`: its brick’s name or title, its path, and whether its data is generated. */
export function labelSources(content: Pick<BundleContent, 'plan'>, sources: ReturnType<typeof sourceStepsOf>, names?: GivenNames) {
  const demoSteps = demoStepsOf(content, catalogue)
  const demoFlag = (isDemo: boolean) => (isDemo ? ({ usesDemoData: true } as const) : {})
  return sources.flatMap(({ node, name, listed }) => {
    const step = content.plan.steps.find(({ id }) => id === node)
    const title = names?.get(node) ?? (step && findBrick(catalogue, step.brick, step.version)?.title)
    if (listed.length > 0) return listed.map(({ url }) => ({ title, ...demoFlag(isDemoHost(hostOf(url))) }))
    return [{ title, path: publicPathOf(step?.config.url, name), ...demoFlag(demoSteps.includes(node)) }]
  })
}

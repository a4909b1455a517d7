import { hostOf, type Json } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

/** One of the sources that a brick lists and queries together, such as an exchange of the Price oracle. */
export interface ListedSource {
  id: string
  url: string
  name: string
  symbol: string | null
  read: ((body: Json) => unknown) | undefined
}

/** A step that requests outside data before the agreement. */
export interface SourceStep {
  node: string
  /** Its hosts or chains. */
  name: string
  /** Empty if the step itself is the source. */
  listed: ListedSource[]
  /** The step and the later steps that depend on no other source, in run order. They extract its value. */
  branch: string[]
  /** The first agree brick that its value reaches. */
  agreeNode: string | undefined
}

/** Finds the steps of a bundle that request outside data, in run order. */
export function sourceStepsOf({ plan }: Pick<BundleContent, 'plan'>, catalogue: Catalogue): SourceStep[] {
  const found = new Map<string, SourceStep>()
  const origins = new Map<string, SourceStep[]>()
  for (const step of plan.steps) {
    if (step.part !== 'head' && step.part !== 'frontier') continue
    const own = step.part === 'head' ? describe(step, catalogue) : undefined
    if (own) found.set(step.id, own)
    const dataInputs = Object.entries(step.inputs).filter(([port]) => port !== 'run')
    const sources = own ? [own] : [...new Set(dataInputs.flatMap(([, { node }]) => origins.get(node) ?? []))]
    origins.set(step.id, sources)
    if (step.part === 'frontier') for (const source of sources) source.agreeNode ??= step.id
    else if (sources.length === 1 && step.kind !== 'flow') sources[0]?.branch.push(step.id)
  }
  return [...found.values()]
}

function describe({ id: node, brick: brickId, version, config }: BundleStep, catalogue: Catalogue): SourceStep | undefined {
  const brick = findBrick(catalogue, brickId, version)
  const { hosts = [], chainsRead = [] } = brick?.permissions?.(config) ?? {}
  if (hosts.length + chainsRead.length === 0) return undefined
  const listed = (brick?.source?.endpoints?.(config) ?? [])
    .filter(({ url }, index, all) => all.findIndex((other) => other.url === url) === index)
    .flatMap(({ id, url, title, symbol = null, read }) => (id === undefined ? [] : [{ id, url, name: title ?? hostOf(url), symbol, read }]))
  return { node, name: [...new Set([...hosts, ...chainsRead])].join(', '), listed, branch: [], agreeNode: undefined }
}

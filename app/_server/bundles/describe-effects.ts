import { type BundleContent, type Catalogue, findBrick } from '@/engine/core'

/** Describes a bundle’s effects in plain language. */
export const describeEffects = ({ plan }: BundleContent, catalogue: Catalogue): string[] =>
  plan.steps.flatMap(({ kind, brick: id, version, config }) => {
    const brick = kind === 'effect' ? findBrick(catalogue, id, version) : undefined
    if (!brick) return []
    const words = brick.summaryPhrase?.(config) ?? brick.title
    return [brick.effect?.precedesSettlement?.(config) ? `${words}; nothing is written on chain until this has succeeded` : words]
  })

import { type ChainFinality, chainDefaultOf, choiceOfRead, resolveFinality } from '../../../bricks/kit/chains/chain-finality'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'

/** The finality of each chain according to the installation, and according to the nodes of the named operators. */
interface KnownFinality {
  settingsOf(chain: string): { name: string; finality: ChainFinality; local: boolean } | undefined
  nodes: readonly { name: string; finality?: Readonly<Record<string, ChainFinality>> | undefined }[]
}

function describe({ tag, confirmations }: ChainFinality): string {
  const count = `${confirmations} confirmation${confirmations === 1 ? '' : 's'}`
  return tag === 'latest' ? count : `a ${tag} block${confirmations > 0 ? ` with ${count}` : ''}`
}

/** Says how to choose a finality explicitly, or returns undefined if the brick has no setting for it. */
function settingFor({ tag, confirmations }: ChainFinality, isTrigger: boolean): string | undefined {
  if (isTrigger && tag === 'latest') return `Set “Finality” to Confirmations, and “Confirmations” to ${confirmations}.`
  return confirmations === 0 ? `Set “Finality” to ${tag}.` : undefined
}

/** Warns about each trigger and read on “Chain default” for which operators’ nodes have detected another finality. Code: `finality_differs`. */
export function finalityWarnings(steps: readonly BundleStep[], catalogue: Catalogue, { settingsOf, nodes }: KnownFinality) {
  return steps.flatMap(({ id, brick: brickId, version, config }) => {
    const brick = findBrick(catalogue, brickId, version)
    const watch = brick?.trigger?.watch?.(config)
    const read = brick?.source?.blockRead?.(config)
    const choice = watch ?? (read && config.block === 'final-at-time' ? { chain: read.chain, ...choiceOfRead(read) } : undefined)
    if (!brick || !choice?.followsChain) return []
    const settings = settingsOf(choice.chain)
    if (settings?.local || (read?.followsTrigger && choice.chain === watchedChain(steps, catalogue))) return []
    const under = (ofChain: ChainFinality) => resolveFinality(choice, ofChain)
    const wanted = under(chainDefaultOf(settings))
    const setting = settingFor(wanted, watch !== undefined)
    const subject = `${brick.title} (${id})`
    const expected = `the default on ${settings?.name ?? choice.chain} is ${describe(wanted)}`
    const differing = nodes.flatMap(({ name, finality }) => {
      const own = finality?.[choice.chain]
      return own && describe(under(own)) !== describe(wanted) ? `${name} waits for ${describe(under(own))}` : []
    })
    if (differing.length === 0) return []
    return {
      code: 'finality_differs',
      message: `${subject} uses its default “Finality”, and ${expected}. Operators’ nodes detect it themselves: ${differing.join(', ')}.`,
      remedy: `${setting ?? 'Choose another “Finality”.'} You sign that setting, so every node applies it.`,
    }
  })
}

function watchedChain(steps: readonly BundleStep[], catalogue: Catalogue): string | undefined {
  const step = steps.find(({ part }) => part === 'trigger')
  return step && findBrick(catalogue, step.brick, step.version)?.trigger?.watch?.(step.config).chain
}

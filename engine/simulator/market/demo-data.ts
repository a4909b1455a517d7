import { beaconOfChain } from '../../../bricks/kit/drand/beacons'
import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Compiled } from '../../workflow/compile/plan'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

/** A bundle’s content, or the compiler’s result in the editor. */
type Content = Pick<BundleContent | Compiled, 'plan' | 'settlements'>

/** Whether a host, with or without its port, is one whose responses are generated. */
export const isDemoHost = (host: string): boolean => /\.demo\.invalid(:\d+)?$/i.test(host)

/** Returns the ids of the steps that read generated data. A plan has the steps inside custom bricks too. */
export const demoStepsOf = ({ plan }: Pick<Content, 'plan'>, catalogue: Catalogue): string[] =>
  plan.steps.flatMap(({ id, kind, brick, version, config }) => {
    // An effect only sends, so its host is not a source.
    const hosts = kind === 'effect' ? [] : (findBrick(catalogue, brick, version)?.permissions?.(config).hosts ?? [])
    return hosts.some(isDemoHost) ? [id] : []
  })

/** Whether any of a workflow’s data is generated: it reads the demo market, or it answers random requests from the demo beacon. */
export const usesDemoData = (content: Content, catalogue: Catalogue): boolean =>
  demoStepsOf(content, catalogue).length > 0 ||
  content.settlements.some(({ answer }) => answer?.protocol === 'vrf' && beaconOfChain(answer.chain).isSimulated)

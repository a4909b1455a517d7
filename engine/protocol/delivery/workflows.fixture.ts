import { bricks } from '../../../bricks'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { catalogueOf } from '../../workflow/compile/resolve'
import type { DeploymentTerms } from '../deploy/act'
import { deliveryPolicyOf } from './policy'

export const catalogue = catalogueOf(bricks)
export const CHAINS: Record<string, string> = { A: 'eip155:1', B: 'eip155:2', S: `polkadot:${'ab'.repeat(16)}` }

const ALIASES: Record<string, [brick: string, config: BundleStep['config']]> = {
  feed: ['feed-write', {}],
  call: ['contract-write', {}],
  'each-time': ['once', { rearm: true }],
  'deviation-up': ['deviation', { direction: 'up' }],
  'read-latest': ['evm-read', { chain: 'eip155:1', block: 'latest' }],
  'read-at-trigger': ['evm-read', { chain: 'eip155:1', block: 'final-at-time' }],
}

/**
 * Builds the parts of a workflow that its delivery policy depends on. The text names a trigger, and then branches of bricks, separated by
 * commas. A write goes to chain A, unless it lists others. A step’s id is its name and the index of its branch.
 * @example workflowOf('interval deviation feed@AB, counter call')
 */
export function workflowOf(text: string) {
  const [trigger = '', ...rest] = text.split(' ')
  const steps: BundleStep[] = []
  const settlements: BundleContent['settlements'] = []
  const targets: DeploymentTerms['targets'] = {}
  function addStep(name: string, id: string, previous?: BundleStep, guards: string[] = []) {
    const [brick, config] = ALIASES[name] ?? [name, {}]
    const definition = bricks.find((one) => one.id === brick)
    if (!definition) throw new Error(`There is no brick ${brick}.`)
    const { version, kind, state } = definition
    const part = kind === 'trigger' ? 'trigger' : kind === 'observe' ? 'head' : 'tail'
    const inputs = previous ? { value: { node: previous.id, port: 'value' } } : {}
    steps.push({ id, brick, version, kind, part, config, inputs, ...(state?.reads && { guards }) })
  }
  addStep(trigger, trigger)
  for (const [index, branch] of rest.join(' ').split(', ').entries())
    for (const [at, word] of branch.split(' ').entries()) {
      const [name = '', chains = 'A'] = word.split('@')
      const node = `${name}${index}`
      addStep(name, node, steps.at(at === 0 ? 0 : -1), branch.includes('feed') ? [`feed${index}`] : [])
      if (name !== 'feed' && name !== 'call') continue
      settlements.push({
        node,
        slot: settlements.length,
        interface: '',
        ...(name === 'feed' && { feed: { decimals: 0, description: '' } }),
      })
      targets[node] = [...chains].map((chain) => ({ chain: CHAINS[chain] ?? '', contract: name }))
    }
  return { content: { plan: { steps }, settlements }, terms: { targets } }
}

/** Returns the policy of the workflow that `workflowOf` builds. */
export const policyOf = (text: string) => deliveryPolicyOf(workflowOf(text), catalogue)

import { inputPorts } from '../../../bricks/kit'
import { accountOf, type Content } from './accounts'
import { type Catalogue, findBrick } from './catalogue'
import { paymentIdOf } from './payment-id'

/** What a Safe write reads anew in each run: a whole list, or one payment with its id. */
export type PolledPayment = 'list' | 'payment'

/**
 * Returns what a step pays from a source, or undefined if no other run would read the same payments. A list that is typed into the workflow
 * counts too, because an upgrade can correct it. The winners of a draw do not, because another run would draw again.
 */
export function polledPaymentOf(content: Content, catalogue: Catalogue, node: string): PolledPayment | undefined {
  const { ids } = accountOf(content, catalogue, node) ?? {}
  const id = paymentIdOf(content, catalogue, node)
  if (!ids || !id) return undefined
  const upstream = stepsBehind(content, node, ids.input).map((step) => ({ ...step, brick: findBrick(catalogue, step.brick, step.version) }))
  const isDrawn = upstream.some(({ brick, config }) => brick?.randomness?.beacon || brick?.randomness?.enablingSetting?.(config))
  if (isDrawn) return undefined
  const sources = upstream.filter(({ brick }) => brick?.kind === 'observe')
  if (ids.field === undefined) return id.main.origin === 'field' && sources.some((step) => step.id === id.main.node) ? 'payment' : undefined
  return sources.length > 0 || id.sources.every(({ origin }) => origin === 'constant') ? 'list' : undefined
}

/** Whether a step pays a list that no value of the trigger affects, so that every run reads it, whichever message or event has started it. */
export function isListOfEveryRun(content: Content, catalogue: Catalogue, node: string): boolean {
  if (polledPaymentOf(content, catalogue, node) !== 'list') return false
  const inputs = Object.keys(content.plan.steps.find(({ id }) => id === node)?.inputs ?? {}).filter((name) => name !== 'run')
  const upstream = inputs.flatMap((input) => stepsBehind(content, node, input))
  const affected = stepsAffectedByTrigger(content, catalogue)
  return upstream.every(({ id }) => !affected.has(id))
}

/**
 * Returns the steps whose values depend on those of the trigger. A gate is a `run` wire from such a step, and only decides whether the steps
 * behind it run. It affects a value where a brick such as Merge joins branches that have different gates.
 */
function stepsAffectedByTrigger({ plan }: Content, catalogue: Catalogue): Set<string> {
  const triggers = plan.steps.filter(({ brick, version }) => findBrick(catalogue, brick, version)?.kind === 'trigger').map(({ id }) => id)
  const affected = new Set(triggers)
  const gates = new Map<string, ReadonlySet<string>>()
  function gatesOf({ node, port }: { node: string; port: string }): string[] {
    const isGate = affected.has(node) && !(triggers.includes(node) && port === 'run')
    return [...(gates.get(node) ?? []), ...(isGate ? [`${node}.${port}`] : [])]
  }
  for (const { id, brick, version, config, inputs } of plan.steps) {
    const definition = findBrick(catalogue, brick, version)
    const ports = definition && inputPorts(definition, config)
    const values = Object.entries(inputs).filter(([name]) => name !== 'run')
    const isJoin = values.some(([name]) => ports?.[name]?.absent === 'omit')
    const hasDifferentGates = new Set(values.map(([, from]) => [...new Set(gatesOf(from))].sort().join())).size > 1
    if ((isJoin && hasDifferentGates) || values.some(([, from]) => affected.has(from.node))) affected.add(id)
    gates.set(id, new Set(Object.values(inputs).flatMap(gatesOf)))
  }
  return affected
}

/** Returns the steps whose values reach one input of a step. */
function stepsBehind({ plan }: Content, node: string, input: string) {
  const inputsOf = (id: string | undefined) => plan.steps.find((step) => step.id === id)?.inputs ?? {}
  const reached = new Set([inputsOf(node)[input]?.node])
  for (const id of reached) for (const [name, from] of Object.entries(inputsOf(id))) if (name !== 'run') reached.add(from.node)
  return plan.steps.filter(({ id }) => reached.has(id))
}

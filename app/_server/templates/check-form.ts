import { expandGraph, type Graph } from '@/engine/core'
import { Refusal } from '../http/problem'

/**
 * Refuses a graph whose settings differ from its parameters. The compiler only warns of that, but a template’s form would deploy other
 * settings than those that were checked. @throws {Refusal} `does_not_compile`.
 */
export function checkForm(graph: Graph): void {
  const diagnostics = expandGraph(graph).diagnostics.filter(({ code }) => code === 'parameter_mismatch')
  const [first] = diagnostics
  if (!first) return
  throw new Refusal(
    'does_not_compile',
    `The workflow and its parameters disagree${first.node === undefined ? '' : ` at ${first.node}`}. ${first.message}`,
    'Fix the warning that the editor lists under Problems.',
    { diagnostics },
  )
}

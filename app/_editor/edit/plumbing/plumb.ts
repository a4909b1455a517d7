import { type Catalogue, type CompileResult, compile, type Graph } from '@/engine/core'
import { keepGuardsLast } from '../../frequency/set-frequency'
import { addAgreements } from './add-agreements'
import { awaitValues } from './await-values'
import { fitOptions } from './fit-options'
import { followPorts } from './follow-ports'
import { provideTrigger, startSources } from './provide-trigger'
import { releaseChecks } from './release-checks'
import { reviseAgreements } from './revise-agreements'
import type { Plumbed, PlumbingContext, PlumbingStep } from './step'

/** A When present can skip a call, so the call’s Dedupe has to move behind it. */
const awaitValuesBeforeGuards: PlumbingStep = (edited, context) => {
  const { graph, notices } = awaitValues(edited, context)
  return { graph: keepGuardsLast(context.before, graph, context.catalogue), notices }
}

/** Agreements are revised twice, because a reader that is routed through an existing one can call for another rule. */
const STEPS: readonly PlumbingStep[] = [
  provideTrigger,
  startSources,
  followPorts,
  fitOptions,
  reviseAgreements,
  awaitValuesBeforeGuards,
  addAgreements,
  reviseAgreements,
  releaseChecks,
]

/**
 * Completes an edit with the trigger, the agreements, the waits and the wires that it calls for. Only what the edit changed is acted on, so a gap that
 * was in `before` stays. The definitions of all bricks must have loaded.
 *
 * @example
 * const { graph, notices } = plumb(before, addNode(before, priceOracle, position).graph, catalogue, history.past)
 */
export function plumb(before: Graph, edited: Graph, catalogue: Catalogue, past: readonly Graph[] = []): Plumbed {
  const results = new Map<Graph, CompileResult>()
  function compileOnce(graph: Graph): CompileResult {
    const result = results.get(graph) ?? compile(graph, catalogue)
    results.set(graph, result)
    return result
  }
  const context: PlumbingContext = { before, past, catalogue, compile: compileOnce }
  return STEPS.reduce<Plumbed>(
    (done, step) => {
      const { graph, notices } = step(done.graph, context)
      return { graph, notices: [...done.notices, ...notices] }
    },
    { graph: edited, notices: [] },
  )
}

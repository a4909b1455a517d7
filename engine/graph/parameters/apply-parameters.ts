import { Fault, sayNearest, truncate } from '../../../bricks/kit'
import type { Diagnostic } from '../diagnostic'
import { type Graph, type Parameter, withReusables } from '../graph'
import type { ParsedGraph } from '../parse-graph'
import {
  boundValue,
  explainMisfit,
  type ParameterValues,
  readBinding,
  sameJson,
  targetFieldOf,
  withDefaults,
  writeParameters,
} from './write-parameters'

/** Reports the values that name no parameter or have the wrong type, with the name as `path`. Code: `bad_parameter`. */
export function checkValues(parameters: readonly Parameter[], values: ParameterValues): Diagnostic[] {
  return Object.entries(values).flatMap(([name, value]): Diagnostic[] => {
    const parameter = parameters.find((one) => one.name === name)
    const names = parameters.map((one) => one.name)
    const message = !parameter
      ? `There is no parameter “${truncate(name, 60)}”.${sayNearest(name, names) || ' Remove it.'}`
      : !sameJson(value, parameter.default) && explainMisfit(parameter, value)
    return message ? [{ severity: 'error', code: 'bad_parameter', path: name, message }] : []
  })
}

/** Replaces a graph’s parameters, and writes their defaults into their settings. @throws {Fault} `expansion_too_large`. */
export function withParameters(graph: Graph, parameters: Parameter[]): Graph {
  const { nodes, targets } = writeParameters({ nodes: graph.nodes, targets: graph.meta.targets }, parameters)
  return withReusables({ ...graph, nodes, meta: { ...graph.meta, targets } }, { parameters })
}

/** Fills in a workflow’s form. The values become the parameters’ defaults. Codes: `bad_parameter`, `expansion_too_large`. */
export function applyParameters(graph: Graph, values: ParameterValues): ParsedGraph {
  const { parameters = [] } = graph.meta
  const diagnostics = checkValues(parameters, values)
  if (diagnostics.length > 0) return { ok: false, diagnostics }
  try {
    return { ok: true, graph: withParameters(graph, withDefaults(parameters, values)) }
  } catch (error) {
    return { ok: false, diagnostics: [diagnosticOf(error)] }
  }
}

/** Converts a {@link Fault} about a whole graph into an error diagnostic, and rethrows anything else. */
export function diagnosticOf(error: unknown): Diagnostic {
  if (!(error instanceof Fault)) throw error
  return { severity: 'error', code: error.code, message: `${error.message} ${error.remedy}` }
}

/**
 * Warns of settings that differ from their parameter, as in a file that was edited by hand. A workflow runs with its settings, and its form
 * writes the parameters, so the two would deploy different bundles. Code: `parameter_mismatch`. @throws {Fault} `expansion_too_large`.
 */
export function checkBindings({ nodes, meta: { targets, parameters = [] } }: Graph): Diagnostic[] {
  // Writing first applies the size limit to all settings together.
  writeParameters({ nodes, targets }, parameters)
  return parameters.flatMap((parameter, at) => {
    const warning = { severity: 'warning', code: 'parameter_mismatch' } as const
    if (parameters.findIndex(({ name }) => name === parameter.name) < at)
      return [{ ...warning, message: `Two parameters are named “${parameter.name}”. Rename one of them.` }]
    return parameter.settings.flatMap((binding): Diagnostic[] => {
      const { node, path } = binding
      if (!nodes.some(({ id }) => id === node))
        return [
          {
            ...warning,
            message: `The parameter “${parameter.label}” sets ${node}, which is not in the workflow. Remove that setting from it.`,
          },
        ]
      const value = boundValue(parameters, parameter, binding)
      if (sameJson(value, readBinding({ nodes, targets }, binding)) || (value === undefined && targetFieldOf(binding))) return []
      const message = `This setting differs from its parameter “${parameter.label}”. The workflow uses the setting, but its form uses the parameter. Give both the same value.`
      return [{ ...warning, node, path: path.join('.'), message }]
    })
  })
}

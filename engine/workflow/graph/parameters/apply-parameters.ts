import { describeNearest, Fault, truncate } from '../../../../bricks/kit'
import type { Diagnostic } from '../diagnostic'
import { type Binding, type Graph, type Parameter, withReusables } from '../graph'
import type { ParsedGraph } from '../parse-graph'
import type { Json } from '../settings-path'
import {
  type Bindable,
  boundValue,
  explainMisfit,
  type ParameterValues,
  readBinding,
  sameJson,
  sortedJson,
  targetFieldOf,
  withDefaults,
  writeParameters,
} from './write-parameters'

const MAX_REPORTED = 20

/** Reports the first values that name no parameter or have the wrong type, with the name as `path`. Code: `bad_parameter`. */
export function checkValues(parameters: readonly Parameter[], values: ParameterValues): Diagnostic[] {
  const names = parameters.map((one) => one.name)
  const known = names.length === 0 ? 'There are no parameters, so remove it.' : `The parameters are: ${names.join(', ')}.`
  const diagnostics: Diagnostic[] = []
  for (const [name, value] of Object.entries(values)) {
    const parameter = parameters.find((one) => one.name === name)
    const message = !parameter
      ? `There is no parameter “${truncate(name, 60)}”.${describeNearest(name, names)} ${known}`
      : !sameJson(value, parameter.default) && explainMisfit(parameter, value)
    if (message && diagnostics.push({ severity: 'error', code: 'bad_parameter', path: name, message }) === MAX_REPORTED) break
  }
  return diagnostics
}

/** Replaces a graph’s parameters, and writes their defaults into their settings. @throws {Fault} `expansion_too_large`. */
export function withParameters(graph: Graph, parameters: Parameter[]): Graph {
  const { nodes, targets } = writeParameters({ nodes: graph.nodes, targets: graph.meta.targets }, parameters)
  return withReusables({ ...graph, nodes, meta: { ...graph.meta, targets } }, { parameters })
}

/** Fills in a workflow’s form. The values become the parameters’ defaults. Codes: `bad_parameter`, `expansion_too_large`, `parameter_unchanged`. */
export function applyParameters(graph: Graph, values: ParameterValues): ParsedGraph {
  const { parameters = [] } = graph.meta
  const diagnostics = checkValues(parameters, values)
  if (diagnostics.length > 0) return { ok: false, diagnostics }
  try {
    const warnings = checkDependents(parameters, values)
    return { ok: true, graph: withParameters(graph, withDefaults(parameters, values)), ...(warnings.length > 0 && { warnings }) }
  } catch (error) {
    return { ok: false, diagnostics: [diagnosticOf(error)] }
  }
}

/** Warns of each default that belongs to a value which was changed, such as a feed’s description after its source. */
function checkDependents(parameters: readonly Parameter[], values: ParameterValues): Diagnostic[] {
  const changed = parameters.filter(({ name, default: old }) => Object.hasOwn(values, name) && !sameJson(values[name], old))
  return parameters.flatMap(({ name, label, default: kept, dependsOn = [] }): Diagnostic[] => {
    const cause = changed.find((other) => dependsOn.includes(other.name))
    if (!cause || kept === undefined || Object.hasOwn(values, name)) return []
    const shown = truncate(typeof kept === 'string' ? kept : JSON.stringify(kept), 60)
    const message = `“${cause.label}” was changed, but “${label}” is still “${shown}”. Check that it fits.`
    return [{ severity: 'warning', code: 'parameter_unchanged', path: name, message }]
  })
}

/** Converts a {@link Fault} about a whole graph into an error diagnostic, and rethrows anything else. */
export function diagnosticOf(error: unknown): Diagnostic {
  if (!(error instanceof Fault)) throw error
  return { severity: 'error', code: error.code, message: `${error.message} ${error.remedy}` }
}

/** Returns a function that tells whether a setting holds what its parameter gives it. A large setting is serialised only once. */
export function createMatcher(body: Bindable, parameters: readonly Parameter[]): (parameter: Parameter, binding: Binding) => boolean {
  const serialised = new Map<Json | undefined, string | undefined>()
  return (parameter, binding) => {
    const [value, current] = [boundValue(parameters, parameter, binding), readBinding(body, binding)]
    if (value === current || (value === undefined && targetFieldOf(binding))) return true
    if (!serialised.has(current)) serialised.set(current, sortedJson(current))
    return serialised.get(current) === sortedJson(value)
  }
}

/**
 * Warns of settings that differ from their parameter, as in a file that was edited by hand. A workflow runs with its settings, and its form
 * writes the parameters, so the two would deploy different bundles. Code: `parameter_mismatch`. @throws {Fault} `expansion_too_large`.
 */
export function checkBindings({ nodes, meta: { targets, parameters = [] } }: Graph): Diagnostic[] {
  // Writing first applies the size limit to all settings together.
  writeParameters({ nodes, targets }, parameters)
  const isWritten = createMatcher({ nodes, targets }, parameters)
  const ids = new Set(nodes.map(({ id }) => id))
  return parameters.flatMap((parameter, at) => {
    const warning = { severity: 'warning', code: 'parameter_mismatch' } as const
    if (parameters.findIndex(({ name }) => name === parameter.name) < at)
      return [{ ...warning, message: `Two parameters are named “${parameter.name}”. Rename one of them.` }]
    return parameter.settings.flatMap((binding): Diagnostic[] => {
      const { node, path } = binding
      if (!ids.has(node))
        return [
          {
            ...warning,
            message: `The parameter “${parameter.label}” sets ${node}, which is not in the workflow. Remove that setting from it.`,
          },
        ]
      if (isWritten(parameter, binding)) return []
      const message = `This setting differs from its parameter “${parameter.label}”. The workflow uses the setting, but its form uses the parameter. Give both the same value.`
      return [{ ...warning, node, path: path.join('.'), message }]
    })
  })
}

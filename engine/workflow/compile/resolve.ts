import {
  type Brick,
  type ConfigIssue,
  canonicalJson,
  checkExamples,
  describeNearest,
  Fault,
  type InputPort,
  type InputTypes,
  inputPorts,
  type OutputTypes,
  outputTypes,
  readSettings,
} from '../../../bricks/kit'
import { describeSchemaIssue } from '../graph/describe-schema-issue'
import type { Diagnostic, Fix } from '../graph/diagnostic'
import type { GraphNode, PortRef, Wire } from '../graph/graph'
import { pathIn, valueAt } from '../graph/settings-path'
import type { Catalogue } from './catalogue'
import { describeAccepted } from './describe-accepted'
import { appendToMessage, withSettingFix } from './fix-setting'
import { conversionFix, insertFix, misfitAtPort, typeOf } from './port-fit'
import { checkNames } from './unknown-settings'

export { type Catalogue, catalogueOf, findBrick, newestBrick } from './catalogue'
export { explainPortMismatch, typeOf } from './port-fit'

/** A node whose brick, settings and types are known as far as they can be. */
export interface ResolvedNode {
  node: GraphNode
  brick: Brick
  /** Settings with their defaults filled in; absent when they do not pass the brick’s schema. */
  config?: Record<string, unknown>
  inputs: Record<string, InputPort>
  /** Where each wired input gets its value. */
  from: Record<string, PortRef>
  inputTypes: InputTypes
  /** The text of each input whose value is fixed. */
  constants?: Readonly<Record<string, string>>
  outputs: OutputTypes
}

/** Works out settings, ports and types of one node, given the output types of the nodes before it and the texts of its fixed inputs. */
export function resolveNode(
  node: GraphNode,
  brick: Brick,
  wires: readonly Wire[],
  outputsOf: (ref: PortRef) => string | undefined,
  catalogue: Catalogue,
  constants: Readonly<Record<string, string>> = {},
): { resolved: ResolvedNode; diagnostics: Diagnostic[] } {
  const diagnostics: Diagnostic[] = []
  const report = (code: string, message: string, more: Partial<Diagnostic> = {}) =>
    diagnostics.push({ severity: 'error', code, node: node.id, message, ...more })

  const unknownSettingWarnings = checkNames(node, brick)
  const parsed = readSettings(brick, node.config)
  if (!parsed.success) {
    for (const issue of parsed.error.issues) {
      const path = issue.path.join('.')
      const given = valueAt(node.config, pathIn(node.config, path)) !== undefined
      const issueMessage = `${path ? `“${path}”: ` : ''}${describeSchemaIssue(issue, given)}`
      diagnostics.push(
        withSettingFix(
          { severity: 'error', code: 'bad_config', node: node.id, message: issueMessage, ...(path ? { path } : {}) },
          { node, brick },
        ),
      )
    }
    return {
      resolved: { node, brick, inputs: {}, from: {}, inputTypes: {}, outputs: {} },
      diagnostics: [...diagnostics, ...unknownSettingWarnings],
    }
  }
  const config = parsed.data
  try {
    canonicalJson(config)
  } catch (error) {
    report('bad_config', `These settings cannot be stored in a bundle: ${Fault.from(error).message}`)
  }
  const attempt = <T>(work: () => T, otherwise: T): T => {
    try {
      return work()
    } catch (error) {
      const fault = Fault.from(error)
      if (fault.code === 'internal') throw error
      const message = appendToMessage(fault.message, fault.remedy)
      if (!diagnostics.some((existing) => existing.code === fault.code && existing.message.startsWith(fault.message)))
        diagnostics.push(
          withSettingFix({ severity: 'error', code: fault.code, node: node.id, message }, { node, brick, inputs: inputTypes }),
        )
      return otherwise
    }
  }
  const from: Record<string, PortRef> = {}
  const inputTypes: InputTypes = {}
  const known = attempt(() => inputPorts(brick, config), undefined)
  const inputs = known ?? {}
  for (const wire of wires) {
    const { port } = wire.to
    const spec = Object.hasOwn(inputs, port) ? inputs[port] : undefined
    const removeWireFix = { kind: 'remove-wire', title: 'Remove the wire', to: wire.to } as const
    if (!spec) {
      // If the settings are too broken to determine the ports, the wire is not reported.
      if (known)
        report('unknown_port', `${brick.title} has no input “${port}”.${describeNearest(port, Object.keys(known))}`, {
          port,
          fix: removeWireFix,
        })
      else from[port] = wire.from
      continue
    }
    if (Object.hasOwn(from, port)) {
      report('input_taken', `“${spec.title}” has two wires, but an input takes only one.`, { port, fix: removeWireFix })
      continue
    }
    from[port] = wire.from
    const type = outputsOf(wire.from)
    if (type === undefined) continue
    const given = typeOf(type)
    const misfit = misfitAtPort(given, spec)
    if (misfit)
      report('type_mismatch', misfit.reason, {
        port,
        ...(insertFix(catalogue, given, spec, misfit.bridges, wire.to) ?? { fix: removeWireFix }),
      })
    else inputTypes[port] = given
  }
  for (const [port, spec] of Object.entries(inputs))
    if (!spec.optional && !Object.hasOwn(from, port))
      report(
        'unwired_input',
        `“${spec.title}” is not connected. Connect a brick that outputs ${spec.accepts.includes('any') ? 'a value' : describeAccepted(spec.accepts)}, or enter a value.`,
        { port },
      )
  const ready = diagnostics.length === 0 && Object.keys(from).every((port) => inputTypes[port])
  const outputs =
    ready || typeof brick.outputs !== 'function'
      ? attempt(() => outputTypes(brick, config, inputTypes), {})
      : guessOutputs(brick, config, inputTypes)
  if (ready)
    for (const { severity = 'error', fix, choices, wants, ...issue } of attempt(
      () => brick.check?.({ config, inputs: inputTypes, constants }) ?? [],
      [],
    )) {
      // If computing the outputs failed with the same error, it is reported only once, at its setting.
      const existing = diagnostics.findIndex(({ message, path, port }) => (path ?? port) === undefined && message.startsWith(issue.message))
      const [{ message } = issue] = existing >= 0 && issue.path !== undefined ? diagnostics.splice(existing, 1) : []
      const { port } = issue
      const conversion = port && wants ? conversionFix(catalogue, inputTypes[port], wants, { node: node.id, port }) : undefined
      const offered = choices ? { choices: choices.map((choice) => fixOf(node.id, choice)) } : conversion
      const found = { severity, node: node.id, ...issue, message, ...(fix ? { fix: fixOf(node.id, fix) } : offered) }
      diagnostics.push(withSettingFix(found, { node, brick, inputs: inputTypes, wants }))
    }
  for (const { severity = 'error', fix, choices: _, ...issue } of checkExamples(brick, node.config))
    diagnostics.push({ severity, node: node.id, ...issue, ...(fix ? { fix: fixOf(node.id, fix) } : {}) })
  diagnostics.push(...unknownSettingWarnings)
  return { resolved: { node, brick, config, inputs, from, inputTypes, constants, outputs }, diagnostics }
}

function fixOf(node: string, fix: NonNullable<ConfigIssue['fix']>): Fix {
  if ('value' in fix) return { kind: 'set-config', node, ...fix }
  const { title, path, secret } = fix
  return { kind: 'keep-secret', title, node, path, ...secret }
}

/** Guesses the output types of an incomplete node, so that the editor can still show its neighbours. Empty if they cannot be determined. */
export function guessOutputs(brick: Brick, config: unknown, inputs: InputTypes): OutputTypes {
  try {
    const outputs = outputTypes(brick, config, inputs)
    for (const type of Object.values(outputs)) typeOf(type)
    return outputs
  } catch {
    return {}
  }
}

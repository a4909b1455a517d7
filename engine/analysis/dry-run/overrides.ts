import { Fault, inputPorts, type Json, type PortValues, plainValue, type Value } from '../../../bricks/kit'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick, typeOf } from '../../workflow/compile/resolve'
import { expandGraph, innerOutput } from '../../workflow/graph/custom/expand'
import type { Graph } from '../../workflow/graph/graph'
import type { DryRunOverrides } from './dry-options'
import { readAs, readInput } from './read-input'

/** The overrides that are valid, and the errors of the others. */
export interface CheckedOverrides {
  /** The trigger’s input, if it is pinned. */
  trigger?: Value
  pins: Map<string, PortValues>
  inputs: Map<string, PortValues>
  tried: Map<string, PortValues>
  /** Brick → why its override is invalid. */
  refused: Map<string, Fault>
}

/** Merges a graph’s pinned values into the overrides. Those in `given` take precedence. */
export function withPinsOf(graph: Graph, given: DryRunOverrides = {}): DryRunOverrides {
  if (!graph.meta.pins && !given.pins) return given
  return { ...given, pins: { ...pinsOfSteps(graph, graph.meta.pins), ...pinsOfSteps(graph, given.pins) } }
}

/**
 * An instance of a custom brick is expanded into its inner bricks, so a value pinned to its output moves to the inner brick that produces
 * it.
 */
function pinsOfSteps(graph: Graph, pins: DryRunOverrides['pins'] = {}): NonNullable<DryRunOverrides['pins']> {
  const expansion = expandGraph(graph)
  const moved = new Map(Object.entries(pins).filter(([id]) => !expansion.instances.has(id)))
  for (const [id, values] of Object.entries(pins).filter(([id]) => expansion.instances.has(id)))
    for (const [name, value] of Object.entries(values)) {
      const { node, port } = innerOutput(expansion, { node: id, port: name })
      moved.set(node, { ...moved.get(node), [port]: value })
    }
  return Object.fromEntries(moved)
}

/** Validates overrides against the types of the wires that they replace. Overrides of bricks that are not in the bundle are ignored. */
export function checkOverrides(given: DryRunOverrides | undefined, { content }: Bundle, catalogue: Catalogue): CheckedOverrides {
  const checked: CheckedOverrides = { pins: new Map(), inputs: new Map(), tried: new Map(), refused: new Map() }
  for (const step of content.plan.steps) {
    const pins = valuesOfStep(given?.pins, step)
    const inputs = valuesOfStep(given?.inputs, step)
    try {
      const { input, ...outputs } = pins ?? {}
      const starts = step.part === 'trigger' && input !== undefined
      if (starts) checked.trigger = plainValue(input)
      const pinned = starts ? outputs : pins && withoutUnwiredResults(step, pins, content.types, catalogue)
      if (pinned && Object.keys(pinned).length > 0) checked.pins.set(step.id, readOutputs(step, pinned, content.types))
      if (inputs && Object.keys(inputs).length > 0) checked.inputs.set(step.id, readEditedInputs(step, inputs, content.types, catalogue))
      const tried = valuesOfStep(given?.tried, step)
      if (tried) checked.tried.set(step.id, readTried(step, tried, content.types))
    } catch (error) {
      checked.refused.set(step.id, Fault.from(error))
    }
  }
  return checked
}

/** Returns a brick’s previous outputs if they still match its types, or undefined if it must run again. */
export function reusableOutputs(step: BundleStep, outputs: PortValues | undefined, types: Readonly<Record<string, string>>) {
  try {
    return outputs && readOutputs(step, outputs, types)
  } catch {
    return undefined
  }
}

const valuesOfStep = (values: Readonly<Record<string, PortValues>> | undefined, { id }: BundleStep): PortValues | undefined =>
  values && Object.hasOwn(values, id) ? values[id] : undefined

/** A bundle has only those result outputs of a write that are wired, but a pin may have values for all of them. */
function withoutUnwiredResults(
  step: BundleStep,
  pins: PortValues,
  types: Readonly<Record<string, string>>,
  catalogue: Catalogue,
): PortValues {
  const results = findBrick(catalogue, step.brick, step.version)?.settle?.resultOutputs ?? {}
  return Object.fromEntries(
    Object.entries(pins).filter(([port]) => !Object.hasOwn(results, port) || Object.hasOwn(types, `${step.id}.${port}`)),
  )
}

function readOutputs({ id }: BundleStep, outputs: PortValues, types: Readonly<Record<string, string>>): PortValues {
  return read(outputs, (port, value) => {
    const place = `${id}.${port}`
    const type = Object.hasOwn(types, place) ? types[place] : undefined
    if (type === undefined) throw invalidOverrideFault(`${id} has no output “${port}”.`)
    return convertOrThrow(`The value pinned to “${port}” of ${id} is not of type ${type}.`, () => readAs(port, typeOf(type), value))
  })
}

function readTried({ id }: BundleStep, tried: PortValues, types: Readonly<Record<string, string>>): PortValues {
  return read(tried, (port, value) => {
    const type = types[`${id}.${port}`]
    if (type === undefined) throw invalidOverrideFault(`${id} has no output “${port}”.`)
    const wanted = /^(?:optional<)?price/.test(type) ? 'decimal' : type
    return convertOrThrow(`The value tried for “${port}” of ${id} is not of type ${wanted}.`, () => readAs(port, typeOf(wanted), value))
  })
}

function readEditedInputs(step: BundleStep, inputs: PortValues, types: Readonly<Record<string, string>>, catalogue: Catalogue): PortValues {
  const brick = findBrick(catalogue, step.brick, step.version)
  const ports = brick ? inputPorts(brick, step.config) : {}
  return read(inputs, (port, value) => {
    const spec = Object.hasOwn(ports, port) ? ports[port] : undefined
    if (!spec) throw invalidOverrideFault(`${step.id} has no input “${port}”.`)
    const wire = step.inputs[port]
    const type = wire && types[`${wire.node}.${wire.port}`]
    const wanted = type ?? spec.accepts.join(' or ')
    return convertOrThrow(`The value entered for “${port}” of ${step.id} is not of type ${wanted}.`, () =>
      type === undefined ? readInput(port, spec, value).value : readAs(port, typeOf(type), value),
    )
  })
}

const read = (values: PortValues, one: (port: string, value: Json) => Value): PortValues =>
  Object.fromEntries(Object.entries(values).map(([port, value]) => [port, plainValue(one(port, value))]))

function convertOrThrow(message: string, convert: () => Value): Value {
  try {
    return convert()
  } catch (cause) {
    throw invalidOverrideFault(message, cause)
  }
}

const invalidOverrideFault = (message: string, cause?: unknown): Fault =>
  new Fault('given_unfit', message, { remedy: 'Remove the value, or enter one of that type.', cause })

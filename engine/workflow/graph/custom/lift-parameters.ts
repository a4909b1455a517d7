import { Fault } from '../../../../bricks/kit'
import { type Binding, type Graph, MAX_PARAMETERS, type Parameter, parameterSchema } from '../graph'
import { INPUT_VALUES, inputValues } from '../input-values'
import { freeName, placeholdersOf, renameParameters } from '../parameters/edit-parameters'
import { ROWS } from '../rows'
import type { Instance } from './inline'

const isWhole = ({ path, text }: Binding): boolean => path.length === 1 && text === undefined

/**
 * Returns a workflow’s parameters after an instance is unpacked, such that its form has the same effect. An inner parameter joins the
 * workflow’s parameters that filled it. Any other is added under a free name. @throws {Fault} `bad_parameter`.
 */
export function liftParameters({ meta: { parameters = [] } }: Graph, { node, inputs, rows, parameters: all }: Instance): Parameter[] {
  const refuse = (message: string, remedy: string) => new Fault('bad_parameter', message, { remedy })
  const fills = (binding: Binding, name: string) => binding.node === node.id && binding.path[0] === name
  const table = rows && parameters.find(({ settings }) => settings.some((binding) => fills(binding, ROWS)))
  if (table)
    throw refuse(
      `The parameter “${table.label}” fills the table, which unpacking replaces with one brick for each row.`,
      'Detach the table from the parameter, and unpack again.',
    )
  // A value that is typed into the instance’s input takes precedence over an inner parameter.
  const typed = Object.keys(inputValues(node)).flatMap((name) => inputs.get(name) ?? [])
  const isOverridden = ({ node: id, path: [key, port] }: Binding) =>
    key === INPUT_VALUES && typed.some((end) => end.node === id && end.port === port)
  const inner = all.map((one) => ({ ...one, settings: one.settings.filter((binding) => !isOverridden(binding)) }))

  const taken = parameters.map(({ name }) => name)
  const names = new Map<string, string>()
  const added = new Set<string>()
  for (const parameter of inner) {
    const { name, label, settings } = parameter
    const outer = parameters.find((one) => one.settings.some((binding) => fills(binding, name)))
    const lifted = outer?.name ?? (taken.includes(name) ? freeName(name, [...taken, ...placeholdersOf(parameter)]) : name)
    const isJoined = outer?.settings.some((binding) => fills(binding, name) && isWhole(binding)) && outer.default !== undefined
    const isCaptured = lifted !== name && placeholdersOf(parameter).includes(lifted) && !inner.some((other) => other.name === lifted)
    if (outer && settings.some(({ text }) => text !== undefined) && (!isJoined || isCaptured))
      throw refuse(
        `“${label}” is a part of a text inside the custom brick, and the parameter “${outer.label}” cannot fill that text directly.`,
        'Detach the setting from the parameter, and unpack again.',
      )
    names.set(name, lifted)
    taken.push(lifted)
    if (!outer) added.add(name)
  }
  const renamed = renameParameters(inner, names)

  const moveInside = (binding: Binding): Binding[] => {
    if (binding.node !== node.id) return [binding]
    const [key, ...rest] = binding.path
    if (key === INPUT_VALUES)
      return (inputs.get(String(rest[0])) ?? []).map((end) => ({ ...binding, node: end.node, path: [INPUT_VALUES, end.port] }))
    const settings = renamed[inner.findIndex(({ name }) => name === key)]?.settings ?? []
    return settings.map((own) => ({ ...binding, ...own, path: [...own.path, ...rest] }))
  }
  const lifted = [
    ...parameters.map((parameter) => ({ ...parameter, settings: parameter.settings.flatMap(moveInside) })),
    ...renamed.filter((_, at) => added.has(inner[at]?.name ?? '')),
  ].filter(({ settings }) => settings.length > 0)
  if (lifted.length > MAX_PARAMETERS)
    throw refuse(`Unpacked, the workflow would have more than ${MAX_PARAMETERS} parameters.`, 'Remove some parameters first.')
  const invalid = lifted.find((parameter) => !parameterSchema.safeParse(parameter).success)
  if (invalid)
    throw refuse(`Unpacked, “${invalid.label}” would fill too many or too deeply nested settings.`, 'Detach some of its settings first.')
  return lifted
}

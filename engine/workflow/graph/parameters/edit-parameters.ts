import { Fault } from '../../../../bricks/kit'
import { describeFileIssue } from '../describe-file-issue'
import { type Binding, type Graph, MAX_PARAMETERS, type Parameter, parameterSchema } from '../graph'
import { updateParameters } from './update-parameters'
import { boundValue, isInText, isSameSetting, PLACEHOLDER } from './write-parameters'

type Setting = Pick<Binding, 'node' | 'path'>

/** Finds the parameter that fills a setting. */
export const parameterAt = ({ meta }: Graph, setting: Setting): Parameter | undefined =>
  meta.parameters?.find(({ settings }) => settings.some((binding) => isSameSetting(binding, setting)))

/** Derives a name for a parameter or a port from a label: “Max age” gives `maxAge`, or `maxAge2` if that is taken. */
export function freeName(label: string, taken: readonly string[]): string {
  const words =
    label
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .match(/[A-Za-z0-9_]+/g) ?? []
  const joined = words
    .map((word) => (word === word.toUpperCase() ? word.toLowerCase() : word))
    .map((word, at) => (at === 0 ? word.charAt(0).toLowerCase() : word.charAt(0).toUpperCase()) + word.slice(1))
    .join('')
  const base = (/^[a-z]/.test(joined) ? joined : `value${joined}`).slice(0, 36)
  let name = base
  for (let n = 2; taken.includes(name); n++) name = `${base}${n}`
  return name
}

/** Renames parameters, and their placeholders in the texts that they are in. */
export function renameParameters(parameters: readonly Parameter[], names: ReadonlyMap<string, string>): Parameter[] {
  const renameIn = (binding: Binding): Binding => {
    const own = new Set(parameters.flatMap((one) => (names.has(one.name) && isInText(one, binding) ? [one.name] : [])))
    const text = binding.text?.replace(PLACEHOLDER, (placeholder, name) => (own.has(name) ? `{{${names.get(name)}}}` : placeholder))
    return text === undefined ? binding : { ...binding, text }
  }
  const rename = (name: string) => names.get(name) ?? name
  return parameters.map((one) => ({
    ...one,
    name: rename(one.name),
    ...(one.dependsOn && { dependsOn: one.dependsOn.map(rename) }),
    settings: one.settings.map(renameIn),
  }))
}

/** Returns the names of all placeholders in a parameter’s texts. It cannot be renamed to one of them. */
export const placeholdersOf = ({ settings }: Parameter): string[] =>
  settings.flatMap(({ text = '' }) => [...text.matchAll(PLACEHOLDER)].flatMap(([, name]) => name ?? []))

/**
 * Adds a parameter, or replaces the one named `replaces`, and writes its default into its settings. A setting has one parameter, so it leaves
 * any other. @throws {Fault} `bad_parameter`.
 */
export function putParameter(graph: Graph, parameter: Parameter, replaces?: string): Graph {
  const { parameters = [] } = graph.meta
  const refuse = (message: string, remedy: string) => new Fault('bad_parameter', message, { remedy })
  const [issue] = parameterSchema.safeParse(parameter).error?.issues ?? []
  if (issue)
    throw refuse(describeFileIssue(issue, parameterSchema, parameter, 'the parameter'), 'Correct it, and save the parameter again.')
  if (parameters.some(({ name }) => name === parameter.name && name !== replaces))
    throw refuse(`There is already a parameter named “${parameter.name}”.`, 'Choose another name, or add the setting to that parameter.')
  const old = parameters.find(({ name }) => name === replaces)
  if (old && old.name !== parameter.name && placeholdersOf(old).includes(parameter.name))
    throw refuse(`A text that this parameter is in already uses {{${parameter.name}}}.`, 'Choose another name.')
  const isTaken = (binding: Binding) =>
    parameter.settings.some((own) => isSameSetting(own, binding) && (own.text === undefined || binding.text === undefined))
  const next = parameters
    .map((other) =>
      other === old ? { ...parameter, name: old.name } : { ...other, settings: other.settings.filter((binding) => !isTaken(binding)) },
    )
    .concat(old ? [] : [parameter])
    .filter(({ settings }) => settings.length > 0)
  if (next.length > MAX_PARAMETERS) throw refuse(`A workflow can have at most ${MAX_PARAMETERS} parameters.`, 'Remove one first.')
  return updateParameters(graph, old ? renameParameters(next, new Map([[old.name, parameter.name]])) : next, parameter.name)
}

/**
 * Removes a parameter. Its settings keep their values, also in a text that it shares with other parameters. That text is detached if it would
 * change, as when it becomes a URL and the other values would be encoded.
 */
export function removeParameter(graph: Graph, name: string): Graph {
  const { parameters = [] } = graph.meta
  const removed = parameters.filter((parameter) => parameter.name === name)
  const kept = parameters.filter((parameter) => parameter.name !== name)
  const next = kept.flatMap((parameter) => {
    const settings = parameter.settings.flatMap((one) => {
      const filled = one.text === undefined ? one : { ...one, text: String(boundValue(removed, parameter, one)) }
      return boundValue(kept, parameter, filled) === boundValue(parameters, parameter, one) ? [filled] : []
    })
    return settings.length > 0 ? [{ ...parameter, settings }] : []
  })
  return updateParameters(graph, next)
}

/** Detaches a setting from its parameters, and removes those that are left without settings. The setting keeps its value. */
export function detachSetting(graph: Graph, setting: Setting): Graph {
  const next = (graph.meta.parameters ?? []).flatMap((parameter) => {
    const settings = parameter.settings.filter((binding) => !isSameSetting(binding, setting))
    return settings.length > 0 ? [{ ...parameter, settings }] : []
  })
  return updateParameters(graph, next)
}

import { Fault } from '../../../bricks/kit'
import { type Binding, type Graph, MAX_PARAMETERS, type Parameter, parameterSchema } from '../graph'
import { withParameters } from './apply-parameters'
import { boundValue, PLACEHOLDER, sameJson } from './write-parameters'

type Setting = Pick<Binding, 'node' | 'path'>

const isSame = (a: Setting, b: Setting): boolean => a.node === b.node && sameJson(a.path, b.path)

/** Finds the parameter that fills a setting. */
export const parameterAt = ({ meta }: Graph, setting: Setting): Parameter | undefined =>
  meta.parameters?.find(({ settings }) => settings.some((binding) => isSame(binding, setting)))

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

/** Renames the placeholders in the texts of a parameter’s settings. */
export function renamePlaceholders(parameter: Parameter, names: ReadonlyMap<string, string>): Parameter {
  const rename = (text: string) => text.replace(PLACEHOLDER, (_, name) => `{{${names.get(name) ?? name}}}`)
  return { ...parameter, settings: parameter.settings.map((one) => (one.text === undefined ? one : { ...one, text: rename(one.text) })) }
}

/**
 * Adds a parameter, or replaces the one named `replaces`, and writes its default into its settings. A setting has one parameter, so it leaves
 * any other. @throws {Fault} `bad_parameter`.
 */
export function putParameter(graph: Graph, parameter: Parameter, replaces?: string): Graph {
  const { parameters = [] } = graph.meta
  const refuse = (message: string, remedy: string) => new Fault('bad_parameter', message, { remedy })
  const [issue] = parameterSchema.safeParse(parameter).error?.issues ?? []
  if (issue) throw refuse(`The parameter’s ${issue.path.join('.')} is not valid.`, issue.message)
  if (parameters.some(({ name }) => name === parameter.name && name !== replaces))
    throw refuse(`There is already a parameter named “${parameter.name}”.`, 'Choose another name, or add the setting to that parameter.')
  const isTaken = (binding: Binding) =>
    parameter.settings.some((own) => isSame(own, binding) && (own.text === undefined || binding.text === undefined))
  const next = parameters
    .map((other) => (other.name === replaces ? parameter : { ...other, settings: other.settings.filter((binding) => !isTaken(binding)) }))
    .concat(parameters.some(({ name }) => name === replaces) ? [] : [parameter])
    .filter(({ settings }) => settings.length > 0)
  if (next.length > MAX_PARAMETERS) throw refuse(`A workflow can have at most ${MAX_PARAMETERS} parameters.`, 'Remove one first.')
  const names = new Map(replaces === undefined ? [] : [[replaces, parameter.name]])
  return withParameters(
    graph,
    next.map((one) => renamePlaceholders(one, names)),
  )
}

/** Removes a parameter. Its settings keep their values, also in a text that it shares with other parameters. */
export function removeParameter(graph: Graph, name: string): Graph {
  const { parameters = [] } = graph.meta
  const removed = parameters.filter((parameter) => parameter.name === name)
  const next = parameters
    .filter((parameter) => parameter.name !== name)
    .map((parameter) => ({
      ...parameter,
      settings: parameter.settings.map((one) =>
        one.text === undefined ? one : { ...one, text: String(boundValue(removed, parameter, one)) },
      ),
    }))
  return withParameters(graph, next)
}

/** Detaches a setting from its parameters, and removes those that are left without settings. The setting keeps its value. */
export function detachSetting(graph: Graph, setting: Setting): Graph {
  const next = (graph.meta.parameters ?? []).flatMap((parameter) => {
    const settings = parameter.settings.filter((binding) => !isSame(binding, setting))
    return settings.length > 0 ? [{ ...parameter, settings }] : []
  })
  return withParameters(graph, next)
}

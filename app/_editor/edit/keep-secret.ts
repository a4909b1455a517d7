import { readSettings, secretReference } from '@/bricks/kit'
import { hostsOfSecret } from '@/bricks/kit/definition/permissions'
import {
  boundValue,
  type Catalogue,
  detachSetting,
  type Fix,
  findBrick,
  type Graph,
  parameterAt,
  parameterSchema,
  removeParameter,
  updateParameters,
} from '@/engine/core'
import type { Setting } from '../parameters/bindings'
import { editBoundText, templateAt } from '../parameters/bound-text'
import { pathIn, setConfig, valueAt } from './config'
import type { Edit } from './nodes'

/** The fix for a key that is written in a setting in plain text. */
export type KeepSecretFix = Extract<Fix, { kind: 'keep-secret' }>

const textAt = (graph: Graph, { node, path }: KeepSecretFix): string | undefined => {
  const config = graph.nodes.find(({ id }) => id === node)?.config
  const text = valueAt(config, pathIn(config, path))
  return typeof text === 'string' ? text : undefined
}

/** Returns the key as the source receives it, or undefined if the setting no longer exists. */
export function plaintextKey(graph: Graph, fix: KeepSecretFix): string | undefined {
  const text = textAt(graph, fix)
  const key = text?.slice(fix.from, fix.to)
  if (text === undefined || key === undefined || !URL.canParse(text)) return key
  try {
    // Workers percent-encode a secret when they put it into a URL, so it is stored decoded.
    return decodeURIComponent(key)
  } catch {
    return key
  }
}

/** Returns the hosts to which a brick sends a key. The key of one source must not be allowed for the hosts of the others. */
export function hostsOfKey(graph: Graph, fix: KeepSecretFix, catalogue: Catalogue): string[] {
  // The proposed name may already be used by another source.
  const name = 'KEY_TO_BE_STORED'
  const node = keepSecret(graph, { ...fix, name })?.graph.nodes.find(({ id }) => id === fix.node)
  const brick = node && findBrick(catalogue, node.brick, node.version)
  const config = brick && readSettings(brick, node.config).data
  return config ? hostsOfSecret(brick.permissions?.(config) ?? {}, name) : []
}

/** Writes the secret’s name in place of the key, also in the parameter that fills the setting. */
export function keepSecret(graph: Graph, fix: KeepSecretFix): Edit | undefined {
  const text = textAt(graph, fix)
  if (text === undefined || fix.to > text.length) return undefined
  const reference = secretReference(fix.name)
  const next = `${text.slice(0, fix.from)}${reference}${text.slice(fix.to)}`
  const setting = { node: fix.node, path: pathIn(graph.nodes.find(({ id }) => id === fix.node)?.config, fix.path) }
  const write = (into: Graph) => setConfig(into, fix.node, setting.path, next).graph
  const selection = [fix.node]

  if (templateAt(graph, setting) !== undefined) {
    // A value in a URL is percent-encoded, so the key’s parameter cannot hold the reference instead.
    const without = parametersInKey(graph, setting, fix).reduce(removeParameter, graph)
    return { graph: editBoundText(without, setting, next) ?? write(detachSetting(without, setting)), selection }
  }
  const parameter = parameterAt(graph, setting)
  if (!parameter?.choices) return { graph: write(graph), selection }
  const choices = parameter.choices
    .map((choice) => choice.replaceAll(text.slice(fix.from, fix.to), reference))
    .filter((choice) => parameterSchema.shape.choices.safeParse([choice]).success)
  const parameters = (graph.meta.parameters ?? []).map((one) => (one === parameter ? { ...one, choices, default: next } : one))
  return { graph: updateParameters(graph, parameters), selection }
}

/** The names of the parameters whose values overlap the key, in a setting that is a text with parameters. */
function parametersInKey(graph: Graph, setting: Setting, { from, to }: KeepSecretFix): string[] {
  const { parameters = [] } = graph.meta
  const template = templateAt(graph, setting) ?? ''
  return parameters.flatMap((parameter) => {
    const placeholder = `{{${parameter.name}}}`
    const offsetOf = (end: number) => String(boundValue(parameters, parameter, { ...setting, text: template.slice(0, end) })).length
    for (let at = template.indexOf(placeholder); at >= 0; at = template.indexOf(placeholder, at + 1))
      if (offsetOf(at) < to && offsetOf(at + placeholder.length) > from) return [parameter.name]
    return []
  })
}

import { boundValue, explainMisfit, type Graph, type Parameter, parameterSchema, updateParameters } from '@/engine/core'
import { readNumber } from '../inspector/widgets/numbers'
import { isWithin, type Setting } from './bindings'

/** Splitting at this puts the `{{name}}` placeholders and the references to secrets at the odd indices. */
const TOKENS = /(\{\{\w+\}\}|\{secret:[^{}]*\})/

const isAt = (binding: Setting, setting: Setting): boolean => isWithin(binding, setting) && binding.path.length === setting.path.length

/** Returns a setting’s text with its `{{name}}` placeholders, or undefined if no parameter fills a part of it. */
export const templateAt = ({ meta }: Graph, setting: Setting): string | undefined =>
  meta.parameters?.flatMap(({ settings }) => settings).find((binding) => isAt(binding, setting))?.text

/** Gives every parameter in a setting’s text the same new template. */
export const withTemplate = (parameters: readonly Parameter[], setting: Setting, text: string): Parameter[] =>
  parameters.map((parameter) => ({
    ...parameter,
    settings: parameter.settings.map((binding) => (binding.text !== undefined && isAt(binding, setting) ? { ...binding, text } : binding)),
  }))

/** Counts the occurrences of `part` outside a template’s placeholders. */
export const countPart = (template: string, part: string): number =>
  part === '' ? 0 : template.split(TOKENS).reduce((sum, piece, at) => sum + (at % 2 === 0 ? piece.split(part).length - 1 : 0), 0)

/** Replaces one occurrence of `part`, or all of them, with a parameter’s placeholder. */
export function replacePart(template: string, part: string, name: string, occurrence: number | 'all'): string {
  let seen = 0
  const replace = () => (occurrence === 'all' || seen++ === occurrence ? `{{${name}}}` : part)
  return template
    .split(TOKENS)
    .map((piece, at) => (at % 2 === 0 ? piece.replaceAll(part, replace) : piece))
    .join('')
}

/** Returns the value that is written as `part` in a template. In a URL, values are percent-encoded. */
export function valueOfPart(template: string, part: string): string {
  try {
    return /^https?:\/\//.test(template) ? decodeURIComponent(part) : part
  } catch {
    // An incomplete escape is taken literally.
    return part
  }
}

/**
 * Applies an edit to a text that contains parameters, and keeps them: an edit within a value changes that parameter, and any other edit changes
 * the text around them. Returns undefined if the setting has no such text, or the edit spans both.
 */
export function editBoundText(graph: Graph, setting: Setting, text: string): Graph | undefined {
  const { parameters = [] } = graph.meta
  const [any] = parameters
  const template = templateAt(graph, setting)
  if (template === undefined || !any) return undefined
  const render = (list: readonly Parameter[], source: string) => String(boundValue(list, any, { ...setting, text: source }))
  const whole = render(parameters, template)
  const pieces = template.split(/(\{\{\w+\}\})/)
  const offsets = [0, ...pieces.map((_, at) => render(parameters, pieces.slice(0, at + 1).join('')).length)]

  const candidates = pieces.flatMap((piece, at) => {
    const [before, after] = [whole.slice(0, offsets[at]), whole.slice(offsets[at + 1])]
    if (text.length < before.length + after.length || !text.startsWith(before) || !text.endsWith(after)) return []
    const edited = text.slice(before.length, text.length - after.length)
    const parameter = parameters.find(({ name }) => piece === `{{${name}}}`)
    if (!parameter) {
      const next = pieces.with(at, edited).join('')
      return [{ rank: 1, template: next, parameters: withTemplate(parameters, setting, next) }]
    }
    const typed = valueOfPart(template, edited)
    const value = parameter.type === 'number' ? readNumber(typed) : typed
    // An empty value is a step on the way to another one.
    if (value !== '' && explainMisfit(parameter, value)) return []
    // At the edge of a value, letters and digits extend it, and punctuation belongs to the text around it.
    const punctuation = (source: string) => source.replace(/[\w.-]/g, '').length
    const rank = punctuation(text) > punctuation(whole) ? 2 : 0
    return [{ rank, template, parameters: parameters.map((one) => (one === parameter ? { ...one, default: value } : one)) }]
  })
  const best = candidates.toSorted((a, b) => a.rank - b.rank).find((one) => render(one.parameters, one.template) === text)
  const isValid = best?.parameters.every((one) => parameterSchema.safeParse(one).success)
  return best && isValid ? updateParameters(graph, best.parameters) : undefined
}

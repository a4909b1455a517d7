import { type ConfigIssue, parseType } from '../kit'
import type { TextTemplateConfig } from './config'
import { refuseFormat } from './format'

/** A piece of a template: literal text, or the placeholder of an input. */
export type Piece = { text: string } | { name: string; format: string }

const PLACEHOLDER = /\\\{\{|\{\{([^{}]*)\}\}|\{\{/g

/** Splits a template into its pieces. `\{{` is an escape for literal braces. Returns undefined if a placeholder is not closed. */
export function parseTemplate(template: string): Piece[] | undefined {
  const pieces: Piece[] = []
  let from = 0
  for (const found of template.matchAll(PLACEHOLDER)) {
    const [whole, inside] = found
    pieces.push({ text: template.slice(from, found.index) })
    from = found.index + whole.length
    if (whole.startsWith('\\')) pieces.push({ text: '{{' })
    else if (inside === undefined) return undefined
    else pieces.push(parsePlaceholder(inside))
  }
  pieces.push({ text: template.slice(from) })
  return pieces
}

function parsePlaceholder(inside: string): Piece {
  const [name = '', ...format] = inside.split(':')
  return { name: name.trim(), format: format.join(':').trim() }
}

/** Reports unclosed or unknown placeholders, invalid formats and unused inputs. */
export function checkTemplate({ template, inputs }: TextTemplateConfig): ConfigIssue[] {
  const pieces = parseTemplate(template)
  if (!pieces) {
    return [{ code: 'bad_template', path: 'template', message: 'A “{{” is not closed by “}}”. For literal braces, write “\\{{”.' }]
  }
  const placeholders = pieces.filter((piece) => 'name' in piece)
  const names = Object.keys(inputs)
  const issues = placeholders.flatMap(({ name, format }): ConfigIssue[] => {
    const type = Object.hasOwn(inputs, name) ? inputs[name] : undefined
    if (type === undefined) return [unknownPlaceholder(template, name, names)]
    const reason = refuseFormat(parseType(type), format)
    return reason === undefined ? [] : [{ code: 'bad_template', path: 'template', message: `{{${name}:${format}}}: ${reason}` }]
  })
  const used = new Set(placeholders.map(({ name }) => name))
  const unused = names.filter((name) => !used.has(name))
  return [
    ...issues,
    ...unused.map(
      (name): ConfigIssue => ({
        code: 'unused_input',
        severity: 'warning',
        path: 'inputs',
        port: name,
        message: `The template has no {{${name}}}, so this input has no effect.`,
      }),
    ),
  ]
}

function unknownPlaceholder(template: string, name: string, names: readonly string[]): ConfigIssue {
  const suggestedName = names.length === 1 ? names[0] : names.find((each) => each.toLowerCase() === name.toLowerCase())
  const inputsHint = names.length === 0 ? 'The brick has no inputs' : `The inputs are: ${names.join(', ')}`
  return {
    code: 'unknown_placeholder',
    path: 'template',
    message: `There is no input named “${name}”. ${inputsHint}.`,
    ...(suggestedName === undefined || name === ''
      ? {}
      : {
          fix: {
            title: `Use {{${suggestedName}}}`,
            path: 'template',
            value: template.replace(/\{\{([^{}:]*)/g, (whole, inside: string) => (inside.trim() === name ? `{{${suggestedName}` : whole)),
          },
        }),
  }
}

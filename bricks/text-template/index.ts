import { defineBrick, Fault, type InputPort, type PortValues, parseType, truncate } from '../kit'
import { type TextTemplateConfig, textTemplateConfig } from './config'
import { formatValue } from './format'
import { migrate } from './migrate'
import { checkTemplate, parseTemplate } from './parse'

/** The length limit of the result. Longer texts belong in storage, not on a wire. */
const MAX_LENGTH = 200_000

export default defineBrick({
  id: 'text-template',
  version: 4,
  kind: 'transform',
  title: 'Text template',
  summary: 'Builds text from a template with placeholders.',
  keywords: ['string', 'concat', 'join', 'format', 'interpolate'],
  icon: 'type',
  needs: [],
  config: textTemplateConfig,
  inputs: ({ inputs }) => Object.fromEntries(Object.entries(inputs).map(([name, type]) => [name, portOf(name, type)])),
  outputs: { value: 'text' },
  check: ({ config }) => checkTemplate(config),
  data: { keepsWhole: () => true },
  migrate,
  summaryPhrase: ({ template }) => `write “${shorten(template)}”`,
  editor: {
    subtitle: ({ template }) => shorten(template),
    rows: ({ inputs }) => Object.entries(inputs).map(([label, value]) => ({ label, value })),
  },
  codes: {
    unknown_placeholder: {
      title: 'The placeholder has no input',
      cause: 'The template names an input that the brick does not have.',
      remedy: 'Correct the name in the template, or add an input of that name.',
    },
    bad_template: {
      title: 'The template is invalid',
      cause: 'A placeholder is not closed, or its format is not valid for the type of its input.',
      remedy: 'Write placeholders as {{name}} or {{name:2}}. The message lists the valid formats.',
    },
    unused_input: {
      title: 'An input is not used',
      cause: 'The template has no placeholder for this input.',
      remedy: 'Add {{name}} to the template, or remove the input.',
    },
    text_too_long: {
      title: 'The text is too long',
      cause: 'With its values filled in, the text is longer than 200,000 characters.',
      remedy: 'Remove long values from the template, or use their hash instead.',
    },
  },
  execute: ({ config, inputs }) => ({ value: renderTemplate(config, inputs) }),
})

const portOf = (name: string, type: string): InputPort => ({ title: name, accepts: [type] })

function renderTemplate({ template, inputs: types }: TextTemplateConfig, inputs: PortValues): string {
  let text = ''
  for (const piece of parseTemplate(template) ?? []) {
    text += 'text' in piece ? piece.text : renderPlaceholder(piece, types, inputs)
    // The length is checked after each piece, because a thousand placeholders for one long value could exhaust memory.
    if (text.length > MAX_LENGTH)
      throw new Fault('text_too_long', `The text has more than ${MAX_LENGTH} characters.`, {
        remedy: 'Remove long values from the template, or use their hash instead.',
      })
  }
  return text
}

function renderPlaceholder(
  { name, format }: { name: string; format: string },
  types: TextTemplateConfig['inputs'],
  inputs: PortValues,
): string {
  const type = Object.hasOwn(types, name) ? types[name] : undefined
  if (type === undefined) throw new Fault('bad_template', `No input is called “${name}”.`, { remedy: 'Correct the name in the template.' })
  const value = inputs[name]
  if (value === undefined) throw new Fault('input_missing', `No value arrived at “${name}”.`, { remedy: `Wire a value to ${name}.` })
  return formatValue(name, parseType(type), format, value)
}

const shorten = (template: string): string => {
  const line = template.trim().replace(/\s+/g, ' ')
  return line.length > 48 ? `${truncate(line, 47)}…` : line
}

import { PORT_RULES } from './port-rules.mjs'
import { genericOf, kindExpression, kindOf, probePorts } from './probe-ports.mjs'
import { docComment, key, literal, typeOfObject, typeOfSchema } from './settings.mjs'

/**
 * @typedef {import('./probe-ports.mjs').Brick} Brick
 * @typedef {import('./probe-ports.mjs').Probe} Probe
 * @typedef {import('./port-rules.mjs').PortRule} PortRule
 * @typedef {typeof import('./tools')} Tools
 */

const HEADER = `// Written by "npm run generate" from the catalogue. Do not edit.
import { type Brick, brickFactory, type MigratedBrick } from './brick'
import type { DeclaredInputs, Dynamic, DynamicInputs, DynamicPorts, Input, InputsArgument, KindFor, KindOf, Numbered, Output, ReaderOutputs, ValueKind } from './ports'
`
const BRICKS_DOCS = docComment(
  '',
  'Every built-in brick, by name and version. The settings of an earlier version are migrated when the workflow is read.',
  '@example',
  "flow.add('agree', bricks.median.v1({ maxDispersion: '2' }, { value: oracle.price }))",
)
const CONFIRMED_DOCS = docComment(
  '',
  'The setting `confirmed` of CSV, XML and JSON select, as `confirmSource` and `phat confirm` return it.',
)

/** Renders engine/sdk/bricks.gen.ts: one function for each version of each brick. Only today’s is typed. @param {readonly Brick[]} bricks @param {Tools} tools */
export function renderSdkBricks(bricks, tools) {
  /** @type {string[]} */
  const interfaces = []
  const members = []
  const factories = []
  for (const brick of bricks) {
    const name = tools.brickName(brick.id)
    const signature = renderSignature(brick, tools, (body) => {
      interfaces.push(`interface ${genericOf(name)}Settings${body}\n`)
      return `${genericOf(name)}Settings`
    })
    const versions = Array.from({ length: brick.version }, (_, at) => at + 1)
    const deprecated = docComment('    ', `@deprecated Use \`v${brick.version}\`. \`phat upgrade FILE\` says what to edit.`)
    const methods = [
      ...versions.slice(0, -1).map((version) => `${deprecated}    v${version}: MigratedBrick\n`),
      `${docComment('    ', brick.summary)}    v${brick.version}${signature}\n`,
    ]
    members.push(`${docComment('  ', `${brick.title}: ${brick.summary}`)}  readonly ${name}: {\n${methods.join('')}  }\n`)
    factories.push(`  ${name}: { ${versions.map((version) => `v${version}: brickFactory('${brick.id}', ${version})`).join(', ')} },\n`)
  }
  const catalogue = `${BRICKS_DOCS}export const bricks: Bricks = {\n${factories.join('')}}\n`
  const confirmed = bricks.map((brick) => tools.settingsSchema(brick).properties?.confirmed).find(Boolean)
  interfaces.push(`${CONFIRMED_DOCS}export interface Confirmed ${typeOfSchema(confirmed)}\n`)
  const list = bricks
    .toSorted((a, b) => b.version - a.version)
    .map((brick) => tools.settingsSchema(brick).properties?.confirmedList)
    .find(Boolean)
  interfaces.push(`/** The setting \`confirmedList\` of Safe calls. */\nexport interface ConfirmedList ${typeOfSchema(list)}\n`)
  return [HEADER, catalogue, `export interface Bricks {\n${members.join('')}}\n`, ...interfaces].join('\n')
}

/** @param {Brick} brick @param {Tools} tools @param {(body: string) => string} declare names the interface of the settings */
function renderSignature(brick, tools, declare) {
  const schema = tools.settingsSchema(brick)
  const fields = Object.fromEntries(
    Object.entries(schema.properties ?? {}).flatMap(([name, field]) => (typeof field === 'object' ? [[name, field]] : [])),
  )
  const choices = Object.fromEntries(
    Object.entries(fields).flatMap(([name, field]) =>
      field.enum ? [[name, field.enum]] : field.type === 'boolean' ? [[name, [true, false]]] : [],
    ),
  )
  const declaredRule = PORT_RULES[brick.id]
  const by = (declaredRule?.by ?? []).filter((name) => name in choices)
  const rule = { ...(declaredRule ?? (typeof brick.outputs === 'function' ? { fixed: [] } : {})), by }
  const text = declaredRule?.jsonWithout
  const probes = probePorts(brick, { ...choices, ...(text && { [text]: ['a'] }) }, text ? [text, ...by] : by, tools)
  const custom = declaredRule?.inputs ?? (typeof brick.inputs === 'function' && !declaredRule ? 'DynamicInputs' : undefined)

  // The setting `confirmed` replaces all others of a reader, and so decides its outputs.
  const outputs = fields.confirmed ? `ReaderOutputs<Source, ${renderOutputs(probes, rule)}>` : renderOutputs(probes, rule)
  const passesValue = /\bK\b/.test(outputs)
  const inputs = renderInputs(probes, by, custom, passesValue, tools)
  const generics = [...by, ...(rule.generics ?? [])]
    .filter((name) => new RegExp(`\\b${genericOf(name)}\\b`).test(inputs.type + outputs))
    .map((name) => {
      const type = typeOfSchema(fields[name])
      return { name, generic: genericOf(name), type, initial: fields[name]?.default === undefined ? type : literal(fields[name].default) }
    })
  if (fields.confirmed) generics.push({ name: 'confirmed', generic: 'Source', type: 'Confirmed | undefined', initial: 'undefined' })
  const list = (/** @type {string[]} */ items) => (items.length > 0 ? `<${items.join(', ')}>` : '')
  const names = list(generics.map(({ generic }) => generic))
  const settings = declare(`${names} ${typeOfObject(schema, '', Object.fromEntries(generics.map(({ name, generic }) => [name, generic])))}`)
  const parameters = generics.map(({ generic, type, initial }) => `const ${generic} extends ${type} = ${initial}`)
  if (passesValue) parameters.push(`K extends ${acceptedKinds(probes, 'value')} = Dynamic`)

  const isComputed = custom !== undefined && custom !== 'DynamicInputs'
  const inputsArgument = isComputed ? `...inputs: InputsArgument<${inputs.type}>` : `inputs${inputs.isRequired ? '' : '?'}: ${inputs.type}`
  const needsSettings = inputs.isRequired || isComputed || (schema.required ?? []).length > 0
  const args = [`settings${needsSettings ? '' : '?'}: ${settings}${names}`, ...(inputs.type ? [inputsArgument] : [])]
  return `${list(parameters)}(${args.join(', ')}): Brick<${outputs}>`
}

/** The union of the kinds that an input takes. @param {Probe[]} probes @param {string} port */
function acceptedKinds(probes, port) {
  const kinds = [...new Set(probes.flatMap(({ inputs }) => inputs[port]?.accepts.map(kindOf) ?? []))]
  return kinds.includes('any') ? 'ValueKind' : kinds.map(literal).join(' | ') || undefined
}

/**
 * An input is required only if all settings require it.
 * @param {Probe[]} probes @param {string[]} by @param {string | undefined} custom replaces the inputs other than `run`
 * @param {boolean} passesValue whether an output has the kind `K` of the input `value` @param {Tools} tools
 */
function renderInputs(probes, by, custom, passesValue, { typeableTypes }) {
  const names = [...new Set(probes.flatMap(({ inputs }) => Object.keys(inputs)))].filter((port) => !custom || port === 'run')
  const ports = names.map((port) => {
    const specs = probes.flatMap(({ inputs }) => inputs[port] ?? [])
    const isRequired = specs.length === probes.length && specs.every(({ optional }) => !optional)
    const kind = passesValue && port === 'value' ? 'K' : kindExpression(probes, by, (equal) => acceptedKinds(equal, port))
    const type = `${specs.some((spec) => typeableTypes(spec).length > 0) ? 'Input' : 'Output'}<${kind}>`
    return { isRequired, text: isRequired ? `${key(port)}: ${type}` : `${key(port)}?: ${type} | undefined` }
  })
  const own = ports.length > 0 ? [`{ ${ports.map(({ text }) => text).join('; ')} }`] : []
  return { type: [...own, ...(custom ? [custom] : [])].join(' & '), isRequired: ports.some(({ isRequired }) => isRequired) }
}

/** @param {Probe[]} probes @param {PortRule & { by: string[] }} rule */
function renderOutputs(probes, { by, outputs: custom, fixed, jsonWithout, dynamicWhen = {} }) {
  if (custom) return custom
  const names = [...new Set(probes.flatMap(({ outputs = {} }) => Object.keys(outputs)))].filter((port) => fixed?.includes(port) ?? true)
  const ports = names.map((port) => {
    const kind = kindExpression(probes, by, (equal) => {
      const seen = equal.filter(({ outputs }) => outputs?.[port] !== undefined)
      const kinds = new Set(seen.map(({ outputs }) => outputs?.[port]))
      const [first] = kinds
      if (!fixed && equal.some(({ outputs }) => !outputs)) return 'Dynamic'
      if (first === undefined) return undefined
      // A list is a list whatever its items are.
      if (first !== 'list' && Object.entries(dynamicWhen).some(([name, value]) => seen[0]?.config[name] === value)) return 'Dynamic'
      if (kinds.size === 1) return literal(first)
      return seen.every(({ outputs, valueKind }) => outputs?.[port] === valueKind) ? 'K' : 'Dynamic'
    })
    const text = jsonWithout && genericOf(jsonWithout)
    return `${key(port)}: Output<${text ? `'' extends ${text} ? KindFor<${text}, { '': 'json' }> : ${kind}` : kind}>`
  })
  const own = ports.length > 0 ? [`{ ${ports.join('; ')} }`] : []
  return [...own, ...(fixed ? ['DynamicPorts'] : [])].join(' & ') || 'Record<never, never>'
}

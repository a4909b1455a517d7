import { parseArgs } from 'node:util'
import { compilePath, Fault, formatType, type InputPort, isLosslessNumber, type Json } from '../../../bricks/kit'
import { readInput } from '../../analysis/dry-run/read-input'
import { tryBrick } from '../../analysis/dry-run/try-brick'
import { type Command, EXIT, UsageError } from '../command'
import { readJson } from '../read-graph'
import { printJson } from '../terminal/print-json'
import { typesOf } from './brick'

/** `phat eval`: a path or a formula over a file, exactly as bricks evaluate them. */
export const command: Command = {
  help: `phat eval --path PATH --json-file FILE
phat eval --formula EXPR [--inputs FILE] [--types JSON] [--json]

--path     a JSONPath (RFC 9535); prints the matches as a JSON array, without losing digits
--formula  an expression over named inputs; prints its value as JSON, with decimals as strings
--inputs   an object that maps names to values; “-” reads standard input
--types    the wire types of inputs whose values are ambiguous: '{"price":"price(ETH/USD)"}'
--json     print {ok, type, value}, or {ok: false, fault}
Exit 0: success. 1: the path or the formula is invalid. 3: it failed on this input.`,
  async run(args) {
    const { values } = parseArgs({
      args,
      options: {
        path: { type: 'string' },
        'json-file': { type: 'string' },
        formula: { type: 'string' },
        inputs: { type: 'string' },
        types: { type: 'string' },
        json: { type: 'boolean' },
      },
    })
    const json = values.json ?? false
    if (values.path !== undefined && values.formula === undefined) {
      if (values['json-file'] === undefined) throw new UsageError('Specify the JSON file with --json-file.')
      return printResult(json, evaluatePath(values.path, await readJson(values['json-file'])))
    }
    if (values.formula === undefined || values.path !== undefined) throw new UsageError('Specify either --path or --formula.')
    const inputs = values.inputs === undefined ? {} : await readJson(values.inputs)
    return printResult(json, await evaluateFormula(values.formula, inputs, typesOf(values.types)))
  },
}

type EvalResult = { ok: true; print: string; json: unknown } | { ok: false; fault: Fault }

function evaluatePath(path: string, document: Json): EvalResult {
  try {
    const value = compilePath(path).selectInOrder(document)
    return { ok: true, print: printJson(value), json: value }
  } catch (error) {
    return { ok: false, fault: Fault.from(error) }
  }
}

const ANY_PORT: InputPort = { title: 'Input', accepts: ['any'] }

async function evaluateFormula(expression: string, inputs: Json, types: Record<string, string>): Promise<EvalResult> {
  try {
    const { default: formula } = await import('../../../bricks/formula')
    if (typeof inputs !== 'object' || inputs === null || Array.isArray(inputs) || isLosslessNumber(inputs))
      throw new Fault('bad_input', 'The inputs must be an object that maps names to values.', { remedy: 'Write {"price": "3482.24"}.' })
    const given = Object.entries(inputs as Record<string, Json>)
    const typed = given.flatMap(([name, value]) => {
      const type = (Object.hasOwn(types, name) ? types[name] : undefined) ?? formatType(readInput(name, ANY_PORT, value).type)
      // A formula cannot read JSON, so such fields are not offered as variables.
      return type === 'json' ? [] : [{ name, value, type }]
    })
    const named = Object.fromEntries(typed.map(({ name, type }) => [name, type]))
    const result = await tryBrick({
      brick: formula,
      config: { expression, inputs: named },
      inputs: Object.fromEntries(typed.map(({ name, value }) => [name, value])),
      types: named,
      nowMs: 0,
      http: NO_HTTP,
    })
    if (!result.ok) return { ok: false, fault: new Fault(result.fault.code, result.fault.message, result.fault) }
    const value = result.outputs.result
    return { ok: true, print: printJson(value), json: { ok: true, type: result.types.result, value } }
  } catch (error) {
    return { ok: false, fault: Fault.from(error) }
  }
}

const NO_HTTP = { request: () => Promise.reject(new Error('A formula cannot make requests.')) }

const USER_ERROR_CODES = new Set(['bad_path', 'bad_formula', 'bad_config', 'bad_input', 'type_mismatch'])

function printResult(json: boolean, result: EvalResult): number {
  if (result.ok) {
    console.log(json ? printJson(result.json) : result.print)
    return EXIT.ok
  }
  const { fault } = result
  if (json) console.log(JSON.stringify({ ok: false, fault }))
  else console.error(`${fault.message}\n${fault.remedy}`)
  return USER_ERROR_CODES.has(fault.code) ? EXIT.different : EXIT.refused
}

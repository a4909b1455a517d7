import { amountOf, type ConfigIssue, canonicalJson, Fault, type InputPort, type Json, type PortValues, type Value } from '..'
import type { ExecuteContext } from '../definition/execute'
import { MAX_CODE_BYTES, type ScriptConfig } from './config'
import { readsClock, usesMathRandom } from './uses-math-random'

/** The parts of a definition that Script and Stateful script share. */
export const scriptDefinition = {
  inputs: ({ inputs }: ScriptConfig) => Object.fromEntries(Object.entries(inputs).map(([name, type]) => [name, portOf(name, type)])),
  outputs: ({ config }: { config: ScriptConfig }) => ({ value: config.output }),
  check: ({ config }: { config: ScriptConfig }) => checkCode(config),
  randomness: { enablingSetting: ({ code }: ScriptConfig) => (usesMathRandom(code) ? 'code' : undefined) },
  data: { readsClock: ({ code }: ScriptConfig) => readsClock(code) },
  limits: ({ gas }: ScriptConfig) => ({ timeMs: Math.ceil(gas / UNITS_PER_MS) }),
  editor: {
    subtitle: ({ code }: ScriptConfig) => firstLine(code),
    rows: ({ inputs, output }: ScriptConfig) => [
      ...Object.entries(inputs).map(([label, value]) => ({ label, value })),
      { label: 'Result', value: output },
    ],
  },
}

/** Runs a brick's code in the sandbox. `extraInputs` are passed to the code beside the values of the ports. */
export async function runScript(
  { config, inputs, host, nowMs, trigger }: ExecuteContext<ScriptConfig, 'script'>,
  extraInputs: Record<string, Json> = {},
) {
  const { code, language, gas } = config
  // The seed is the same for every worker, and differs between runs.
  const seed = canonicalJson([trigger, code])
  return host.script.run({ code, language, gas, nowMs, seed, inputs: { ...readInputs(config, inputs), ...extraInputs } })
}

/** The gas that a slow machine executes per millisecond. */
const UNITS_PER_MS = 100_000

/** A plain decimal port also takes a price, as its amount. */
const portOf = (name: string, type: string): InputPort => ({ title: name, accepts: type === 'decimal' ? ['decimal', 'price'] : [type] })

function readInputs({ inputs: types }: ScriptConfig, inputs: PortValues): Record<string, Json> {
  return Object.fromEntries(Object.entries(types).map(([name, type]) => [name, readInput(name, type, inputs[name])]))
}

function readInput(name: string, type: string, value: Value | undefined): Json {
  if (value === undefined) throw new Fault('input_missing', `No value arrived for “${name}”.`, { remedy: 'Wire a value to this port.' })
  // Every wire value is already JSON, so a price is passed as an ordinary object.
  return type === 'decimal' ? (amountOf(value) ?? value) : value
}

function checkCode({ code }: ScriptConfig): ConfigIssue[] {
  const issue = (message: string): ConfigIssue[] => [{ code: 'bad_script', path: 'code', message }]
  if (code.trim() === '') return issue('The script is empty. Write function main(inputs) { … }, or statements that end with return.')
  if (new TextEncoder().encode(code).length > MAX_CODE_BYTES) return issue('The code is longer than 20 KB. Split it over two bricks.')
  if (!/\b(?:return|main)\b/.test(code)) return issue('The script returns nothing. End with return, or write function main(inputs) { … }.')
  return []
}

function firstLine(code: string): string {
  const lines = code.split('\n').map((line) => line.trim())
  return lines.find((line) => line !== '' && !line.startsWith('function main')) ?? lines[0] ?? ''
}

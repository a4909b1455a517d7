import { type ConfigIssue, defineBrick, Fault, parseLossless, writeJson } from '../kit'
import { isJsonObject } from '../kit/json/json-fields'
import { type ScriptConfig, scriptConfig } from '../kit/script/config'
import { readResult } from '../kit/script/result'
import { runScript, scriptDefinition } from '../kit/script/shared'
import { migrate } from './migrate'

export const MAX_STATE_CHARACTERS = 16_384

const config = scriptConfig.extend({
  code: scriptConfig.shape.code
    .unwrap()
    .default('function main({ value, state }) {\n  return { value: state ?? value, state: value }\n}\n')
    .meta({
      title: 'Code',
      widget: 'code',
      language: 'javascript',
      description: 'main receives its inputs and “state”, which is null in the first run. It returns { value, state }.',
    }),
})

export default defineBrick({
  id: 'stateful-script',
  version: 2,
  kind: 'state',
  title: 'Stateful script',
  summary: 'Runs your code on agreed values, and stores its state for the next run.',
  keywords: ['code', 'javascript', 'static data', 'persist', 'memory'],
  icon: 'code',
  needs: ['script'],
  config,
  ...scriptDefinition,
  stateful: true,
  state: { code: ({ code }) => code, storesSpelling: () => true },
  check: ({ config }) => [...scriptDefinition.check({ config }), ...checkInputNames(config)],
  migrate,
  summaryPhrase: () => 'run code that keeps state between runs',
  codes: {
    script_state: {
      title: 'The script’s state cannot be stored',
      cause: 'The script did not return { value, state }, or its state is longer than 16,384 characters of JSON.',
      remedy: 'Return both fields, and drop old entries from the state.',
    },
  },
  async execute(context) {
    const { state, remember } = context
    const { value: returned } = await runScript(context, { state: typeof state === 'string' ? parseLossless(state) : null })
    if (!isJsonObject(returned) || returned.value === undefined || returned.state === undefined)
      throw new Fault('script_state', 'The script did not return an object with the fields “value” and “state”.', {
        remedy: 'End with return { value, state }. Use null for a field that is empty.',
      })
    // The state is stored as text, because stored objects get sorted keys and code drops its oldest entries by key order.
    const next = writeJson(returned.state)
    if (next.length > MAX_STATE_CHARACTERS)
      throw new Fault('script_state', `The state has ${next.length} characters of JSON; the limit is ${MAX_STATE_CHARACTERS}.`, {
        remedy: 'Drop old entries in the code, for example with seen.slice(-200).',
      })
    const value = readResult(returned.value, context)
    remember(next)
    return { value }
  },
})

const checkInputNames = ({ inputs }: ScriptConfig): ConfigIssue[] =>
  Object.hasOwn(inputs, 'state')
    ? [{ code: 'bad_value', path: 'inputs', message: 'The name “state” is reserved for the stored state. Rename this input.' }]
    : []

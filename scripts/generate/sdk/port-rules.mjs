/**
 * @typedef {object} PortRule How the types of `bricks` follow ports that are a function of settings or inputs.
 * @property {string[]} [by] Choice settings whose value selects a port’s kind. The generator finds the kinds by calling the brick.
 * @property {Record<string, string>} [dynamicWhen] A value of such a setting for which free text decides the outputs’ kinds.
 * @property {string} [jsonWithout] A text setting without which the output is JSON.
 * @property {string[]} [generics] Other settings whose literal type `inputs` or `outputs` uses, under its capitalised name (`output` is `Out`).
 * @property {string} [inputs] The type of the inputs other than `run`, if calling the brick cannot reveal it.
 * @property {string} [outputs] The same for the outputs.
 * @property {string[]} [fixed] The outputs that always exist, for a brick whose other outputs are named by free text.
 */

const DYNAMIC_INPUTS = 'DynamicInputs'
const declared = (/** @type {string} */ more = '') => `DeclaredInputs<NoInfer<Inputs>${more}>`
const SCRIPT = { generics: ['inputs', 'output'], inputs: declared(", 'price'"), outputs: '{ value: Output<KindOf<Out>> }' }

/**
 * The bricks that need only an empty rule: their ports and kinds follow from choice settings and input kinds alone, and no setting needs to
 * be tracked.
 */
const PLAIN = `bound chain-threshold change collect counter dedupe deviation ewma http-fetch identical loop max-age mean-trimmed median mode
  on-failure once parse-number pick-one previous price-oracle rate-limit round twap union units`

/**
 * The rules by brick id. A brick without one keeps its constant ports, and takes and gives any port where it computes them. That is always
 * safe, so a new brick needs no rule.
 * @type {Record<string, PortRule>}
 */
export const PORT_RULES = {
  ...Object.fromEntries(PLAIN.split(/\s+/).map((id) => [id, {}])),
  'chain-event': { fixed: ['run', 'transaction', 'block', 'time', 'hash'] },
  constant: { generics: ['type'], outputs: '{ value: Output<KindOf<Type>> }' },
  convert: { by: ['to'], outputs: "{ value: Output<To extends 'rate' | 'inverse' ? K : To extends 'price' ? 'price' : 'decimal'> }" },
  csv: { by: ['take', 'as'], generics: ['column'], jsonWithout: 'column', fixed: ['value'] },
  decode: {
    by: ['format'],
    outputs:
      "Format extends 'abi' | 'scale' ? DynamicPorts : { value: Output<KindFor<Format, { json: 'json'; ss58: 'address'; address: 'address'; utf8: 'text' }>> }",
  },
  encode: { by: ['format'], inputs: DYNAMIC_INPUTS },
  'evm-read': { inputs: DYNAMIC_INPUTS, fixed: ['block', 'time', 'hash'] },
  fallback: { generics: ['count'], inputs: "Numbered<'value', NoInfer<Count>, Input>" },
  'feed-read': { by: ['gives'] },
  'for-each': { generics: ['items'], outputs: "Numbered<'item', Items, Output<Dynamic>> & { count: Output<'decimal'> }" },
  formula: { generics: ['inputs'], inputs: declared(", 'price'"), outputs: '{ result: Output<Dynamic> }' },
  hash: { by: ['of'] },
  'json-select': { by: ['take', 'as'], dynamicWhen: { as: 'same' } },
  list: { by: ['operation'] },
  lookup: { by: ['as'] },
  merge: {
    by: ['give'],
    generics: ['count'],
    inputs: "Numbered<'value', NoInfer<Count>, Give extends 'signal' ? Output<'signal'> : Input>",
  },
  random: { by: ['result'] },
  'regex-extract': { by: ['take'] },
  request: { fixed: ['run', 'request'] },
  script: SCRIPT,
  sources: { inputs: `Partial<Record<\`quote\${string}\`, Input<'price'>>>` },
  'stateful-script': SCRIPT,
  'storage-read': { by: ['expect'] },
  'storage-write': { by: ['to'] },
  'substrate-event': { fixed: ['run', 'event', 'eventIndex', 'block', 'time', 'hash'] },
  'substrate-read': { inputs: DYNAMIC_INPUTS, fixed: ['block', 'time', 'hash'] },
  switch: { generics: ['cases'], outputs: "{ [Case in Cases[number]['name'] | 'otherwise']: Output<'signal'> }" },
  'text-template': { generics: ['inputs'], inputs: declared() },
  time: { by: ['mode', 'as'] },
  form: { fixed: ['run', 'time'] },
  webhook: { fixed: ['run', 'time'] },
  xml: { by: ['take', 'as'], generics: ['path'], jsonWithout: 'path', fixed: ['value'] },
}

import {
  type AbiFunction,
  type AbiParameter,
  type Address,
  decodeAbiParameters,
  getAddress,
  type Hex,
  keccak256,
  slice,
  stringToHex,
} from 'viem'

/** A transaction that a Safe makes. With `method`, the Transaction Builder shows its arguments by name. */
export interface SafeTransaction {
  to: Address
  data: Hex
  method?: AbiFunction
}

/** Transactions that a Safe’s owners sign and execute together. `chain` is a CAIP-2 id. */
export interface SafeBatch {
  chain: string
  safe: Address
  name: string
  description: string
  transactions: readonly SafeTransaction[]
}

/** Returns the text of a file that Safe’s Transaction Builder imports. */
export function formatBatchFile({ chain, safe, name, description, transactions }: SafeBatch, createdAt: number): string {
  const meta = { name, description, createdFromSafeAddress: getAddress(safe) }
  const file = {
    version: '1.0',
    chainId: chain.replace('eip155:', ''),
    createdAt,
    meta,
    transactions: transactions.map(toBuilderTransaction),
  }
  return `${JSON.stringify({ ...file, meta: { ...meta, checksum: checksumOf(file) } }, null, 2)}\n`
}

/** The Builder warns that a file was changed unless it has this checksum. It leaves out the name, because a batch can be renamed. */
export const checksumOf = (file: { meta: object }): Hex =>
  keccak256(stringToHex(serialize({ ...file, meta: { ...file.meta, name: null } })))

function serialize(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(serialize).join(',')}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
  return `{${JSON.stringify(entries.map(([key]) => key))}${entries.map(([, entry]) => `${serialize(entry)},`).join('')}}`
}

/** The Builder shows only hex for a transaction with `data`. Without it, it shows the arguments and encodes them itself. */
export function toBuilderTransaction({ to, data, method }: SafeTransaction) {
  const common = { to: getAddress(to), value: '0' }
  if (!method) return { ...common, data }
  const { name, inputs } = method
  const values = decodeAbiParameters(inputs, slice(data, 4))
  const texts = inputs.map((input, index) => {
    const value = toJson(input, values[index])
    return [input.name, typeof value === 'string' ? value : JSON.stringify(value)]
  })
  return { ...common, data: null, contractMethod: { name, inputs, payable: false }, contractInputsValues: Object.fromEntries(texts) }
}

/** The Builder reads tuples with `JSON.parse`. So integers must be strings to stay exact, and booleans must not be: "false" is truthy. */
function toJson(parameter: AbiParameter, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((element) => toJson(parameter, element))
  if (!('components' in parameter)) return typeof value === 'boolean' ? value : String(value)
  const fields = new Map(Object.entries(value ?? {}))
  return parameter.components.map((component) => toJson(component, fields.get(component.name ?? '')))
}

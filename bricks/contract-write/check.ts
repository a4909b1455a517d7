import type { ConfigIssue, InputTypes, WireType } from '../kit'
import { readFunction } from '../kit/abi/write-signature'
import type { Shape } from '../kit/codec/shape'
import type { ScalableInteger } from '../kit/definition/editor'
import { titleOf } from '../kit/type-facts/display'
import type { ContractWriteConfig } from './config'
import { parametersOf } from './encode'
import { isNeverScaled, isScaledId, isTokenAmount } from './ids'

/** An integer among the call’s arguments. */
interface Integer {
  /** Such as `orders.price`. */
  path: string
  port: string
  shape: Shape & { kind: 'integer' }
  /** The wire type that supplies it, if known. */
  type: WireType | undefined
}

/** The decimals of most tokens, and the default of OpenZeppelin’s ERC20. */
const TOKEN_DECIMALS = 18

const integersOf = (config: ContractWriteConfig, inputs: InputTypes): Integer[] =>
  parametersOf(config).flatMap(({ name, shape }) => integersIn(name, name, shape, inputs[name]))

/** Lists the integers that decimals can be meant for, which ids and times are not. */
export const scalableIntegersOf = (config: ContractWriteConfig, inputs: InputTypes): ScalableInteger[] =>
  integersOf(config, inputs)
    .filter(({ path, type }) => !isNeverScaled(path) && type?.kind !== 'time')
    .map(({ path, port, type }) => ({
      path,
      port,
      mayHaveFraction: type?.kind === 'price' || (type?.kind === 'decimal' && type.scale !== 0),
    }))

type Amount = Extract<WireType, { kind: 'price' | 'decimal' }>

const fixWith = (decimals: number, path: string, { decimalsOf }: ContractWriteConfig) => ({
  title: `Write it with ${decimals} decimals`,
  path: 'decimalsOf',
  value: { ...decimalsOf, [path]: decimals },
})

/** Only the contract knows its decimals, so none are proposed unless the amount has its own. */
function askForDecimals(
  path: string,
  amount: Amount,
  config: ContractWriteConfig,
): Pick<ConfigIssue, 'path' | 'message' | 'fix'> | undefined {
  if (isNeverScaled(path)) return undefined
  const scale = amount.kind === 'decimal' ? amount.scale : undefined
  return {
    path: `decimalsOf.${path}`,
    message: `Enter the decimals of “${path}”, which receives a ${titleOf(amount)}. Use 0 for whole numbers.`,
    ...(scale !== undefined && { fix: fixWith(scale, path, config) }),
  }
}

/** Reports decimals that match no integer, amounts without decimals, and ids with decimals. */
export function checkDecimals(config: ContractWriteConfig, inputs: InputTypes): ConfigIssue[] {
  const integers = integersOf(config, inputs)
  const paths = new Set(integers.map(({ path }) => path))
  const unknown = Object.keys(config.decimalsOf)
    .filter((path) => !paths.has(path))
    .map(
      (path): ConfigIssue => ({
        code: 'unknown_parameter',
        severity: 'warning',
        path: 'decimalsOf',
        message: `No integer parameter is named “${path}”, so its decimals have no effect.`,
      }),
    )
  return [...unknown, ...integers.flatMap((integer) => checkInteger(integer, config))]
}

function checkInteger({ path, port, shape, type }: Integer, config: ContractWriteConfig): ConfigIssue[] {
  const { decimalsOf, mode, signature } = config
  const issueBase = { severity: 'warning', path: 'decimalsOf', port } as const
  const decimals = Object.hasOwn(decimalsOf, path) ? decimalsOf[path] : undefined
  if (decimals === undefined) {
    if (mode === 'function' && type?.kind === 'decimal' && type.unit === undefined && isTokenAmount(signature, path))
      return [
        {
          ...issueBase,
          code: 'decimals_unset',
          message: `“${path}” is a token amount, which contracts count in base units. Without decimals, 25 is written as 25 base units, not 25 tokens. Most tokens have ${TOKEN_DECIMALS} decimals; set 0 to write it unscaled.`,
          fix: fixWith(TOKEN_DECIMALS, path, config),
        },
      ]
    const question = isAmount(type) && askForDecimals(path, type, config)
    return question ? [{ ...issueBase, code: 'decimals_unset', ...question }] : []
  }
  if (type?.kind === 'time' || !isScaledId(path, shape, decimals)) return []
  const { [path]: _, ...others } = decimalsOf
  return [
    {
      ...issueBase,
      code: 'id_scaled',
      message: `“${path}” looks like an id or a count, but has ${decimals} decimals: 7 is written as 7${'0'.repeat(decimals)}.`,
      fix: { title: `Write ${path} unscaled`, path: 'decimalsOf', value: others },
    },
  ]
}

const isAmount = (type: WireType | undefined): type is Amount =>
  type?.kind === 'price' || (type?.kind === 'decimal' && type.unit !== undefined && type.scale !== 0)

/** Lists the integers within a shape, each with the wire type that supplies it. */
function integersIn(path: string, port: string, shape: Shape, given: WireType | undefined): Integer[] {
  const type = given?.kind === 'optional' ? given.of : given
  switch (shape.kind) {
    case 'integer':
      return [{ path, port, shape, type }]
    case 'list':
    case 'option':
      return integersIn(path, port, shape.of, type?.kind === 'list' ? type.of : undefined)
    case 'record':
      return shape.fields.flatMap(({ name, shape: part }) =>
        integersIn(`${path}.${name}`, port, part, type?.kind === 'record' ? type.fields[name] : undefined),
      )
    default:
      return []
  }
}

/** Warns of a payable function, because the forwarder never sends coins. */
export function checkPayable({ mode, signature }: ContractWriteConfig): ConfigIssue[] {
  if (mode !== 'function' || readFunction(signature).abi.stateMutability !== 'payable') return []
  const message =
    'This function is payable, but Contract write sends no coins. To send some, use Safe calls. If it needs none, remove “payable” from the signature.'
  return [{ code: 'payable_unfunded', severity: 'warning', path: 'signature', message }]
}

import type { AccountContext, ConfigIssue, WireType } from '../kit'
import { diagnoseBytes32 } from '../kit/abi/short-text'
import { looksLikeAmount } from '../kit/abi/token-amounts'
import { acceptedTypes } from '../kit/abi/write-text'
import type { Shape } from '../kit/codec/shape'
import type { SafeCallsConfig } from './config'
import { refuseRecipient } from './items'
import { type Argument, isArgumentPort, type ListedCall, valuesTakenBy, wiredArguments } from './listed-calls'
import { constantOf } from './rules'
import { withoutOptional } from './values'

type Context = AccountContext<SafeCallsConfig>

/** Collects the issues of one call. `setting` is a path within the call’s settings, and `attempt` reports a fault there. */
export interface Reporter {
  report(code: string, setting: string, message: string, more?: Pick<ConfigIssue, 'severity' | 'fix'>): void
  attempt<Result>(setting: string, work: () => Result): Result | undefined
}

/** Checks where each argument of a call comes from, and its value if that is constant. Returns whether all are valid. */
export function checkArguments(call: ListedCall, context: Context, reporter: Reporter): boolean {
  const results = valuesTakenBy(call).map((argument) => {
    const problem = sourceProblem(argument, context.config)
    if (problem) reporter.report(problem.code, argument.setting, problem.message)
    return !problem && reporter.attempt(argument.setting, () => checkValue(argument, call, context, reporter)) === true
  })
  if (call.settings.action === 'function') checkDecimals(call, context, reporter)
  return results.every(Boolean)
}

function sourceProblem({ source, title, shape }: Argument, { forEach }: SafeCallsConfig): { code: string; message: string } | undefined {
  const invalid = (message: string) => ({ code: 'argument_invalid', message })
  if (source.from === 'item')
    return forEach ? undefined : invalid(`“${title}” is a field of an item, but “For each item of a list” is off.`)
  if (source.from === 'input')
    return isArgumentPort(source.port)
      ? undefined
      : invalid(`Give the input of “${title}” a name of letters and digits, other than run, items and onceId.`)
  if (source.text.trim() === '' && shape.kind !== 'text') return { code: 'setting_missing', message: `Enter a value for “${title}”.` }
  return source.text.includes('{{')
    ? invalid(`“${title}” mixes text with a reference. Use one value, one {{input}} or one {{item.field}}.`)
    : undefined
}

function checkValue(argument: Argument, { settings }: ListedCall, context: Context, { report }: Reporter): true {
  const { setting, source, shape, title } = argument
  const value = constantOf(argument, context)
  const { action, contract } = settings
  if (setting === 'to' && action === 'approve' && value === undefined)
    report('target_variable', setting, 'The spender must be a fixed address, because an approval outlasts the period and the grant.')
  if (setting === 'to' && value !== undefined) refuseRecipient(value, context.config.safe, action === 'pay' ? '' : contract)
  const isTime = source.from === 'input' && context.inputs[source.port]?.kind === 'time'
  if (isTime && (setting === 'amount' || setting === 'coins'))
    report('argument_invalid', setting, `“${title}” is wired to a time. Wire an amount.`)
  const suspect = source.from === 'fixed' && shape.kind === 'bytes' && shape.size === 32 && diagnoseBytes32(source.text)
  if (suspect) report('bytes32_suspect', setting, `“${title}” is sent as text: ${suspect.advice}`, { severity: 'warning' })
  return true
}

/** An integer within an argument. `path` is its key in `decimalsOf`, such as `order.amount`. */
interface IntegerPart {
  path: string
  bits: number
  type: WireType | undefined
}

function integersIn(path: string, shape: Shape, given: WireType | undefined): IntegerPart[] {
  const type = withoutOptional(given)
  if (shape.kind === 'list') return integersIn(path, shape.of, type?.kind === 'list' ? type.of : undefined)
  if (shape.kind === 'record')
    return shape.fields.flatMap(({ name, shape: part }) =>
      integersIn(`${path}.${name}`, part, type?.kind === 'record' ? type.fields[name] : undefined),
    )
  return shape.kind === 'integer' ? [{ path, bits: shape.bits, type }] : []
}

function checkDecimals(
  { args, index, settings: { decimalsOf, args: given } }: ListedCall,
  { inputs }: Context,
  { report }: Reporter,
): void {
  const integers = args.flatMap(({ name, shape, source }) =>
    integersIn(name, shape, source.from === 'input' ? inputs[source.port] : undefined).map((integer) => ({ ...integer, source })),
  )
  for (const { path, bits, type, source } of integers) {
    const name = path.slice(path.lastIndexOf('.') + 1)
    const isAmount = type?.kind !== 'time' && (type?.kind === 'price' || looksLikeAmount({ type: `uint${bits}` }, name))
    if (!isAmount || Object.hasOwn(decimalsOf, path) || (source.from === 'fixed' && source.text.trim() === '0')) continue
    const message = `“${path}” looks like an amount, but has no decimals, so 25 is sent as 25 base units. Set its decimals, or 0 to send it unscaled.`
    const fix = { title: 'Send it with 18 decimals', path: `calls.${index}.decimalsOf`, value: { ...decimalsOf, [path]: 18 } }
    report('decimals_unset', name === path ? `decimalsOf.${name}` : 'decimalsOf', message, { severity: 'warning', fix })
  }
  const settings = [
    { setting: 'args', entries: given, noun: 'parameter', known: args.map(({ name }) => name) },
    { setting: 'decimalsOf', entries: decimalsOf, noun: 'integer', known: integers.map(({ path }) => path) },
  ]
  for (const { setting, entries, noun, known } of settings)
    for (const key of Object.keys(entries).filter((path) => !known.includes(path))) {
      const value = Object.fromEntries(Object.entries<string | number>(entries).filter(([other]) => other !== key))
      const fix = { title: `Remove “${key}”`, path: `calls.${index}.${setting}`, value }
      report('unknown_parameter', 'signature', `The function has no ${noun} “${key}”, so its setting has no effect.`, {
        severity: 'warning',
        fix,
      })
    }
}

/** Reports an input that arguments of different types share. */
export function checkSharedPorts(config: SafeCallsConfig): ConfigIssue[] {
  const wired = wiredArguments(config).map((one) => ({ ...one, accepts: acceptedTypes(one.argument.shape).join() }))
  return wired.flatMap(({ port, argument, call, accepts }) => {
    const first = wired.find((other) => other.port === port)
    if (!first || first.accepts === accepts) return []
    const message = `Call ${call.index + 1}: The input “${port}” is also used for a value of type ${first.argument.abi.type}. Give it another name.`
    return { code: 'argument_invalid', path: `calls.${call.index}.${argument.setting}`, message }
  })
}

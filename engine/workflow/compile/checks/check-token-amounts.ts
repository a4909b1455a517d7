import type { Diagnostic, Fix } from '../../graph/diagnostic'
import { type AmountAtInput, followTokenAmounts, type Origin, textsIn } from '../follow-token-amounts'
import type { ResolvedNode } from '../resolve'

/** The decimals of most ERC-20 tokens, of USDC and USDT, and of price feeds. */
const COMMON_DECIMALS = [18, 6, 8]

/** A literal number from this size on is assumed to be in base units, because it exceeds the supply of nearly every token. */
const BASE_UNITS_FROM = 1e15
/** The same limit for tokens with at most 8 decimals, which are mostly stablecoins and wrapped bitcoin. */
const STABLECOIN_BASE_UNITS_FROM = 1e12
/** A literal number from this size on stands for “unlimited”, as in an allowance. */
const UNLIMITED_FROM = 1e30

/**
 * Warns where base units and whole tokens mix, and returns `diagnostics` with these warnings added. A settle brick’s own `decimals_unset`
 * only guesses the decimals, so it is dropped where the wire’s decimals are known. Nodes must be in run order.
 * Codes: `base_units`, `decimals_shared`, `decimals_unset`.
 */
export function withTokenAmountChecks(diagnostics: readonly Diagnostic[], nodes: readonly ResolvedNode[]): Diagnostic[] {
  const { origins, arrivals } = followTokenAmounts(nodes)
  const usesOf = ({ amount }: Origin) => arrivals.filter((arrival) => arrival.amount === amount)
  const used = origins.filter((origin) => origin.amount.comparedWith !== undefined || usesOf(origin).some(({ field }) => !field))
  const writes = arrivals.filter(({ target, field }) => target.brick.settle && !field)
  const isGuess = ({ code, node, port }: Diagnostic) =>
    code === 'decimals_unset' && writes.some((write) => write.target.node.id === node && write.port === port)
  return [
    ...diagnostics.filter((diagnostic) => !isGuess(diagnostic)),
    ...origins.flatMap((origin) => checkUses(origin, usesOf(origin), arrivals)),
    ...nodes.flatMap((node) => checkTokenPair(used.filter(({ source }) => source === node))),
    ...writes
      .filter((write) => write === writes.find(({ target, port }) => target === write.target && port === write.port))
      .flatMap(checkWrite),
  ]
}

/**
 * Returns the magnitudes of the numbers in a text. Zeros are left out, because a comparison with zero has the same result at every scale.
 */
const numbersIn = (text: string): number[] => (text.match(/(?<!\w)\d+(?:\.\d+)?(?:e-?\d+)?(?!\w)/gi) ?? []).map(Number).filter(Boolean)

/** Returns the limits in the settings of a brick that only compares its one input, such as a condition or a pair of thresholds. */
function limitsAt({ target: { brick, config, outputs, inputTypes }, field }: AmountAtInput): string[] {
  const types = Object.values(outputs)
  const compares = brick.kind === 'transform' ? types.includes('bool') : types.every((type) => type === 'signal' || type === 'bool')
  const inputCount = Object.values(inputTypes).filter((type) => type && type.kind !== 'signal').length
  if (field || !compares || inputCount > 1 || !['flow', 'state', 'transform'].includes(brick.kind)) return []
  // A formula that multiplies or divides may convert the amount itself.
  return textsIn(config).filter((text) => !/[*/]|\bpow\b/.test(text))
}

/** Warns at most once that an amount is used at the wrong scale. */
function checkUses(origin: Origin, uses: readonly AmountAtInput[], arrivals: readonly AmountAtInput[]): Diagnostic[] {
  const { name, decimals, comparedWith = '' } = origin.amount
  const limits = [comparedWith, ...uses.flatMap(limitsAt)]
  const diagnosticBase = { severity: 'warning', code: 'base_units', node: origin.source.node.id, path: 'decimals' } as const
  if (decimals === undefined) {
    const limit = limits.find((text) => numbersIn(text).some((size) => size < BASE_UNITS_FROM))
    const misuse = uses.find((use) => takesWholeTokens(use, arrivals))
    const use = limit === undefined ? misuse && `reaches ${misuse.target.brick.title}` : `is compared with “${limit}”`
    if (!use) return []
    const message = `“${name}” is read in base units and ${use}: with 6 decimals, 2 tokens count as 2000000. Set the contract’s decimals, or 0 if you mean base units.`
    const choices = COMMON_DECIMALS.map((choice) => setDecimals(origin, choice, `Use ${choice} decimals`))
    return [{ ...diagnosticBase, message, choices: [...choices, setDecimals(origin, 0, 'Keep base units')] }]
  }
  const from = decimals <= 8 ? STABLECOIN_BASE_UNITS_FROM : BASE_UNITS_FROM
  const limit = decimals > 0 && limits.find((text) => numbersIn(text).some((size) => size >= from && size < UNLIMITED_FROM))
  if (!limit) return []
  const message = `“${name}” is read in whole tokens, with ${decimals} decimals, but is compared with “${limit}”, which looks like base units. Write the limit in whole tokens.`
  return [{ ...diagnosticBase, message }]
}

/** Whether an input is shown to people, compared with whole tokens, or multiplied by a target’s decimals. */
function takesWholeTokens({ target, port }: AmountAtInput, arrivals: readonly AmountAtInput[]): boolean {
  const { brick, config, outputs } = target
  if (brick.settle) return (brick.settle.decimals(config)[port] ?? 0) > 0
  if (brick.kind === 'effect') return true
  if (brick.kind === 'transform') return !brick.data?.decimalShift && Object.values(outputs).includes('text') && !selectsField(target, port)
  return brick.kind === 'flow' && arrivals.some((other) => other.target === target && other.port !== port && other.amount.decimals)
}

/** A brick that turns a record into text may select another field, so its output is followed instead. */
const selectsField = ({ inputTypes }: ResolvedNode, port: string): boolean => ['record', 'list'].includes(inputTypes[port]?.kind ?? '')

const setDecimals = ({ source, amount }: Origin, decimals: number, title: string): Fix => ({
  kind: 'set-config',
  title,
  node: source.node.id,
  ...amount.withDecimals(decimals),
})

/** Warns if a node’s amounts belong to two different tokens, and one Decimals setting applies to both. */
function checkTokenPair(used: readonly Origin[]): Diagnostic[] {
  const [first, ...others] = used.filter(({ amount }) => amount.side !== undefined)
  const second = others.find(({ amount }) => amount.side !== first?.amount.side)
  const decimals = first?.amount.decimals
  if (!first || !second || decimals === undefined) return []
  const choicesFor = (origin: Origin) =>
    COMMON_DECIMALS.filter((other) => other !== decimals).map((other) => setDecimals(origin, other, `${origin.amount.name} has ${other}`))
  return [
    {
      severity: 'warning',
      code: 'decimals_shared',
      node: first.source.node.id,
      path: 'decimalsOf',
      message: `“${first.amount.name}” and “${second.amount.name}” count two different tokens, and both are read with ${decimals} decimals. Tokens differ: WETH has 18 and USDC has 6. Set each token’s decimals under “Decimals by name”.`,
      choices: [...choicesFor(first), ...choicesFor(second), setDecimals(second, decimals, `Both have ${decimals} decimals`)],
    },
  ]
}

function checkWrite({ target: { node, brick, config }, port, source, amount: { decimals } }: AmountAtInput): Diagnostic[] {
  const change = decimals ? brick.settle?.withDecimals?.(config, port, decimals) : undefined
  if (!decimals || !change || Object.hasOwn(brick.settle?.decimals(config) ?? {}, port)) return []
  return [
    {
      severity: 'warning',
      code: 'decimals_unset',
      node: node.id,
      port,
      path: change.path,
      message: `“${port}” gets whole tokens from ${source.brick.title}, which uses ${decimals} decimals, but “${port}” has no decimals itself: 250 is written as 250, not as 250${'0'.repeat(decimals)}. Set its decimals, or 0 if the contract takes whole tokens.`,
      fix: { kind: 'set-config', title: `Write it with ${decimals} decimals`, node: node.id, ...change },
    },
  ]
}

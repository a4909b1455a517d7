import type { TokenAmount } from '../../bricks/kit/definition/token-amount'
import type { Diagnostic, Fix } from '../graph/diagnostic'
import type { Resolved } from './resolve'

/** A token amount, and the node that read it from a contract. */
interface Origin {
  source: Resolved
  amount: TokenAmount
}

/** The decimals of most ERC-20 tokens, of USDC and USDT, and of price feeds. */
const COMMON_DECIMALS = [18, 6, 8]

/**
 * Follows token amounts from the bricks that read them, and warns where base units and whole tokens mix. Returns `diagnostics` with these
 * warnings added. A settle brick’s own `decimals_unset` only guesses the decimals, so it is dropped where the wire’s decimals are known.
 * Nodes must be in run order. Codes: `base_units`, `decimals_unset`.
 */
export function withTokenAmountChecks(diagnostics: readonly Diagnostic[], nodes: readonly Resolved[]): Diagnostic[] {
  const origins = new Map<string, Origin>()
  const knownInputs = new Set<string>()
  const unscaled = new Map<TokenAmount, Diagnostic>()
  const unwritten: Diagnostic[] = []
  const warn = (origin: Origin, use: string) => unscaled.has(origin.amount) || unscaled.set(origin.amount, baseUnits(origin, use))

  for (const item of nodes) {
    const { node, brick, config, from, outputs } = item
    if (!config) continue
    for (const amount of brick.tokenAmounts?.(config, node.config) ?? []) {
      if (amount.port !== undefined) origins.set(`${node.id}.${amount.port}`, { source: item, amount })
      // A comparison with zero has the same result at every scale.
      if (amount.decimals === undefined && /[1-9]/.test(amount.comparedWith ?? ''))
        warn({ source: item, amount }, `is compared with “${amount.comparedWith}”`)
    }
    for (const [port, wire] of Object.entries(from)) {
      const origin = origins.get(`${wire.node}.${wire.port}`)
      if (!origin) continue
      const { decimals } = origin.amount
      if (decimals === undefined && takesWholeTokens(item, port)) warn(origin, `reaches ${brick.title}`)
      if (brick.settle) {
        knownInputs.add(`${node.id}.${port}`)
        if (decimals) unwritten.push(...checkWrite(item, port, origin, decimals))
      }
      if (!keepsScale(item, port, decimals)) continue
      for (const [output, type] of Object.entries(outputs))
        if (/^(?:value|result)/.test(output) && type.includes('decimal')) origins.set(`${node.id}.${output}`, origin)
    }
  }
  const isGuess = ({ code, node, port }: Diagnostic) => code === 'decimals_unset' && knownInputs.has(`${node}.${port}`)
  return [...diagnostics.filter((diagnostic) => !isGuess(diagnostic)), ...unscaled.values(), ...unwritten]
}

/** Whether a brick’s result is in the units of this input. A general formula may convert base units, but whole tokens stay whole. */
function keepsScale({ brick, config }: Resolved, port: string, decimals: number | undefined): boolean {
  if (brick.kind === 'agree' || brick.kind === 'flow' || brick.kind === 'state') return port.startsWith('value')
  if (!brick.shifts) return false
  const shift = brick.shifts(config)
  return shift ? shift.places === 0 : Boolean(decimals)
}

/** Whether an input is shown to people, compared with a typed number, or multiplied by a target’s decimals. */
function takesWholeTokens({ brick, config, from, outputs }: Resolved, port: string): boolean {
  if (brick.settle) return (brick.settle.decimals(config)[port] ?? 0) > 0
  if (brick.kind === 'effect') return true
  if (brick.kind === 'transform') return !brick.shifts && Object.values(outputs).includes('text')
  return port === 'left' && !from.right && /[1-9]/.test(String(config?.right))
}

function baseUnits({ source, amount }: Origin, use: string): Diagnostic {
  const choice = (decimals: number, title: string): Fix => ({
    kind: 'set-config',
    title,
    node: source.node.id,
    ...amount.withDecimals(decimals),
  })
  return {
    severity: 'warning',
    code: 'base_units',
    node: source.node.id,
    path: 'decimals',
    message: `“${amount.name}” is read in base units and ${use}: with 6 decimals, 2 tokens count as 2000000. Set the contract’s decimals, or 0 if you mean base units.`,
    choices: [...COMMON_DECIMALS.map((decimals) => choice(decimals, `Use ${decimals} decimals`)), choice(0, 'Keep base units')],
  }
}

function checkWrite({ node, brick, config }: Resolved, port: string, { source }: Origin, decimals: number): Diagnostic[] {
  const change = brick.settle?.withDecimals?.(config, port, decimals)
  if (!change || Object.hasOwn(brick.settle?.decimals(config) ?? {}, port)) return []
  return [
    {
      severity: 'warning',
      code: 'decimals_unset',
      node: node.id,
      port,
      path: change.path,
      message: `“${port}” gets whole tokens, which ${source.brick.title} read with ${decimals} decimals, but has no decimals itself: 250 is written as 250, not as 250${'0'.repeat(decimals)}. Set its decimals, or 0 if the contract takes whole tokens.`,
      fix: { kind: 'set-config', title: `Write it with ${decimals} decimals`, node: node.id, ...change },
    },
  ]
}

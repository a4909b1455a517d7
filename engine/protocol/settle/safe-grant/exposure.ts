import { zeroAddress } from 'viem'
import type { PermittedCall, SettleAccount } from '../../../../bricks/kit'
import { type AssetFacts, formatAsset, formatPeriod } from './facts'
import { functionTargetsOf, isTokenCall } from './jobs'

export const EXPERIMENTAL_MODULE = 'The Safe module is experimental and unaudited, and a bug in it could empty the Safe.'

const list = (names: readonly string[], type: 'conjunction' | 'disjunction' = 'conjunction') =>
  new Intl.ListFormat('en-GB', { type }).format(new Set(names))

/**
 * Whether a function has a free argument that could choose its beneficiary. Bytes, text, lists and tuples can all contain an address, and
 * an integer can be the id of a stranger’s position, or a swap’s minimum output. So only a flag and a plain amount are harmless.
 */
const mayNameAnyAddress = ({ signature = '', free }: PermittedCall): boolean =>
  [...signature.matchAll(/[( ]([^ (]+) ([^ ,)]+)[,)]/g)].some(
    ([, type = '', name = '']) => free.includes(name) && type !== 'bool' && !/^uint\d* _?(amount|assets|wad)_?$/.test(`${type} ${name}`),
  )

/** Says what a dishonest quorum could do once an account is granted as derived. `assets` only provides symbols and true decimals. */
export function describeExposure(account: SettleAccount, isSimulated: boolean, assets: readonly AssetFacts[] = []): string[] {
  const { allowances, calls, rules, ids } = account
  // What one call pays to a contract, another may pass on.
  const mayPassOn = calls.some((call) => !isTokenCall(call) && mayNameAnyAddress(call))
  const called = functionTargetsOf(account)
  const spending = allowances.flatMap((allowance) => {
    const { asset, limit, periodS } = allowance
    const format = (amount: bigint) => formatAsset(amount, allowance, assets)
    const uses = calls.flatMap((call, index) => (call.asset === asset ? { ...call, to: rules[index]?.to ?? zeroAddress } : []))
    const payees = uses.map((call) => {
      const payee = call.spender ?? call.recipient ?? (asset === zeroAddress && call.signature ? call.to : undefined)
      return payee === undefined || (mayPassOn && (call.spender || called.includes(payee))) ? '' : payee
    })
    const whom = payees.includes('') ? 'any address' : list(payees, 'disjunction')
    const refill = periodS === 0 ? '' : `, and so ${format(2n * limit)} around a refill`
    const spenders = uses.flatMap(({ spender }) => spender ?? [])
    return [
      `It could spend ${format(limit)} ${formatPeriod(periodS)}${refill}, for the benefit of ${whom}.`,
      ...(spenders.length > 0
        ? [
            `It could leave ${list(spenders)} an approval of up to ${format(limit)}${new Set(spenders).size > 1 ? ' each' : ''}, which outlasts revoking.`,
          ]
        : []),
    ]
  })
  const uncapped = calls.flatMap((call, index) => {
    const { name, signature, free } = call
    if (signature === undefined || isTokenCall(call)) return []
    const choice = free.length > 0 ? `, with any ${list(free)}` : ''
    return `It could call ${name} on ${rules[index]?.to} as often as it likes${choice}. No allowance caps the tokens that this moves.`
  })
  return [
    ...new Set([...spending, ...uncapped]),
    `It could omit, repeat or reorder the permitted calls${ids ? ', and use up ids so that their items are skipped' : ''}.`,
    ...(isSimulated ? ['The keys of all simulated workers are on this installation, so whoever controls it is such a quorum.'] : []),
  ]
}

import { zeroAddress } from 'viem'
import type { PermittedCall, SettleAccount } from '../../../../bricks/kit'
import { type AssetFacts, formatAsset, formatPeriod } from './facts'

export const EXPERIMENTAL_MODULE = 'The Safe module is experimental and unaudited, and a bug in it could empty the Safe.'

const list = (names: readonly string[], type: 'conjunction' | 'disjunction' = 'conjunction') =>
  new Intl.ListFormat('en-GB', { type }).format(new Set(names))

const isTokenCall = ({ asset }: PermittedCall): boolean => asset !== undefined && asset !== zeroAddress

/** Whether a function has a free argument that could name its beneficiary. Bytes, text, lists and tuples can all contain an address. */
const mayNameAnyAddress = ({ signature = '', free }: PermittedCall): boolean =>
  [...signature.matchAll(/[( ]([^ (]+) ([^ ,)]+)[,)]/g)].some(
    ([, type = '', name = '']) => free.includes(name) && !/^(u?int\d*|bool)$/.test(type),
  )

/** Says what a dishonest quorum could do once an account is granted as derived. `assets` only provides symbols and true decimals. */
export function describeExposure(account: SettleAccount, isSimulated: boolean, assets: readonly AssetFacts[] = []): string[] {
  const { allowances, calls, rules, ids } = account
  const spending = allowances.flatMap((allowance) => {
    const { asset, limit, periodS } = allowance
    const format = (amount: bigint) => formatAsset(amount, allowance, assets)
    const uses = calls.flatMap((call, index) => (call.asset === asset ? { ...call, to: rules[index]?.to ?? zeroAddress } : []))
    const payees = uses.map((call) => {
      if (call.spender) return calls.some((other) => !isTokenCall(other) && mayNameAnyAddress(other)) ? '' : call.spender
      return call.recipient ?? (asset === zeroAddress && call.signature && !mayNameAnyAddress(call) ? call.to : '')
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

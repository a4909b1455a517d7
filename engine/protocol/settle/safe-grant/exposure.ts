import { zeroAddress } from 'viem'
import type { SettleAccount } from '../../../../bricks/kit'
import { type AssetFacts, formatAsset, formatPeriod } from './facts'

export const EXPERIMENTAL_MODULE = 'The Safe module is experimental and unaudited, and a bug in it could empty the Safe.'

const list = (names: readonly string[], type: 'conjunction' | 'disjunction' = 'conjunction') =>
  new Intl.ListFormat('en-GB', { type }).format(new Set(names))

/** Says what a dishonest quorum could do once an account is granted as derived. `assets` only provides symbols and true decimals. */
export function describeExposure(account: SettleAccount, isSimulated: boolean, assets: readonly AssetFacts[] = []): string[] {
  const { allowances, calls, rules, ids } = account
  const spending = allowances.flatMap((allowance) => {
    const { asset, limit, periodS } = allowance
    const format = (amount: bigint) => formatAsset(amount, allowance, assets)
    const uses = calls.flatMap((call, index) => (call.asset === asset ? { ...call, to: rules[index]?.to ?? zeroAddress } : []))
    const payees = uses.map(
      ({ recipient, spender, signature, to }) => recipient ?? spender ?? (asset === zeroAddress && signature ? to : ''),
    )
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
  const uncapped = calls.flatMap(({ name, signature, asset, free }, index) => {
    if (signature === undefined || (asset !== undefined && asset !== zeroAddress)) return []
    const choice = free.length > 0 ? `, with any ${list(free)}` : ''
    return `It could call ${name} on ${rules[index]?.to} as often as it likes${choice}. No allowance caps the tokens that this moves.`
  })
  return [
    ...new Set([...spending, ...uncapped]),
    `It could omit, repeat or reorder the permitted calls${ids ? ', and use up ids so that their items are skipped' : ''}.`,
    ...(isSimulated ? ['The keys of all simulated workers are on this installation, so whoever controls it is such a quorum.'] : []),
  ]
}

import type { Address } from 'viem'
import type { SettleAccount } from '../../../../bricks/kit'
import { formatAsset, type GrantFinding, nameAsset, type SafeFacts } from './facts'

/** Finds the tokens and contracts that are not what an account’s settings say. No setup file is offered until they are corrected. */
export function findWrongSettings({ allowances }: SettleAccount, { assets, targets }: SafeFacts): GrantFinding[] {
  const wrong = (key: string, message: string, remedy: string): GrantFinding => ({ code: 'safe_setting_wrong', key, message, remedy })
  const checkAddress = 'Check the call’s Contract and the brick’s Chain, and deploy the corrected workflow.'
  const tokens = allowances.flatMap(({ asset, decimals }) => {
    const known = assets.find((one) => one.asset === asset)
    if (!known || known.balance === null) return wrong(`token ${asset}`, `${asset} is not an ERC-20 token on this chain.`, checkAddress)
    if (known.decimals === null || known.decimals === decimals) return []
    const error = `10^${Math.abs(decimals - known.decimals)} times too ${decimals > known.decimals ? 'large' : 'small'}`
    return wrong(
      `decimals ${asset}`,
      `The token ${asset} has ${known.decimals} decimals, but Token decimals is ${decimals}. Every amount and the allowance would be ${error}.`,
      `Set Token decimals to ${known.decimals}, and deploy the corrected workflow.`,
    )
  })
  const contracts = targets
    .filter(({ address, hasCode }) => !hasCode && !allowances.some(({ asset }) => asset === address))
    .map(({ address }) => wrong(`code ${address}`, `There is no contract at ${address}, so a call to it fails.`, checkAddress))
  return [...tokens, ...contracts]
}

/** Finds the accounts through which a quorum could control the Safe without the module’s limits. */
export function findBypasses({ isForwarderPrivileged, targets }: SafeFacts, forwarder: Address | null): GrantFinding[] {
  const bypass = (key: string, message: string, remedy: string): GrantFinding => ({ code: 'safe_too_wide', key, message, remedy })
  return [
    ...(isForwarderPrivileged
      ? [
          bypass(
            'forwarder',
            `The forwarder ${forwarder} is an owner or a module of the Safe, so a quorum can act on the Safe without any allowance.`,
            'Remove it from the Safe’s owners and modules.',
          ),
        ]
      : []),
    ...targets
      .filter(({ isModule }) => isModule)
      .map(({ address }) =>
        bypass(
          `module ${address}`,
          `The permitted contract ${address} is a module of the Safe, so a call to it may move anything that the Safe holds.`,
          'Disable that module, or use a dedicated Safe.',
        ),
      ),
  ]
}

/** Reports approvals that no allowance caps. */
export const describeApprovals = (approvals: SafeFacts['approvals'], { assets }: SafeFacts): GrantFinding[] =>
  approvals.map(({ token, spender, amount }) => ({
    code: 'safe_too_wide',
    key: `approval ${token} ${spender}`,
    message: `${spender} is approved to take ${amount >= 2n ** 128n ? `any amount of ${nameAsset(token, assets)}` : formatAsset(amount, { asset: token }, assets)} from the Safe. No allowance caps that, and revoking the job does not end it.`,
    remedy: 'Unless you need the approval, execute the file that zeroes approvals in Safe’s Transaction Builder.',
    file: 'approvals',
  }))

/** Finds the assets that an account spends, and that the Safe does not hold. */
export const findEmptyBalances = ({ allowances }: SettleAccount, { assets }: SafeFacts): GrantFinding[] =>
  assets
    .filter(({ asset, balance }) => balance === 0n && allowances.some((one) => one.asset === asset))
    .map(({ asset }) => ({
      code: 'safe_empty',
      key: `empty ${asset}`,
      message: `The Safe’s balance of ${nameAsset(asset, assets)} is 0.`,
      remedy: 'Send it what a few periods need, and no more.',
    }))

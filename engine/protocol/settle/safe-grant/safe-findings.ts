import type { Address } from 'viem'
import type { SettleAccount } from '../../../../bricks/kit'
import { type CommitteeState, formatAsset, type GrantFinding, nameAsset, type SafeFacts } from './facts'

/** Finds the tokens and contracts that are not what an account’s settings say. No setup file is offered until they are corrected. */
export function findWrongSettings({ allowances }: SettleAccount, { assets, targets }: SafeFacts): GrantFinding[] {
  const wrong = (key: string, message: string, remedy: string): GrantFinding => ({ code: 'safe_setting_wrong', key, message, remedy })
  const checkAddress = 'Check the call’s Contract and the brick’s Chain, and deploy the corrected workflow.'
  const tokens = allowances.flatMap(({ asset, decimals }) => {
    const known = assets.find((one) => one.asset === asset)
    if (!known || known.balance === null) return wrong(`token ${asset}`, `${asset} is not an ERC-20 token on this chain.`, checkAddress)
    if (known.decimals === null || known.decimals === decimals) return []
    const { message, remedy } = describeWrongDecimals({ asset, decimals }, known.decimals)
    return wrong(`decimals ${asset}`, message, remedy)
  })
  const contracts = targets
    .filter(({ address, hasCode }) => !hasCode && !allowances.some(({ asset }) => asset === address))
    .map(({ address }) => wrong(`code ${address}`, `There is no contract at ${address}, so a call to it fails.`, checkAddress))
  return [...tokens, ...contracts]
}

/** Says what follows from a setting that differs from the decimals which its token states. */
export function describeWrongDecimals({ asset, decimals }: { asset: Address; decimals: number }, stated: number) {
  const error = `10^${Math.abs(decimals - stated)} times too ${decimals > stated ? 'large' : 'small'}`
  return {
    message: `The token ${asset} has ${stated} decimals, but Token decimals is ${decimals}. Every amount and the allowance would be ${error}.`,
    remedy: `Set Token decimals to ${stated}, and deploy the corrected workflow.`,
  }
}

/** Finds the tokens whose decimals cannot be checked. */
export const findUnstatedDecimals = ({ allowances }: SettleAccount, { assets }: SafeFacts): GrantFinding[] =>
  allowances
    .filter(({ asset }) => assets.some((one) => one.asset === asset && one.balance !== null && one.decimals === null))
    .map(({ asset, decimals }) => ({
      code: 'safe_decimals_unknown',
      key: `unstated ${asset}`,
      message: `The token ${asset} does not state its decimals, so they cannot be checked. An amount of 1 is sent as ${10n ** BigInt(decimals)} base units.`,
      remedy: 'Compare Token decimals with the token’s documentation.',
    }))

const OTHER_SIGNERS = {
  earlier: [
    'An earlier committee can still sign for the forwarder on this chain.',
    'Wait until the handover to this version’s operators is on chain, and the earlier committee’s reports have expired.',
  ],
  founders: [
    'No committee is registered on this chain yet, so the deployment’s founders could register any. They are not this version’s operators.',
    'Once this version is signed, wait until its operators are registered there. The founders must be online for that.',
  ],
  foreign: [
    'A committee that this installation does not know can sign for the forwarder on this chain.',
    'After a restore or a recovery, check again after the next run. Otherwise revoke the job if it is granted, and create a new deployment.',
  ],
} as const

/** Reports signers other than the version’s committee, who would get whatever is granted to the forwarder. */
export function findOtherSigners(committee: CommitteeState): GrantFinding[] {
  if (committee === 'own') return []
  const [message, remedy] = OTHER_SIGNERS[committee]
  return [{ code: 'safe_other_signers', key: `signers ${committee}`, message, remedy }]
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

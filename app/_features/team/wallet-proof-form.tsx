'use client'
import { ChevronsUpDown, Wallet as WalletIcon } from 'lucide-react'
import { useEffect } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { importOnDemand } from '@/app/_client/import-on-demand'
import { ProblemState } from '@/app/_client/query-view'
import { AccountName, entriesOf, OtherWallets, useWallet, type WalletAccount } from '@/app/_features/wallet'
import type { WalletProof } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { Menu } from '@/app/_ui/overlays/menu'
import { teamTexts } from './texts'
import { useTeamMutation } from './use-team-mutation'

const texts = teamTexts.signInPages

async function signChallenge(account: WalletAccount): Promise<WalletProof> {
  const [{ signInChain, warnOfOtherSite }, { signText }] = await Promise.all([
    importOnDemand(() => import('@/app/_features/wallet/prepare-sign-in')),
    importOnDemand(() => import('@/app/_features/wallet/sign')),
  ])
  const { site, ...challenge } = await callApi(routes.makeChallenge, {
    body: { address: account.address, ...(await signInChain(account)) },
  })
  if (site) warnOfOtherSite(site)
  return { ...challenge, signature: await signText(account.owner, challenge.text) }
}

/** Connects a wallet, and asks for a signature that proves that the user owns one of its accounts. */
export function WalletProofForm({
  action,
  failed,
  onProof,
}: {
  action: string
  failed: string
  onProof: (proof: WalletProof) => Promise<unknown>
}) {
  const wallet = useWallet()
  const { account, fault, restore } = wallet
  useEffect(() => restore(), [restore])
  const { busy, problem, change } = useTeamMutation({ inPlace: true })
  return (
    <div className="flex flex-col gap-2">
      <div className="flex flex-wrap gap-2">
        {account && (
          <Menu
            label={texts.choose}
            align="start"
            entries={entriesOf(wallet, false)}
            trigger={
              <Button size="lg" aria-label={`${texts.choose}: ${account.name} ${account.address}`}>
                <AccountName account={account} />
                <ChevronsUpDown size={12} aria-hidden="true" />
              </Button>
            }
          />
        )}
        <Button
          variant="primary"
          size="lg"
          className="grow"
          icon={<WalletIcon size={14} aria-hidden="true" />}
          busy={busy || wallet.state === 'connecting'}
          onClick={() => (account ? change(() => signChallenge(account).then(onProof)) : void wallet.connect())}
        >
          {account ? action : texts.connect}
        </Button>
      </div>
      {!account && <OtherWallets />}
      {!account && fault && <ErrorState title={fault.message} what={fault.remedy} />}
      {problem && <ProblemState title={failed} problem={problem} />}
    </div>
  )
}

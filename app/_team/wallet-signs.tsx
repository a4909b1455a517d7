'use client'
import { ChevronsUpDown, Wallet as WalletIcon } from 'lucide-react'
import { useEffect } from 'react'
import { callApi, routes } from '../_client/api'
import { bringCode } from '../_client/bring-code'
import { ProblemState } from '../_client/queried'
import type { WalletProof } from '../_schemas'
import { Button } from '../_ui/button'
import { ErrorState } from '../_ui/error-state'
import { Menu } from '../_ui/menu'
import { AccountName, entriesOf, useWallet, type WalletAccount } from '../_wallet'
import { teamTexts } from './texts'
import { useChange } from './use-change'

const texts = teamTexts.signInPages

async function prove({ address, owner }: WalletAccount): Promise<WalletProof> {
  const [challenge, { signText }] = await Promise.all([
    callApi(routes.makeChallenge, { body: { address } }),
    bringCode(() => import('../_wallet/sign')),
  ])
  return { ...challenge, signature: await signText(owner, challenge.text) }
}

/** Connects a wallet, and has one of its accounts show that it is the person’s own. */
export function WalletSigns({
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
  const { busy, problem, change } = useChange({ inPlace: true })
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
          onClick={() => (account ? change(() => prove(account).then(onProof)) : void wallet.connect())}
        >
          {account ? action : texts.connect}
        </Button>
      </div>
      {!account && fault && <ErrorState title={fault.message} what={fault.remedy} />}
      {problem && <ProblemState title={failed} problem={problem} />}
    </div>
  )
}

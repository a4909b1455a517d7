import { useEffect, useRef } from 'react'
import { useMutation } from '@/app/_client/use-mutation'
import { OtherWallets, THROWAWAY, useWallet, type WalletAccount, WalletWait, walletTitle } from '@/app/_features/wallet'
import { signInWithSecrets } from '@/app/_features/wallet/carry-secrets'
import { otherWalletsOf } from '@/app/_features/wallet/other-wallets'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { Select } from '@/app/_ui/controls/select'
import { ToneText } from '@/app/_ui/display/tone-text'
import { shortenId } from '@/app/_ui/format'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { StepForm, type StepProps } from './step-form'
import { goLiveTexts } from './texts'

const texts = goLiveTexts.owner

/** Chooses the owner, whom invitations, alerts and secrets belong to. A throwaway key is not offered. */
export function OwnerStep({ goLive, deploying, onNext }: StepProps) {
  const wallet = useWallet()
  const accounts = wallet.accounts.filter(({ source }) => source !== THROWAWAY)
  const began = goLive.answers.owner
  const [account = accounts[0]] = [wallet.account?.owner, began?.key].flatMap((key) => accounts.filter(({ owner }) => owner === key))
  const secrets = deploying.compiled?.permissions.secrets ?? []
  const mutation = useMutation(async (owner: WalletAccount | undefined = account) => {
    if (!owner) return
    wallet.choose(owner)
    await signInWithSecrets(owner, secrets, goLive.workflowId)
    goLive.update({ owner: { key: owner.owner, address: owner.address } })
    deploying.refresh()
    onNext()
  })
  // A wallet may still approve a connection after the user has cancelled it or closed the sheet.
  const connecting = useRef<AbortController>(undefined)
  useEffect(() => () => connecting.current?.abort(), [])
  function cancel() {
    connecting.current?.abort()
    wallet.cancelConnect()
  }
  async function connect() {
    connecting.current = new AbortController()
    const { signal } = connecting.current
    await wallet.connect()
    if (signal.aborted) return
    const [only, ...others] = useWallet.getState().accounts.filter(({ source }) => source !== THROWAWAY)
    // If the browser has one wallet with one account, there is nothing to choose.
    if (only && others.length === 0 && !began && otherWalletsOf(useWallet.getState()).length === 0) mutation.run(only)
  }
  function choose(key: string) {
    const chosen = accounts.find(({ owner }) => owner === key)
    if (chosen) wallet.choose(chosen)
  }
  const options = [...new Map(accounts.map((one) => [one.owner, one])).values()].map(({ owner, name, address, source }) => ({
    value: owner,
    label: `${name} ${shortenId(address, 8, 4)}`,
    note: walletTitle(source),
  }))
  return (
    <StepForm
      {...texts}
      open={[]}
      onNext={onNext}
      action={{ label: texts.signIn, mutation }}
      disabledReason={account ? undefined : texts.none}
    >
      {account && (
        <Field label={texts.label} help={texts.signInHelp(secrets)}>
          <Select<string> value={account.owner} options={options} onValueChange={choose} />
        </Field>
      )}
      {account && began && began.key !== account.owner && <ToneText tone="warn">{texts.changed(shortenId(began.address, 8, 4))}</ToneText>}
      {wallet.fault && <ErrorState title={wallet.fault.message} what={wallet.fault.remedy} code={wallet.fault.code} />}
      {!account && (
        <Button variant="primary" className="self-start" busy={wallet.state === 'connecting'} onClick={() => void connect()}>
          {texts.connect}
        </Button>
      )}
      {!account && <p className="text-ink-3">{`${texts.none} ${texts.signInHelp(secrets)}`}</p>}
      <OtherWallets />
      {wallet.state === 'connecting' && <WalletWait onCancel={cancel} />}
    </StepForm>
  )
}

'use client'
import { useState } from 'react'
import { refreshQueries } from '@/app/_client/use-query'
import { type EvmWallet, useEvmWallets } from '@/app/_features/wallet/find-evm-wallet'
import { Button } from '@/app/_ui/controls/button'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { Mono } from '@/app/_ui/display/mono'
import { ToneText } from '@/app/_ui/display/tone-text'
import { controlTexts } from './control-texts'
import { sendWithWallet } from './evm-wallet'
import type { MoveCall } from './move-calls'

/** A transaction as calldata for a multisig and as a command, with a button that sends it for each of the browser’s wallets. */
export function Transaction({ call, sender, disabledReason }: { call: MoveCall; sender?: string; disabledReason?: string | undefined }) {
  const texts = controlTexts.move
  const [isBusy, setBusy] = useState(false)
  const [result, setResult] = useState<Awaited<ReturnType<typeof sendWithWallet>>>()
  const wallets = useEvmWallets()

  async function send(wallet: EvmWallet) {
    setBusy(true)
    setResult(await sendWithWallet(wallet, call, sender))
    setBusy(false)
    void refreshQueries('deployments')
  }

  return (
    <>
      <p className="text-ink-3">
        {texts.to} <Mono className="break-all text-ink">{call.to}</Mono>
      </p>
      <CodeBlock wrap small title={texts.calldata} label={texts.calldataOf(call.name)} text={call.data} />
      <CodeBlock wrap small title={texts.cast} label={texts.castOf(call.name)} text={call.cast} />
      {wallets.map(({ id, name, provider }) => (
        <Button key={id} className="self-start" busy={isBusy} disabledReason={disabledReason} onClick={() => void send(provider)}>
          {texts.send(call.name)}
          {name && ` (${name})`}
        </Button>
      ))}
      {result && !isBusy && (
        <p role="status" className="[overflow-wrap:anywhere]">
          {'hash' in result ? (
            <ToneText tone="neutral">{texts.sent(result.hash)}</ToneText>
          ) : (
            <ToneText tone="bad">{texts.failed(result.error)}</ToneText>
          )}
        </p>
      )}
    </>
  )
}

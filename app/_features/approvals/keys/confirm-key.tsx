'use client'
import { PenLine } from 'lucide-react'
import { callApi, routes } from '@/app/_client/api'
import { importOnDemand } from '@/app/_client/import-on-demand'
import { ProblemState } from '@/app/_client/query-view'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries, useQuery } from '@/app/_client/use-query'
import { useWalletRequest, WalletWait } from '@/app/_features/wallet'
import { untilCancelled } from '@/app/_features/wallet/sign'
import type { ApproverKey } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { Skeleton } from '@/app/_ui/display/skeleton'
import { ToneText } from '@/app/_ui/display/tone-text'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { addressOf, confirmationMessage } from '@/engine/core'
import { keyTexts as texts } from './texts'
import { type ApproverWallet, useApproverWallets } from './use-approver-wallets'

/** The screen on which a new approver signs once, to show that the key can sign. */
export function ConfirmKey({ id }: { id: string }) {
  const query = useQuery(routes.getApproverKey, { params: { id } })
  return (
    <div className="mx-auto flex w-full max-w-lg flex-col gap-4 px-4 py-10">
      <h1 className="font-strong text-xl leading-tight tracking-[-0.02em]">{texts.title}</h1>
      {query.state === 'loading' && <Skeleton className="h-40" />}
      {query.state === 'failed' && (
        <ProblemState title={texts.notLoaded} problem={query.problem} onRetry={query.retry} retrying={query.retrying} />
      )}
      {query.state === 'ready' && (
        <>
          <p className="figures break-all text-sm">{addressOf(query.data.key)}</p>
          <p role="status" className="text-ink-2 text-sm">
            {query.data.isConfirmed ? <ToneText tone="ok">{texts.confirmed}</ToneText> : texts.help}
          </p>
          {!query.data.isConfirmed && <ConfirmForm id={id} approver={query.data} />}
        </>
      )}
    </div>
  )
}

function ConfirmForm({ id, approver: { key, url } }: { id: string; approver: ApproverKey }) {
  const text = confirmationMessage(key, id)
  const wallets = useApproverWallets([key])
  const walletRequest = useWalletRequest()
  const confirm = useMutation(
    async (wallet: ApproverWallet) => {
      const signal = walletRequest.start()
      const sign = async () =>
        (await importOnDemand(() => import('../sign-approval'))).signAsApprover({ text, keys: [key] }, wallet, signal)
      const { signature } = await untilCancelled(sign, signal)
      await callApi(routes.confirmApproverKey, { params: { id }, body: { signature } })
    },
    { onSettled: () => refreshQueries('proposals') },
  )
  return (
    <>
      <CodeBlock wrap small text={text} title={texts.text} label={texts.text} />
      {confirm.problem && <ErrorState title={texts.failed} what={confirm.problem.detail} remedy={confirm.problem.remedy} />}
      {wallets.map((wallet) => (
        <Button
          key={wallet.id}
          size="lg"
          variant={wallets.length === 1 ? 'primary' : 'secondary'}
          icon={<PenLine size={16} aria-hidden="true" />}
          busy={confirm.busy}
          onClick={() => confirm.run(wallet)}
        >
          {texts.confirm(wallet.name)}
        </Button>
      ))}
      {confirm.busy && <WalletWait onCancel={walletRequest.cancel} />}
      <p className="text-ink-3 text-xs">{wallets[0]?.kind === 'throwaway' ? texts.throwaway : texts.multisig}</p>
      <CodeBlock wrap small text={`npx --no-install phat approve ${url} --key-file KEY`} title={texts.command} label={texts.command} />
    </>
  )
}

'use client'
import { useEffect, useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { ProblemState } from '@/app/_client/query-view'
import { safeNext } from '@/app/_client/safe-next'
import { useQuery } from '@/app/_client/use-query'
import { withBasePath } from '@/app/_ui/base-path'
import { Button } from '@/app/_ui/controls/button'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { teamTexts } from '../texts'
import { useTeamMutation } from '../use-team-mutation'
import { WalletProofForm } from '../wallet-proof-form'
import { SignInFrame } from './sign-in-frame'

const texts = teamTexts.signInPages

/**
 * A full page load discards replies that were cached before the sign-in. The fragment is kept, because it may hold a shared graph and
 * survives the redirect to this page.
 */
const redirectToNext = (next: string) => location.replace(withBasePath(safeNext(next + location.hash)))

/** Signs in with a wallet or the access token. It redirects once the user is signed in, even if that happened in another tab. */
export function LoginForm({ next }: { next: string }) {
  const [token, setToken] = useState('')
  const { busy, problem, change } = useTeamMutation({ inPlace: true })
  const who = useQuery(routes.getSession, {}, { refreshMs: 5_000 })
  const isSignedIn = who.state === 'ready' && who.data.role !== null
  useEffect(() => {
    if (isSignedIn) redirectToNext(next)
  }, [isSignedIn, next])
  return (
    <SignInFrame title={texts.title} text={texts.text}>
      {who.state === 'failed' && <ProblemState title={texts.away} problem={who.problem} onRetry={who.retry} />}
      <WalletProofForm action={texts.wallet} failed={texts.failed} onProof={(body) => callApi(routes.signInByWallet, { body })} />
      <form
        className="mt-2 flex flex-col gap-2 border-line border-t pt-5"
        onSubmit={(event) => {
          event.preventDefault()
          change(() => callApi(routes.openSession, { body: { token: token.trim() } }))
        }}
      >
        <Field label={teamTexts.accessToken} help={texts.tokenHelp} error={problem && `${problem.detail} ${problem.remedy}`}>
          <TextInput
            mono
            type="password"
            autoComplete="current-password"
            value={token}
            onChange={(event) => setToken(event.target.value)}
          />
        </Field>
        <Button type="submit" size="lg" busy={busy || isSignedIn} disabled={token.trim() === ''}>
          {texts.title}
        </Button>
      </form>
    </SignInFrame>
  )
}

'use client'
import { Button } from '@/app/_ui/controls/button'
import type { FaultData } from '@/bricks/kit'
import { parseRedirectHosts } from '@/bricks/kit/access/redirect-hosts'
import { Notice } from '../notice'
import { sourceTexts } from '../texts'
import type { SourceRequest } from './fetch-response'
import { findKeyInUrl } from './store-key'
import type { SourceRequestState } from './use-source-request'

const texts = sourceTexts.request

/** Fixes for the faults whose remedies name a setting of HTTP fetch that this step has no field for. */
const FIXES: Readonly<Record<string, FaultData['fixes']>> = {
  http_error_body: [{ title: texts.acceptError, settings: { errorBody: 'accept' } }],
  http_timeout: [{ title: texts.waitLonger, settings: { timeoutMs: 30_000, retries: 0 } }],
}

/** Says why there is no response, and what to do about it. */
export function RequestStatus({ state }: { state: SourceRequestState }) {
  const { fetched, busy, keyProblem, load, signInAndLoad } = state
  if (busy)
    return (
      <p role="status" className="text-ink-3 text-xs">
        {texts.loading}
      </p>
    )
  if (keyProblem)
    return (
      <Notice tone="bad" title={texts.keyNotStored}>
        {keyProblem.detail} {keyProblem.remedy}
      </Notice>
    )
  if (!fetched) return null
  const url = String(fetched.request.url)
  if (!fetched.ok) return <RequestFailure request={fetched.request} fault={fetched.fault} onRetry={load} onSignIn={signInAndLoad} />
  return findKeyInUrl(url) ? (
    <Notice tone="warn" actions={action(texts.moveKey, () => load())}>
      {texts.keyInUrl}
    </Notice>
  ) : null
}

const action = (title: string, onClick: () => void) => (
  <Button key={title} size="sm" onClick={onClick}>
    {title}
  </Button>
)

/** Says why a request failed, and what to do. `onRetry` gets the settings of the fix that the user has chosen. */
export function RequestFailure({
  request,
  fault: { code, message, remedy, fixes: own = [] },
  onRetry,
  onSignIn,
}: {
  request: SourceRequest
  fault: FaultData
  onRetry: (settings: SourceRequest) => void
  onSignIn: () => void
}) {
  const fixes = [...own, ...(FIXES[code] ?? [])]
  return (
    <Notice
      tone="bad"
      title={texts.failed}
      actions={[
        ...fixes.map(({ title, settings }) => action(title, () => onRetry(settings))),
        code === 'secret_missing' && action(texts.signIn, onSignIn),
      ]}
    >
      <p>{message}</p>
      {fixes.length === 0 && (
        <p className="text-ink-2">{code === 'http_refused_address' ? texts.allowHost(refusedHosts(request, message)) : remedy}</p>
      )}
    </Notice>
  )
}

/**
 * Returns the hosts of a request that the SSRF guard’s message names. It may also have refused the token URL or a redirect’s target. The
 * message is parsed, because the API sends no facts of a fault.
 */
function refusedHosts({ url, tokenUrl, redirectHosts }: SourceRequest, message: string): string {
  const urls = [url, tokenUrl, ...parseRedirectHosts(String(redirectHosts ?? '')).map((host) => `https://${host}`)].map(String)
  const named = urls.filter((one) => URL.canParse(one) && message.startsWith(new URL(one).hostname.replace(/^\[|\]$/g, '')))
  return [...new Set(named.map(hostAndPortOf))].join(',') || `${message.split(' ')[0]}:443`
}

function hostAndPortOf(url: string): string {
  const { hostname, port, protocol } = new URL(url)
  return `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`
}

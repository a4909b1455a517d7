'use client'
import { Send } from 'lucide-react'
import { useEffect, useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { refreshQueries } from '@/app/_client/use-query'
import { useOwnerAct } from '@/app/_features/wallet/use-owner-act'
import type { Deployment } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { Card } from '@/app/_ui/layout/card'
import { messageTexts as texts } from './message-texts'

type Hook = NonNullable<Deployment['hook']>
type OwnedDeployment = Pick<Deployment, 'id' | 'owner' | 'role'>

/** A deployment’s webhook URL, and how to sign and send a message. */
export function MessageCard({ deployment, hook }: { deployment: OwnedDeployment; hook: Hook }) {
  // Only the browser knows the origin under which the server is reached.
  const [origin, setOrigin] = useState('')
  useEffect(() => setOrigin(window.location.origin), [])
  return <AddressCard deployment={deployment} hook={hook} origin={origin} />
}

const isLoopback = (origin: string): boolean => /^https?:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/.test(origin)

/** The webhook URL to give to the sender, with instructions. */
export function AddressCard({
  deployment,
  hook: { path, example, sender, testable },
  origin,
}: {
  deployment: OwnedDeployment
  hook: Hook
  origin: string
}) {
  const url = `${origin}${path}`
  return (
    <Card
      title={sender ? texts.from(sender.name) : texts.title}
      hint={texts.hint}
      end={testable && deployment.role !== 'viewer' && <DryRunButton deployment={deployment} />}
    >
      <div className="flex flex-col gap-3">
        <CodeBlock text={`${url}${sender?.suffix ?? ''}`} label={texts.url} wrap />
        {sender && <p className="text-xs">{sender.setup}</p>}
        {isLoopback(origin) && (
          <p className="text-ink-3 text-xs">
            {texts.here} <TextLink href="/docs/team">{texts.open}</TextLink>
          </p>
        )}
        <CodeBlock text={example.replaceAll(path, url)} label={texts.example} />
        <p className="text-ink-3 text-xs">{example.includes('key.pem') ? texts.key : texts.secret}</p>
      </div>
    </Card>
  )
}

function DryRunButton({ deployment: { id, owner } }: { deployment: OwnedDeployment }) {
  const act = useOwnerAct(
    owner,
    () => callApi(routes.sendTestMessage, { params: { id } }).finally(() => void refreshQueries(`deployments/${id}/messages`)),
    { done: texts.tested, failed: texts.testFailed },
  )
  return (
    <Button size="sm" icon={<Send size={14} aria-hidden="true" />} title={texts.testHint} {...act}>
      {texts.test}
    </Button>
  )
}

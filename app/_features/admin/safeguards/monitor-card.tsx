'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import type { SafeguardsReply } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TextInput } from '@/app/_ui/controls/text-input'
import { TextLink } from '@/app/_ui/controls/text-link'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { Card } from '@/app/_ui/layout/card'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { safeguardTexts } from './texts'

const texts = safeguardTexts.monitor

const When = ({ atMs }: { atMs: number | null }) => (atMs === null ? texts.never : <TimeAgo atMs={atMs} />)

/** Sets or removes the outside monitor, and shows its last ping and the last backup. */
export function MonitorCard({ monitor, backupMs }: Pick<SafeguardsReply, 'monitor' | 'backupMs'>) {
  const [url, setUrl] = useState('')
  const { run, busy, problem } = useMutation(
    async () => {
      await (monitor ? callApi(routes.deleteMonitor, {}) : callApi(routes.saveMonitor, { body: { url: url.trim() } }))
      setUrl('')
    },
    { onSettled: () => refreshQueries('operator') },
  )
  return (
    <Card title={texts.title} hint={texts.hint}>
      <form
        noValidate
        className="flex flex-col gap-2 text-xs"
        onSubmit={(event) => {
          event.preventDefault()
          if (!busy) run()
        }}
      >
        <div className="flex items-center gap-2">
          {monitor ? (
            <p className="wrap-anywhere">
              {monitor.host} · {texts.lastPing} <When atMs={monitor.pingedMs} />
              {monitor.source === 'environment' && ` · ${texts.fixed}`}
            </p>
          ) : (
            <TextInput
              className="sm:max-w-110"
              autoComplete="off"
              aria-label={texts.url}
              placeholder={texts.placeholder}
              value={url}
              onChange={(event) => setUrl(event.target.value)}
            />
          )}
          {monitor?.source !== 'environment' && (
            <Button type="submit" busy={busy}>
              {monitor ? texts.remove : texts.save}
            </Button>
          )}
        </div>
        {monitor?.error && <p className="text-warn">{monitor.error}</p>}
        {problem && <ErrorState title={texts.failed} what={problem.detail} remedy={problem.remedy} code={problem.code} />}
        <p className="text-ink-2">
          <TextLink href="/docs/backup" className="underline">
            {texts.lastBackup}
          </TextLink>
          : <When atMs={backupMs} />
        </p>
      </form>
    </Card>
  )
}

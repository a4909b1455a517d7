'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { toastProblem, useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import type { SafeguardsReply } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { TextLink } from '@/app/_ui/controls/text-link'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { Card } from '@/app/_ui/layout/card'
import { toast } from '@/app/_ui/overlays/toast'
import { safeguardTexts } from './texts'

const texts = safeguardTexts.restore

/** The page on which each kind of access is revoked. The other sections list deployments. */
const PAGES: Record<string, string> = { secrets: '/settings', members: '/team', tokens: '/team', links: '/team', operators: '/operators' }

/** Lists what a restore may have revived, and lets an admin confirm it. */
export function RestoreCard({ backupMs, state, review }: NonNullable<SafeguardsReply['restore']>) {
  const [isReplacement, setReplacement] = useState(false)
  const { run, busy } = useMutation(() => callApi(routes.confirmRestore, {}).then(() => toast.ok(texts.done)), {
    onError: toastProblem(texts.failed),
    onSettled: () => Promise.all([refreshQueries('operator'), refreshQueries('health')]),
  })
  return (
    <Card title={texts.title}>
      <div className="flex flex-col items-start gap-3 text-xs">
        <p className="font-medium text-warn">{state === 'held' ? texts.effect.held : texts.effect.running}</p>
        {review.length > 0 && (
          <p className="text-ink-2">
            {texts.lead} <TimeAgo atMs={backupMs} />. {texts.task}
          </p>
        )}
        {review.map(({ kind, title, count, names }) => (
          <section key={kind}>
            <TextLink href={PAGES[kind] ?? '/deployments'}>{title}</TextLink>
            <p className="wrap-anywhere text-ink-2">
              {[...names, ...(count > names.length ? [texts.more(count - names.length)] : [])].join(' · ')}
            </p>
          </section>
        ))}
        <Checkbox checked={isReplacement} onCheckedChange={setReplacement} label={texts.isReplacement} />
        <Button variant="primary" busy={busy} disabledReason={isReplacement ? undefined : texts.notChecked} onClick={() => run()}>
          {texts.confirm}
        </Button>
      </div>
    </Card>
  )
}

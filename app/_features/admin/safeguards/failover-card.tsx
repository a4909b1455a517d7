'use client'
import { callApi, routes } from '@/app/_client/api'
import { toastProblem, useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Card } from '@/app/_ui/layout/card'
import { toast } from '@/app/_ui/overlays/toast'
import { describeFailover, type Failover } from '@/engine/core'
import { safeguardTexts } from './texts'

const texts = safeguardTexts.failover

/** Lists the failovers of the database, and lets an admin dismiss those that it shows. */
export function FailoverCard({ failovers }: { failovers: readonly Failover[] }) {
  const body = { noticedUntilMs: Math.max(...failovers.map(({ noticedMs }) => noticedMs)) }
  const { run, busy } = useMutation(() => callApi(routes.dismissFailovers, { body }).then(() => toast.ok(texts.done)), {
    onError: toastProblem(texts.failed),
    onSettled: () => Promise.all([refreshQueries('operator'), refreshQueries('health'), refreshQueries('deployments')]),
  })
  return (
    <Card title={texts.title}>
      <div className="flex flex-col items-start gap-3 text-xs">
        {failovers.map((failover) => (
          <p key={failover.noticedMs} className="font-medium text-warn">
            {describeFailover(failover)}
          </p>
        ))}
        <p className="text-ink-2">
          {texts.task} <TextLink href="/docs/database-failovers">{texts.manual}</TextLink>
        </p>
        <Button variant="primary" busy={busy} onClick={() => run()}>
          {texts.dismiss}
        </Button>
      </div>
    </Card>
  )
}

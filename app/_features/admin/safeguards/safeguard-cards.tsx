'use client'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { FailoverCard } from './failover-card'
import { MonitorCard } from './monitor-card'
import { RestoreCard } from './restore-card'
import { safeguardTexts } from './texts'

const REFRESH_MS = 20_000

/** The review of a restore or a failover, while one waits, and the outside monitor. */
export function SafeguardCards() {
  const query = useQuery(routes.getSafeguards, {}, { refreshMs: REFRESH_MS })
  return (
    <QueryView query={query} failed={safeguardTexts.failed} loading={<SkeletonRows rows={3} />}>
      {({ restore, failovers, monitor, backupMs }) => (
        <div className="flex flex-col gap-4">
          {restore && <RestoreCard {...restore} />}
          {failovers.length > 0 && <FailoverCard failovers={failovers} />}
          <MonitorCard monitor={monitor} backupMs={backupMs} />
        </div>
      )}
    </QueryView>
  )
}

'use client'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { TextLink } from '@/app/_ui/controls/text-link'

/** Says on every page that a restore or a failover waits for an admin. It reads the health that the page header has requested. */
export function ReviewBanners() {
  const health = useQuery(routes.getHealth, {}, { enabled: false })
  if (health.state !== 'ready') return null
  const pending = [health.data.restore, health.data.failover].filter((part) => part !== undefined)
  return pending.map(({ problem, remedy }) => (
    <p key={problem} role="status" className="bg-warn-soft px-4 py-2 text-center text-warn text-xs">
      {problem}{' '}
      <TextLink href="/operator" className="underline">
        {remedy}
      </TextLink>
    </p>
  ))
}

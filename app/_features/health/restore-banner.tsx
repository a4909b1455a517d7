'use client'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { TextLink } from '@/app/_ui/controls/text-link'

/** Says on every page that a restore waits for an admin. It reads the health that the page header has requested. */
export function RestoreBanner() {
  const health = useQuery(routes.getHealth, {}, { enabled: false })
  const restore = health.state === 'ready' && health.data.restore
  if (!restore) return null
  return (
    <p role="status" className="bg-warn-soft px-4 py-2 text-center text-warn text-xs">
      {restore.problem}{' '}
      <TextLink href="/operator" className="underline">
        {restore.remedy}
      </TextLink>
    </p>
  )
}

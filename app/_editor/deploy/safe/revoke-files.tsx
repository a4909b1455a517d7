'use client'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import type { Deployment } from '@/app/_schemas'
import { SafeFileButton } from './file-button'
import { safeTexts as texts } from './texts'

const BOX = 'wrap-anywhere flex flex-col items-start gap-2 rounded-3 bg-warn-soft px-3 py-2 text-xs'

/** The revoke file of each job that the deployment’s forwarder may still have. */
export function RevokeFiles({ id }: Pick<Deployment, 'id'>) {
  const query = useQuery(routes.getSafeGrants, { params: { id } })
  if (query.state !== 'ready') return <p className={BOX}>{texts.reminderUnknown}</p>
  return query.data.grants.flatMap(({ job, chainName, files }) =>
    files
      .filter(({ kind }) => kind === 'revoke')
      .map((file) => (
        <div key={file.name} className={BOX}>
          <p>{texts.reminder(job, chainName)}</p>
          <SafeFileButton file={file} />
        </div>
      )),
  )
}

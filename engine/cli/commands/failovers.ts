import { parseArgs } from 'node:util'
import { auditFromShell } from '../../adapters/prisma/safeguards/audit-from-shell'
import { dismissFailovers, listFailovers } from '../../adapters/prisma/safeguards/failovers'
import { type Query, withQuery } from '../../adapters/prisma/safeguards/query'
import { describeFailover, type Failover } from '../../protocol/health/failover'
import { type Command, EXIT } from '../command'
import { withInstallationDatabase } from '../installation-database'

const REVIEW =
  'Unless its replication is synchronous, check pauses, revocations and work from that time. Then run “phat failovers --dismiss”.'

/** `phat failovers`: lists or dismisses the promotions of the database’s standby. */
export const command: Command = {
  help: `Usage: phat failovers [--dismiss] [--json]

Lists the failovers of the database that an engine has noticed, and that no admin has dismissed. The installation may be running or stopped.

  --dismiss  dismiss the listed failovers, which ends their findings and alerts
  --json     print {ok, failovers}

Environment:
  PHAT_DIR      the data folder (default: .phat)
  DATABASE_URL  your own Postgres, if you use one`,
  async run(args) {
    const { values } = parseArgs({ args, options: { dismiss: { type: 'boolean' }, json: { type: 'boolean' } } })
    const failovers = await withInstallationDatabase(process.env, { task: 'review of failovers' }, (url) =>
      withQuery(url, values.dismiss ? dismissAll : listFailovers),
    )
    if (values.json) console.log(JSON.stringify({ ok: true, failovers }))
    else if (failovers.length === 0) console.log('No failover waits for an admin.')
    else console.log([...failovers.map(describeFailover), values.dismiss ? 'Dismissed.' : REVIEW].join('\n'))
    return EXIT.ok
  },
}

async function dismissAll(query: Query): Promise<Failover[]> {
  const failovers = await listFailovers(query)
  if (failovers.length === 0) return []
  await query('begin')
  await dismissFailovers(query, Math.max(...failovers.map(({ noticedMs }) => noticedMs)))
  await auditFromShell(query, 'dismissFailovers', 'Dismiss failovers')
  await query('commit')
  return failovers
}

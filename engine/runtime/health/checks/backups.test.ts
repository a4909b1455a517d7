import { expect, test } from 'vitest'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { backupsCheck } from './backups'

const waived = { waivedRisks: [{ key: 'backup', severity: 1 }] }

test.each([
  ['a backup of six days', { backupDay: 94 }, []],
  ['a backup of seven days', { backupDay: 93 }, [100]],
  ['no backup', {}, [7]],
  ['no backup, six days after going live', { liveDay: 94 }, []],
  ['an old backup, eight days after going live', { backupDay: 10, liveDay: 92 }, [99]],
  ['no backup, and only the local chain', { targetChains: ['local'] }, []],
  ['a backup whose age is accepted', { backupDay: 93, ...waived }, []],
  ['a backup that has grown older than was accepted', { backupDay: 86, ...waived }, [93]],
])(
  'since which day the backup is overdue on day 100, with %s',
  async (_, { backupDay, liveDay = 0, targetChains = ['local', 'far'], waivedRisks = [] }, days) => {
    const store = {
      safeguards: async () => ({ backupMs: backupDay ? backupDay * DAY_MS : null }),
      liveDeployments: async (ids) => ids.map((id) => ({ id, liveMs: liveDay * DAY_MS, waivedRisks })),
    }
    const chains = new Map(['local', 'far'].map((id) => [id, { settings: { local: id === 'local' } }]))
    const readings = await backupsCheck.plan({ store, chains, substrateChains: new Map(), clock: { nowMs: () => 100 * DAY_MS } }, [
      { id: 'one', targetChains },
    ])
    expect(readings.flatMap(({ read }) => read()).map(({ sinceMs }) => sinceMs / DAY_MS)).toEqual(days)
  },
)

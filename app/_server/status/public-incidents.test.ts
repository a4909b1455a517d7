import { expect, test } from 'vitest'
import { findPublicIncidents } from './public-incidents'

test.each(
  [
    ['value_held', null, 'feed_stale'],
    ['chain_unreachable', null, 'chain'],
    ['relayer_unfunded', null, 'gas_budget'],
    ['queue_full', null, 'trigger'],
    ['source_gone', null, 'source'],
    ['source_gone', 3, 'runs_failed'],
    ['operators_offline', null, 'other', 'committee'],
    ['safe_too_wide', null, 'other'],
    ['enclave_outdated', null, 'other'],
  ].map(([code, runs, kind, component]) => ({ code, runs, kind, component })),
)('the incident $code is published as $kind', async ({ code, runs, kind, component }) => {
  const db = { incident: { findMany: async () => [{ kind: code, startedMs: 1n, endedMs: null, runs }] } }
  expect(await findPublicIncidents(db, { id: 'd', status: 'paused' })).toEqual([
    { kind, component, startedMs: 1, endedMs: null, failedRuns: runs },
  ])
})

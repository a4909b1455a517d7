import { renderToStaticMarkup } from 'react-dom/server'
import type { Run } from '@/app/_schemas'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { foldRun } from '@/engine/core'
import { sampleRuns } from '@/engine/protocol/record/sample-run.fixture'
import type { RunChecks } from './evidence/member-checks'
import type { Verified } from './evidence/use-verified'
import { RunBody } from './run-page'

/** The id of the sample run. */
export const hash = `0x${'48'.repeat(32)}` as const

/** A run as the API gives it once its details were cleared. */
export const cleared: Run = {
  id: hash,
  number: 7,
  deploymentId: hash,
  deploymentName: 'ETH/USD',
  version: 1,
  status: 'settled',
  reason: 'moved 1.2 %',
  dueMs: 0,
  createdMs: 0,
  endedMs: 9_000,
  lastSeq: sampleRuns.settled.length,
  owner: `0x${'ab'.repeat(20)}`,
  missing: null,
  failedDeliveries: [],
  triggerKey: 'cron:0',
  input: null,
  epoch: 1,
  deadlineMs: 0,
  pinned: false,
  clearedMs: Date.UTC(2026, 11, 24),
  largeEvidence: false,
  bundleId: 'bafkrei',
  bundle: '{}',
  signed: null,
  graph: {},
  events: [],
  observations: [],
  agreement: { run: hash, setHash: hash, nowMs: 0, values: { median: { value: '3482.24' } }, settled: {} },
  attestations: [],
  settlements: [],
  effects: [],
}

/** Renders the page of a run with these events. */
export const render = (
  run: Run,
  events = sampleRuns.settled.filter(({ type }) => /^settlement|run.ended/.test(type)),
  verified: Verified = { state: 'later' },
  checks?: RunChecks,
) =>
  renderToStaticMarkup(
    <TooltipProvider>
      <RunBody
        live={{
          query: { state: 'ready', data: run, atMs: 0, stale: undefined, refreshing: false, retry: () => {} },
          view: foldRun(events),
          stream: { kind: 'closed' },
        }}
        run={run}
        chains={[]}
        substrateChains={[]}
        verified={verified}
        checks={checks}
      />
    </TooltipProvider>,
  )

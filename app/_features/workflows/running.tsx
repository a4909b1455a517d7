'use client'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { valueLine } from '@/app/_features/deployments/value-scale'
import { labelOfSummary } from '@/app/_features/runs/status-labels'
import { describeAllowances } from '@/app/_format/results/allowances'
import type { FeedLine, RunSummary } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import type { Tone } from '@/app/_ui/display/badge'
import { formatNumber } from '@/app/_ui/format-number'
import { workflowTexts } from './texts'

const texts = workflowTexts.running
const REFRESH_MS = 15_000
const VALUES = 40
const RUNS = 20

const FILLS: Partial<Record<Tone, string>> = { ok: 'bg-ok-fill', warn: 'bg-warn-fill', bad: 'bg-bad-fill', run: 'bg-accent' }

const hasDoneWork = ({ status }: RunSummary) => status === 'settled' || status === 'partly_settled'

/** The live status of a deployed workflow: its feed’s value, a sparkline, and the outcomes of the last runs. */
export function Running({ name, deployment }: { name: string; deployment: string }) {
  const values = useQuery(routes.getFeedValues, { params: { id: deployment }, query: { limit: VALUES } }, { refreshMs: REFRESH_MS })
  const list = useQuery(routes.listRuns, { query: { deployment, limit: RUNS } }, { refreshMs: REFRESH_MS })
  const runs = list.state === 'ready' ? list.data.runs : []
  // A pay list skips most of its runs, so its last payment is often older than those that are listed.
  const hasNoFeed = values.state === 'ready' && values.data.feeds.length === 0
  const settings = { refreshMs: REFRESH_MS, enabled: hasNoFeed && runs.length === RUNS && !runs.some(hasDoneWork) }
  const settled = useQuery(routes.listRuns, { query: { deployment, status: 'settled', limit: 1 } }, settings)
  const partly = useQuery(routes.listRuns, { query: { deployment, status: 'partly_settled', limit: 1 } }, settings)
  const older = [settled, partly].flatMap((query) => (query.state === 'ready' ? query.data.runs : []))
  const states = [values, list, ...(settings.enabled ? [settled, partly] : [])].map(({ state }) => state)
  return (
    <RunningView
      name={name}
      line={values.state === 'ready' ? values.data.feeds[0]?.lines.at(-1) : undefined}
      untilMs={values.state === 'ready' ? values.atMs : 0}
      runs={runs}
      unknown={states.includes('failed') ? texts.unavailable : states.includes('loading') ? '' : undefined}
      older={older.sort((a, b) => b.number - a.number)[0]}
    />
  )
}

/** Renders the live status from data that has loaded. */
export function RunningView({
  name,
  line,
  untilMs,
  runs,
  older,
  unknown,
}: {
  name: string
  line: FeedLine | undefined
  untilMs: number
  runs: readonly RunSummary[]
  /** The last run that did anything, if it is not among `runs`. */
  older?: RunSummary | undefined
  /** What to show instead of “No value yet” while the values or the runs have not loaded. */
  unknown?: string | undefined
}) {
  const last = line?.values.at(-1)
  const chart = line && valueLine(line.values, { untilMs })
  // Without a feed, what the last run that did anything has done.
  const done = runs.find(hasDoneWork) ?? older
  // A new version may have another allowance.
  const allowance = done?.version === runs[0]?.version ? describeAllowances(done?.allowances, untilMs) : undefined
  // A payment that waits for finality replaces the failure before it.
  const attempt =
    unknown === undefined ? runs.find((run) => run.status === 'failed' || (run.status === 'settling' && run.result)) : undefined
  const result = last ? undefined : (done ?? attempt)?.result
  const amount = last?.amount ?? (done?.status === 'settled' && result === undefined ? done.amount : undefined)
  return (
    <section aria-label={texts.label(name)} className="mt-1 flex min-h-11 flex-col gap-1.5">
      <div className="flex h-6 items-center justify-between gap-3">
        <span title={result} className={cx('truncate', amount === undefined ? cx('text-xs', !result && 'text-ink-3') : 'figures text-sm')}>
          {amount === undefined ? (result ?? unknown ?? texts.nothing) : formatNumber(amount)}
        </span>
        {last && line?.unit && <span className="-ml-1.5 min-w-0 flex-1 truncate text-ink-3 text-xs">{line.unit}</span>}
        {chart && (
          <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true" className="h-6 w-24 shrink-0">
            <path d={chart.area} fillOpacity={0.09} className="fill-accent" />
            <path d={chart.line} fill="none" strokeWidth={1.5} vectorEffect="non-scaling-stroke" className="stroke-accent" />
          </svg>
        )}
      </div>
      {allowance && (
        <p title={allowance} className="-mt-1.5 truncate text-ink-2 text-xs">
          {allowance}
        </p>
      )}
      {runs.length > 0 && (
        <ul aria-label={texts.runs(runs.length)} className="flex gap-0.5">
          {runs.toReversed().map(({ id, number, ...run }) => {
            const { text, tone } = labelOfSummary(run)
            return (
              <li key={id} title={texts.run(number, text)} className={cx('size-2 rounded-1', FILLS[tone] ?? 'border border-line-field')}>
                <span className="sr-only">{texts.run(number, text)}</span>
              </li>
            )
          })}
        </ul>
      )}
    </section>
  )
}

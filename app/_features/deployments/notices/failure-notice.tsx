'use client'
import { CircleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import { LongReason } from '@/app/_features/runs/long-reason'
import { capitaliseReason } from '@/app/_features/runs/reason-text'
import { describeStreak } from '@/app/_features/runs/status-labels'
import { useRuns } from '@/app/_features/runs/use-runs'
import type { Deployment, DeploymentStatistics } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { uiTexts } from '@/app/_ui/texts'
import { chainName, type LabelledChains } from '../gas-amount'
import { deploymentTexts } from '../texts'
import { earlierFailure, sourcesBehind, wiringSchema } from './explain-failure'

const texts = deploymentTexts.failure

interface Props {
  deployment: Pick<Deployment, 'id' | 'version' | 'graph' | 'health' | 'role'>
  failure: NonNullable<Deployment['lastFailure']>
  sources: DeploymentStatistics['sources']['list']
  chains: LabelledChains
}

/** Why the last run failed, which source is behind it, what failed before, and what to do. */
export function FailureNotice({ deployment: { id, version, graph, health, role }, failure, sources, chains }: Props) {
  const { items: runs } = useRuns({ deployment: id, limit: 50 })
  const earlier = earlierFailure(runs, failure)
  // The graph and the sources are those of the newest version, and say nothing about an older one’s run.
  const isOutdated = runs.some((run) => run.id === failure.lastRunId && run.version < version)
  const behind = isOutdated ? [] : sourcesBehind(failure.reason, wiringSchema.parse(graph), sources)
  const names = [...new Set(behind.map((source) => chainName(source.name, chains) + (source.path ?? '')))]
  const remedy = isOutdated ? texts.upgraded(version) : failure.remedy
  return (
    <section role="status" className="flex flex-col gap-2 rounded-3 bg-bad-soft px-4 py-3 text-xs">
      <h2 className="flex items-center gap-2 font-strong text-bad text-sm">
        <CircleAlert size={14} aria-hidden="true" />
        {describeStreak(health.failureStatuses, failure.runs)}
      </h2>
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 gap-y-1">
        {names.length > 0 && <Row name={texts.source(names.length)}>{names.join(', ')}</Row>}
        <Row name={texts.cause}>
          <LongReason reason={failure.reason} />
        </Row>
        {earlier && (
          <Row name={texts.earlier}>
            <span className="line-clamp-3">{capitaliseReason(earlier.reason)}</span>
          </Row>
        )}
        {remedy !== '' && <Row name={uiTexts.remedy}>{remedy}</Row>}
      </dl>
      <div className="flex flex-wrap gap-2">
        <ButtonLink size="sm" href={`/runs/${failure.lastRunId}`}>
          {texts.run}
        </ButtonLink>
        {role !== 'viewer' && (
          <ButtonLink size="sm" href={`/w/new?run=${failure.lastRunId}`}>
            {deploymentTexts.notices.toEditor}
          </ButtonLink>
        )}
      </div>
    </section>
  )
}

const Row = ({ name, children }: { name: string; children: ReactNode }) => (
  <>
    <dt className="text-ink-2">{name}</dt>
    <dd className="wrap-anywhere">{children}</dd>
  </>
)

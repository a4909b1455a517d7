'use client'
import { CircleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import { compareHrefOf } from '@/app/_features/runs/cards/compare-href'
import { LongReason } from '@/app/_features/runs/long-reason'
import { capitaliseReason } from '@/app/_features/runs/reason-text'
import { describeStreak } from '@/app/_features/runs/status-labels'
import { useRuns } from '@/app/_features/runs/use-runs'
import type { Deployment, DeploymentStatistics } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { TextLink } from '@/app/_ui/controls/text-link'
import { uiTexts } from '@/app/_ui/texts'
import { chainName, type LabelledChains } from '../gas-amount'
import { deploymentTexts } from '../texts'
import { earlierFailure, sourcesBehind, wiringSchema } from './explain-failure'

const texts = deploymentTexts.failure
/** The run’s page links to all of them. */
const MAX_COMPARISONS = 8

interface Props {
  deployment: Pick<Deployment, 'id' | 'version' | 'graph' | 'health' | 'role' | 'failedSources'>
  failure: NonNullable<Deployment['lastFailure']>
  sources: DeploymentStatistics['sources']['list']
  chains: LabelledChains
}

/** Why the last run failed, which source is behind it, what failed before, and what to do. */
export function FailureNotice({ deployment: { id, version, graph, health, role, failedSources }, failure, sources, chains }: Props) {
  const { items: runs } = useRuns({ deployment: id, limit: 50 })
  const earlier = earlierFailure(runs, failure)
  // The graph and the sources are those of the newest version, and say nothing about an older one’s run.
  const isOutdated = runs.some((run) => run.id === failure.lastRunId && run.version < version)
  const behind = isOutdated ? [] : (failedSources ?? sourcesBehind(failure.reason, wiringSchema.parse(graph), sources))
  const nameOf = ({ node, name }: { node: string; name: string }) =>
    chainName(name, chains) + (sources.find((source) => source.node === node)?.path ?? '')
  const names = [...new Set(behind.map(nameOf))]
  const comparisons = (isOutdated || role === 'viewer' ? [] : (failedSources ?? [])).flatMap((source) => {
    const href = compareHrefOf(failure.lastRunId, source)
    return href ? { href, name: nameOf(source) } : []
  })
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
        {comparisons.length > 0 && (
          <dd className="wrap-anywhere col-start-2 flex flex-wrap gap-x-4 gap-y-1">
            {comparisons.slice(0, MAX_COMPARISONS).map(({ href, name }) => (
              <TextLink key={href} href={href} className="py-0.75">
                {deploymentTexts.notices.compare}
                {comparisons.length > 1 && `: ${name}`}
              </TextLink>
            ))}
          </dd>
        )}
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

'use client'
import { useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import { Badge } from '@/app/_ui/display/badge'
import {
  describeDecidingSources,
  describeFinding,
  type FindingGroup,
  type Guard,
  groupFindings,
  NO_GUARD_ADVICE,
  type StressResult,
} from '@/engine/core'
import { stressTexts as texts } from './texts'
import { TrueEvents } from './true-events'

/** The findings that a group shows until it is expanded. */
const COLLAPSED_ROWS = 4

/** The counts of the three outcomes, the findings grouped by their guard, the true events, and what the test did not cover. */
export function StressReport({ result, onGuard }: { result: StressResult; onGuard: (guard: Guard) => void }) {
  const { tried, same, refused, reached, events, decidingSources, notes } = result
  const remarks = [...(decidingSources.length > 0 ? [describeDecidingSources(decidingSources)] : []), ...notes]
  return (
    <>
      {tried > 0 && (
        <dl className="grid grid-cols-3 divide-x divide-line rounded-3 border border-line">
          <Count name={texts.same} count={same} />
          <Count name={texts.refused} count={refused} />
          <Count name={texts.reached} count={reached.length} isBad={reached.length > 0} />
        </dl>
      )}
      {groupFindings(reached).map((group) => (
        <Group key={JSON.stringify(group.guard ?? null)} {...group} onGuard={onGuard} />
      ))}
      <TrueEvents events={events} />
      {remarks.length > 0 && (
        <ul className="flex flex-col gap-1 break-words text-ink-2 text-xs">
          {remarks.map((remark) => (
            <li key={remark}>{remark}</li>
          ))}
        </ul>
      )}
    </>
  )
}

function Count({ name, count, isBad = false }: { name: string; count: number; isBad?: boolean }) {
  return (
    <div className="flex flex-col justify-between gap-0.5 px-3 py-2">
      <dt className="text-ink-2 text-xs">{name}</dt>
      <dd className={cx('figures font-strong text-lg', isBad && 'text-bad')}>{count}</dd>
    </div>
  )
}

function Group({ guard, findings, onGuard }: FindingGroup & { onGuard: (guard: Guard) => void }) {
  const [isExpanded, setExpanded] = useState(findings.length <= COLLAPSED_ROWS + 1)
  const title = guard?.fix.title ?? texts.noGuard
  return (
    <section aria-label={title} className="rounded-3 border border-line">
      <header className="flex items-center justify-between gap-3 px-3 py-2">
        <div className="min-w-0">
          <h3 className="break-words font-strong text-sm">{title}</h3>
          <p className="text-ink-2 text-xs">{guard ? texts.stops(findings.length) : NO_GUARD_ADVICE}</p>
        </div>
        {guard && (
          <Button size="sm" className="shrink-0" onClick={() => onGuard(guard)}>
            {texts.apply}
          </Button>
        )}
      </header>
      <ul>
        {(isExpanded ? findings : findings.slice(0, COLLAPSED_ROWS)).map((finding) => (
          <li
            key={[finding.source, finding.corruption, finding.field, finding.down, finding.node].join('\n')}
            className="flex gap-x-3 gap-y-1 border-line border-t px-3 py-2 text-xs max-sm:flex-col"
          >
            <span className="shrink-0 sm:w-32">
              <Badge>{finding.corruption}</Badge>
            </span>
            <span className="min-w-0 break-words">
              <span className="block font-medium">{finding.source}</span>
              <span className="text-ink-2">{describeFinding(finding)}</span>
            </span>
          </li>
        ))}
      </ul>
      {!isExpanded && (
        <div className="border-line border-t p-1">
          <Button size="sm" variant="ghost" onClick={() => setExpanded(true)}>
            {texts.showAll(findings.length)}
          </Button>
        </div>
      )}
    </section>
  )
}

'use client'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import type { Retention } from '@/app/_schemas'
import { type Fact, KeyValue } from '@/app/_ui/display/key-value'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { formatBytes, formatCount } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { RetentionForm } from './retention-form'
import { settingsTexts } from './texts'

const texts = settingsTexts.storage

/** The size of the database, and how long runs keep their details. */
export function StorageCard() {
  const query = useQuery(routes.getRetention, {})
  return (
    <QueryView
      query={query}
      failed={texts.failed}
      loading={
        <Card title={texts.title} flush>
          <SkeletonRows rows={4} />
        </Card>
      }
    >
      {(retention) => <Storage retention={retention} onSaved={query.retry} />}
    </QueryView>
  )
}

/** The card’s content, once its data has loaded. */
export function Storage({ retention: { rule, fixed, storage }, onSaved }: { retention: Retention; onSaved: () => void }) {
  return (
    <Card title={texts.title} hint={texts.hint}>
      <div className="grid gap-x-10 gap-y-4 md:grid-cols-2">
        {fixed ? (
          <div className="text-xs">
            <p className="font-medium text-sm">{texts.rule(rule)}</p>
            {rule.deleteAfterDays && <p className="font-medium text-sm">{texts.deletes(rule.deleteAfterDays)}</p>}
            <p className="mt-1 text-ink-2">{texts.fixed}</p>
          </div>
        ) : (
          // The key resets the form when someone else saves another rule.
          <RetentionForm key={JSON.stringify(rule)} rule={rule} onSaved={onSaved} />
        )}
        <KeyValue facts={factsOf(storage)} />
      </div>
    </Card>
  )
}

function factsOf({ databaseBytes, detailBytes, detailRows, runs, monthBytes, clears }: Retention['storage']): Fact[] {
  return [
    { id: 'database', name: texts.database, value: formatBytes(databaseBytes), mono: true },
    { id: 'details', name: texts.details, value: texts.rows(formatBytes(detailBytes), formatCount(Math.round(detailRows))), mono: true },
    { id: 'runs', name: texts.runs, value: formatCount(runs), mono: true },
    { id: 'month', name: texts.month, value: texts.about(formatBytes(monthBytes)), mono: true },
    {
      id: 'clears',
      name: texts.clears,
      value: clears.runs === 0 ? texts.nothing : texts.some(formatCount(clears.runs), formatBytes(clears.bytes)),
      mono: true,
    },
  ]
}

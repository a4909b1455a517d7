'use client'
import { useState } from 'react'
import { routes } from '@/app/_client/api'
import { QueryView } from '@/app/_client/query-view'
import { useQuery } from '@/app/_client/use-query'
import type { SheetFocus } from '@/app/_editor/deploy/sheet-props'
import type { Deployment } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { SkeletonRows } from '@/app/_ui/display/skeleton'
import { Card } from '@/app/_ui/layout/card'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { ChecklistRow, ConsumerQuestionRow } from './checklist-row'
import { type FixProps, ItemFix } from './item-fix'
import { checklistTexts as texts } from './texts'

const ReplaceSheet = lazyComponent(() => import('../replace-sheet').then(({ ReplaceSheet }) => ReplaceSheet), { rare: true })

const REFRESH_MS = 10_000

/** What a deployment still lacks before others can rely on it. Done and waived items are folded. */
export function ChecklistCard({ deployment, chains }: { deployment: Deployment; chains: FixProps['chains'] }) {
  const query = useQuery(routes.getChecklist, { params: { id: deployment.id } }, { refreshMs: REFRESH_MS })
  const [showsAll, setShowsAll] = useState(false)
  // The sheet belongs to the card, because its item’s row disappears as soon as the new version is signed.
  const [focus, setFocus] = useState<SheetFocus>()
  const items = query.state === 'ready' ? query.data.items : []
  const count = (state: string) => items.filter((item) => item.state === state).length
  const hasQuestion = query.state === 'ready' && query.data.consumer === null
  const shown = items.filter(({ state }) => showsAll || state === 'open')
  return (
    <Card
      flush
      title={texts.title}
      hint={items.length > 0 && texts.open(count('open'), hasQuestion)}
      end={
        count('done') + count('waived') > 0 && (
          <Button size="sm" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
            {texts.closed(count('done'), count('waived'))}
          </Button>
        )
      }
    >
      <QueryView query={query} className="m-4" failed={texts.failed} loading={<SkeletonRows rows={2} />}>
        {({ consumer }) => (
          <ul aria-label={texts.title}>
            {consumer === null && <ConsumerQuestionRow deployment={deployment} />}
            {shown.map((item) => (
              <ChecklistRow key={item.id} item={item} deployment={deployment} isLastOpen={item.state === 'open' && count('open') === 1}>
                <ItemFix item={item} deployment={deployment} chains={chains} onOpenSheet={setFocus} />
              </ChecklistRow>
            ))}
          </ul>
        )}
      </QueryView>
      {focus && <ReplaceSheet deployment={deployment} focus={focus} onOpenChange={() => setFocus(undefined)} />}
    </Card>
  )
}

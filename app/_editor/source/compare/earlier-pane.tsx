'use client'
import type { FaultData } from '@/bricks/kit'
import { rewordFault } from '@/engine/core'
import { describeConfirmed } from '../describe-confirmed'
import { Notice } from '../notice'
import { PaneFrame, ResponsePane } from '../response/response-pane'
import type { View } from '../response/view'
import { sourceTexts } from '../texts'
import type { Earlier } from './compare-responses'

const texts = sourceTexts.compare

/** The confirmed response, or if it is not stored, the confirmed settings. */
export function EarlierPane({ earlier, view }: { earlier: Earlier; view: Omit<View, 'query'> | undefined }) {
  if (earlier.sample !== undefined) return <ResponsePane title={texts.before} text={earlier.sample} view={view} />
  return (
    <PaneFrame title={texts.before}>
      <div className="flex flex-col gap-1.5 p-3 text-xs wrap-anywhere">
        <p className="text-ink-2">{texts.noSample}</p>
        {describeConfirmed(earlier.confirmed, earlier.combine).map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </div>
    </PaneFrame>
  )
}

/** Names how a response departs from the confirmed one. */
export function Departure({ fault }: { fault: FaultData | undefined }) {
  if (!fault) return <Notice tone="info">{texts.fits}</Notice>
  return (
    <Notice tone="warn" title={texts.departs}>
      <p>
        {rewordFault(fault.message)} <span className="text-ink-2">{texts.advice}</span>
      </p>
    </Notice>
  )
}

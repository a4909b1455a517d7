import type { Proposal } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { shortenId } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { addressOf } from '@/engine/core'
import { approvalTexts as texts, titleOfAct } from './texts'

/** The proposals that wait, with the approvers who have yet to sign. It needs no connected wallet, so it serves keys of every kind. */
export function WaitingProposals({ proposals }: { proposals: readonly Proposal[] }) {
  return (
    <Card title={texts.waiting.title}>
      <ul aria-label={texts.waiting.title} className="max-h-60 overflow-y-auto text-xs">
        {proposals.map(({ id, name, approvers, signed: { act, approvals = [] } }) => {
          const missing = approvers.keys.filter((key) => !approvals.some((approval) => approval.key === key))
          return (
            <li key={id} className="wrap-anywhere flex flex-wrap items-baseline gap-x-4 gap-y-1 border-line border-t py-2">
              <TextLink href={`/approve/${id}`} className="mr-auto">
                {titleOfAct(act)}: {name}
              </TextLink>
              <span className="text-ink-3">{texts.waiting.needs(missing.map((key) => shortenId(addressOf(key), 6, 6)))}</span>
              <span className="text-ink-2">{texts.count(approvals.length, approvers.threshold)}</span>
            </li>
          )
        })}
      </ul>
    </Card>
  )
}

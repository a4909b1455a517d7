import type { WaitingProposal } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { shortenId } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'

// The list of deployments loads this card, and has no room in its weight limit for the proposal page’s texts.
const texts = {
  title: 'Waiting for approval',
  needs: (addresses: readonly string[]) => `Not approved by ${addresses.join(', ')}`,
  count: (given: number, threshold: number) => `${given} of ${threshold} approvals`,
}

/** The proposals that wait, with the approvers who have yet to sign. It needs no connected wallet, so it serves keys of every kind. */
export function WaitingProposals({ proposals }: { proposals: readonly WaitingProposal[] }) {
  return (
    <Card title={texts.title}>
      <ul aria-label={texts.title} className="max-h-60 overflow-y-auto text-xs">
        {proposals.map(({ id, name, title, waitingFor, approvers, signed: { approvals = [] } }) => (
          <li key={id} className="wrap-anywhere flex flex-wrap items-baseline gap-x-4 gap-y-1 border-line border-t py-2 last:pb-0">
            <TextLink href={`/approve/${id}`} className="mr-auto">
              {title}: {name}
            </TextLink>
            <span className="text-ink-3">{texts.needs(waitingFor.map((address) => shortenId(address, 6, 6)))}</span>
            <span className="text-ink-2">{texts.count(approvals.length, approvers.threshold)}</span>
          </li>
        ))}
      </ul>
    </Card>
  )
}

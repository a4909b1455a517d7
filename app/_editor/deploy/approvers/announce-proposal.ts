import type { Proposal } from '@/app/_schemas'
import { formatUtc } from '@/app/_ui/format'
import { toast } from '@/app/_ui/overlays/toast'
import { proposalTexts as texts } from './proposal-texts'

/** Says in a toast that an action only waits for approvers. The deployment’s page keeps its link. */
export const announceProposal = ({ approvers, signed, url }: Proposal): void =>
  toast.info(texts.proposed, {
    text: texts.next(approvers, formatUtc(signed.act.expiryMs)),
    action: { label: texts.open, onClick: () => window.location.assign(url) },
    durationMs: 15_000,
  })

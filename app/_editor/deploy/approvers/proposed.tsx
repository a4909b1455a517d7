import { Hourglass } from 'lucide-react'
import type { Proposal } from '@/app/_schemas'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { formatUtc } from '@/app/_ui/format'
import { proposalTexts as texts } from './proposal-texts'

/** Says that a signed action only waits for approvers, and offers the link to send them. */
export function Proposed({ proposal: { approvers, signed, url } }: { proposal: Proposal }) {
  return (
    <div role="status" className="flex min-w-0 flex-col gap-2">
      <p className="flex items-center gap-2 font-strong text-sm">
        <Hourglass size={16} aria-hidden="true" className="shrink-0 text-accent" />
        {texts.proposed}
      </p>
      <p className="text-ink-2 text-xs">
        {texts.next(approvers, formatUtc(signed.act.expiryMs))} {texts.linkWarning}
      </p>
      <CodeBlock wrap small text={url} label={texts.link} title={texts.link} />
    </div>
  )
}

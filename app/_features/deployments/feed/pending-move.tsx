import type { MovableControl } from '@/app/_schemas'
import { ToneText } from '@/app/_ui/display/tone-text'
import { formatUtc } from '@/app/_ui/format'
import { controlTexts } from './control-texts'
import { isSameAccount, proposedMove } from './writers'

const texts = controlTexts.feed

/** Says what a feed’s proposed move changes, and when it can be completed. `forwarder` is the writer that means this deployment. */
export function PendingMove({ control, forwarder }: { control: MovableControl; forwarder: string }) {
  const move = proposedMove(control)
  if (!move) return null
  if (move.state === 'expired') return <p className="text-ink-2">{texts.expired(formatUtc(move.untilMs))}</p>
  const next = isSameAccount(move.writer, forwarder) ? texts.thisDeployment : move.writer
  return (
    <p role="status" className="[overflow-wrap:anywhere]">
      <ToneText tone="warn">
        {texts.pending(next, move.controller ?? texts.nobody)}{' '}
        {texts.when[move.state](formatUtc(move.state === 'waiting' ? move.fromMs : move.untilMs))}
      </ToneText>
    </p>
  )
}

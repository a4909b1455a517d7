import type { Recoverability } from '@/app/_schemas'
import { ToneText } from '@/app/_ui/display/tone-text'
import { describeRecoverability } from '@/engine/core'
import { controlTexts } from './feed/control-texts'

const texts = controlTexts.operators
const TONES = { recoverable: 'ok', pending: 'idle', unrecoverable: 'warn' } as const

/** Whether the deployment would survive the loss of its installation, with each problem and its remedy. */
export function RecoveryStatus({ recovery }: { recovery: Recoverability }) {
  return (
    <section aria-label={texts.recovery} className="mt-2 flex flex-col gap-1 border-line border-t pt-2 text-xs">
      <p className="flex flex-wrap items-center justify-between gap-x-4">
        <span className="text-ink-3">{texts.recovery}</span>
        <ToneText tone={TONES[recovery.state]}>{texts.recoveryStates[recovery.state]}</ToneText>
      </p>
      <p className="text-ink-2">{describeRecoverability(texts.subject, recovery)}</p>
      {recovery.problems.map(({ message, remedy }) => (
        <p key={message} className="wrap-anywhere text-ink-2">
          <span className="text-ink">{message}</span> {remedy}
        </p>
      ))}
    </section>
  )
}

'use client'
import { ConsumerEffect } from '@/app/_editor/deploy/consumer/consumer-effect'
import { RevokeReminder } from '@/app/_editor/deploy/safe/revoke-reminder'
import type { FeedGroup } from '@/app/_schemas'
import { ToneText } from '@/app/_ui/display/tone-text'
import { Window } from '@/app/_ui/overlays/window'
import { groupTexts } from './group-texts'
import { setFrozenCall } from './move-calls'
import { Transaction } from './transaction'

interface Props {
  /** Fixed when the dialog opens, so that its calldata never turns into the opposite while someone copies it. */
  action: 'freeze' | 'unfreeze'
  group: FeedGroup
  /** The current controller, or the first one if the group’s `control` could not be read. */
  controller: string
  rpcUrl: string | null
  onClose: () => void
}

/** Shows the transaction by which a group’s controller freezes or unfreezes it. */
export function FreezeDialog({ onClose, ...props }: Props) {
  const { title, text } = groupTexts[props.action]
  return (
    <Window wide title={title} text={text} onClose={onClose}>
      {props.action === 'freeze' && (
        <>
          <ConsumerEffect of="stop" />
          <ConsumerEffect of="move" />
          <RevokeReminder />
        </>
      )}
      <FreezeSteps {...props} />
    </Window>
  )
}

/** The content of the dialog. It restricts the sender only to a controller that the chain has confirmed. */
export function FreezeSteps({ action, group, controller, rpcUrl }: Omit<Props, 'onClose'>) {
  const texts = groupTexts[action]
  const { state, control, chainName } = group
  const isDone = state === (action === 'freeze' ? 'frozen' : 'active')
  return (
    <div className="flex flex-col gap-2 text-xs">
      {action === 'unfreeze' && <ToneText tone="warn">{groupTexts.unfreezeRisk}</ToneText>}
      {(state === 'unknown' || state === 'absent') && <ToneText tone="warn">{groupTexts.unconfirmed(action === 'freeze')}</ToneText>}
      <p className="wrap-anywhere text-ink-2">{(control ? groupTexts.sender : groupTexts.unknownSender)(controller, chainName)}</p>
      <Transaction call={setFrozenCall({ ...group, rpcUrl }, action === 'freeze')} {...(control && { sender: controller })} />
      <p role="status">{isDone && <ToneText tone="ok">{texts.done}</ToneText>}</p>
    </div>
  )
}

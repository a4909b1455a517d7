'use client'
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
  controller: string
  rpcUrl: string | null
  onClose: () => void
}

/** Shows the transaction by which a group’s controller freezes or unfreezes it. */
export function FreezeDialog({ action, group, controller, rpcUrl, onClose }: Props) {
  const texts = groupTexts[action]
  const isDone = group.state === (action === 'freeze' ? 'frozen' : 'active')
  return (
    <Window wide title={texts.title} text={texts.text} onClose={onClose}>
      <div className="flex flex-col gap-2 text-xs">
        {action === 'unfreeze' && <ToneText tone="warn">{groupTexts.unfreezeRisk}</ToneText>}
        <p className="wrap-anywhere text-ink-2">{groupTexts.sender(controller, group.chainName)}</p>
        <Transaction call={setFrozenCall({ ...group, rpcUrl }, action === 'freeze')} sender={controller} />
        <p role="status">{isDone && <ToneText tone="ok">{texts.done}</ToneText>}</p>
      </div>
    </Window>
  )
}

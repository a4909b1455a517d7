'use client'
import { useState } from 'react'
import { zeroAddress } from 'viem'
import { readAccount } from '@/app/_editor/deploy/chain-terms'
import { ConsumerEffect } from '@/app/_editor/deploy/consumer/consumer-effect'
import { RevokeReminder } from '@/app/_editor/deploy/safe/revoke-reminder'
import type { DeploymentTarget, MovableControl } from '@/app/_schemas'
import { Field } from '@/app/_ui/controls/field'
import { TextInput } from '@/app/_ui/controls/text-input'
import { Window } from '@/app/_ui/overlays/window'
import { controlTexts, type MoveTexts, routerMoveTexts } from './control-texts'
import { moveCall, proposeMoveCall } from './move-calls'
import { PendingMove } from './pending-move'
import { Transaction } from './transaction'
import { isSameAccount, proposedMove, writerOf } from './writers'

const textsOf = ({ texts, target }: MoveProps): MoveTexts => texts ?? (target.answers ? routerMoveTexts : controlTexts.move)

interface MoveProps {
  target: Pick<DeploymentTarget, 'address' | 'chain' | 'chainName' | 'forwarder' | 'group' | 'answers'>
  /** Defaults to the texts for a feed or a router. */
  texts?: MoveTexts
  control: MovableControl
  controller: string
  rpcUrl: string | null
}

/**
 * Shows the two transactions (propose, then complete) that transfer a feed, a group or a router to another writer, and sends them through the
 * browser’s wallet if there is one.
 */
export function MoveDialog({ onClose, ...move }: MoveProps & { onClose: () => void }) {
  const texts = textsOf(move)
  return (
    <Window wide title={texts.title} text={texts.text(move.target.chainName)} onClose={onClose}>
      {!move.target.answers && <ConsumerEffect of="move" />}
      <RevokeReminder />
      <MoveSteps {...move} />
    </Window>
  )
}

/** The content of the dialog. The new writer starts as this deployment’s group or forwarder, unless that is the writer already. */
export function MoveSteps(props: MoveProps) {
  const { target, control, controller, rpcUrl } = props
  const { address, chain } = target
  const ownWriter = writerOf(target)
  const texts = textsOf(props)
  const [writerText, setWriterText] = useState(isSameAccount(control.writer, ownWriter) ? '' : ownWriter)
  const [controllerText, setControllerText] = useState(controller)
  const hasWriter = writerText.trim() !== ''
  const writer = hasWriter ? readAccount(writerText) : undefined
  const next = readAccount(controllerText)
  const feed = { address, chain, rpcUrl }
  const proposal = writer && next && proposeMoveCall(feed, writer, next)
  const state = proposedMove(control)?.state
  return (
    <>
      <section aria-label={texts.propose} className="flex flex-col gap-2 text-xs">
        <h3 className="font-strong text-sm">{texts.propose}</h3>
        <p className="text-ink-2 [overflow-wrap:anywhere]">{texts.proposeHow(controller)}</p>
        <Field
          label={texts.writer}
          help={texts.writerHelp}
          warning={writer === zeroAddress ? texts.noWriter : undefined}
          error={hasWriter && !writer ? texts.invalid : undefined}
        >
          <TextInput mono placeholder="0x…" value={writerText} onChange={(event) => setWriterText(event.target.value)} />
        </Field>
        <Field
          label={texts.controller}
          help={texts.controllerHelp}
          warning={next === zeroAddress ? texts.noController : undefined}
          error={next ? undefined : texts.invalid}
        >
          <TextInput
            mono
            placeholder={controlTexts.feed.nobody}
            value={controllerText}
            onChange={(event) => setControllerText(event.target.value)}
          />
        </Field>
        {proposal && <Transaction key={proposal.data} call={proposal} sender={controller} />}
      </section>
      <section aria-label={texts.complete} className="flex flex-col gap-2 border-line border-t pt-4 text-xs">
        <h3 className="font-strong text-sm">{texts.complete}</h3>
        <p className="text-ink-2">{texts.completeHow}</p>
        <PendingMove control={control} forwarder={ownWriter} />
        <Transaction
          call={moveCall(feed)}
          disabledReason={state === 'ready' ? undefined : state === 'waiting' ? texts.tooEarly : texts.noProposal}
        />
      </section>
    </>
  )
}

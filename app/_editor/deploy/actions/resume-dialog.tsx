'use client'
import { useState } from 'react'
import type { Deployment } from '@/app/_schemas'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { Dialog } from '@/app/_ui/overlays/dialog'
import { proposalTexts } from '../approvers/proposal-texts'
import { deployTexts } from '../texts'

interface Props {
  approvers: Deployment['approvers']
  onClose: () => void
  onConfirm: (catchUp: boolean) => void
}

/** Asks whether a deployment that watches chain events catches up on those of its pause. */
export function ResumeDialog({ approvers, onClose, onConfirm }: Props) {
  const [catchUp, setCatchUp] = useState(true)
  return (
    <Dialog
      open
      onOpenChange={onClose}
      title={deployTexts.resumeTitle}
      text={`${deployTexts.resumeText}${approvers ? ` ${proposalTexts.note(approvers)}` : ''}`}
      confirm={approvers ? proposalTexts.propose : deployTexts.resume}
      onConfirm={() => onConfirm(catchUp)}
    >
      <Checkbox checked={catchUp} onCheckedChange={setCatchUp} label={deployTexts.catchUp} />
    </Dialog>
  )
}

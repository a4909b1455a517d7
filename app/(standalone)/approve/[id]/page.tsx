import type { Metadata } from 'next'
import { ApprovalPage } from '@/app/_features/approvals/approval-page'
import { keyTexts } from '@/app/_features/approvals/keys/texts'
import { approvalTexts } from '@/app/_features/approvals/texts'
import { CONFIRMATION_ID } from '@/engine/core'

type Props = { params: Promise<{ id: string }> }

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  return { title: (CONFIRMATION_ID.test((await params).id) ? keyTexts : approvalTexts).title, robots: { index: false } }
}

/** The page of a proposal or of a key’s confirmation. It needs no sign-in, because the random id in its link grants access. */
export default async function ProposalPage({ params }: Props) {
  const { id } = await params
  return <ApprovalPage id={id} isConfirmation={CONFIRMATION_ID.test(id)} />
}

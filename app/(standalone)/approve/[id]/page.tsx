import type { Metadata } from 'next'
import { ApprovalPage } from '@/app/_features/approvals/approval-page'
import { approvalTexts } from '@/app/_features/approvals/texts'

export const metadata: Metadata = { title: approvalTexts.title, robots: { index: false } }

/** A proposal’s page. It needs no sign-in, because the random id in its link grants access. */
export default async function ProposalPage({ params }: { params: Promise<{ id: string }> }) {
  const { id } = await params
  return <ApprovalPage id={id} />
}

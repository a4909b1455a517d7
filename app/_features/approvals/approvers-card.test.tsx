import { expect, it } from 'vitest'
import { render } from '@/app/_features/deployments/deployment.fixture'
import type { Proposal } from '@/app/_schemas'
import { ApproversCard } from './approvers-card'
import { approvalTexts as texts } from './texts'

const keys = [`0x${'11'.repeat(32)}`, `0x${'22'.repeat(20)}`] as const
const problem = { code: 'stake_short', message: 'The stake is short.', remedy: 'Stake less.' }

function cardOf(part: Partial<Proposal>, isReviewed = true): string {
  const signed = { act: { action: 'resume' }, approvals: [{ key: keys[0], signature: '0x' }] }
  const proposal = { status: 'pending', approvers: { threshold: 2, keys }, signed, problem: null, ...part } as Proposal
  return render(<ApproversCard proposal={proposal} disabledReason={isReviewed ? undefined : texts.notReviewed} />)
}

it('offers only the wallets of approvers who have yet to sign, and only once the changes are shown', () => {
  expect(cardOf({})).toContain('Approve with an Ethereum wallet')
  expect(cardOf({})).not.toContain('Approve with a Polkadot wallet')
  expect(cardOf({})).not.toContain('aria-disabled=')
  expect(cardOf({}, false)).toContain(texts.notReviewed)
})

it.each(['approved', 'applied', 'failed', 'outdated', 'expired', 'withdrawn'] as const)('asks for no signature once it is %s', (status) => {
  const card = cardOf({ status, problem })
  expect(card).not.toContain('Approve with an Ethereum wallet')
  expect(card.includes(texts.retry)).toBe(status === 'approved')
})

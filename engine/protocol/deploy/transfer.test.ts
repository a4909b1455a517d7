import { expect, test } from 'vitest'
import { ownerActSchema } from './act'
import { actMessage } from './message'
import { recoveryRequestMessage } from './recovery-request'

const owner = `0x${'ab'.repeat(20)}` as const
const common = { instance: 'phat-new', owner, expiryMs: 1_800_000_000_000 }
const transfer = {
  ...{ ...common, action: 'transfer', text: { version: 2, name: 'ETH/USD', address: owner }, nonce: 9, move: 2, status: 'paused' },
  ...{ deployment: `0x${'11'.repeat(32)}`, termsAct: { nonce: 4, hash: `0x${'22'.repeat(32)}` } },
}

test('the text of a transfer shows every field, and never changes', () => {
  expect(actMessage(ownerActSchema.parse(transfer))).toBe(`Phat Bricks: move a deployment to this installation
Workflow: "ETH/USD"
No other installation can run it afterwards
Good until: 2027-01-15 08:00 UTC
Account: ${owner}

Deployment:
0x${'11'.repeat(16)}
${'11'.repeat(16)}
Move number: 2
Status after the move: paused
It keeps the terms of act 4, whose hash is:
0x${'22'.repeat(16)}
${'22'.repeat(16)}
Act number: 9
Installation: phat-new`)
  expect(ownerActSchema.safeParse({ ...transfer, text: undefined }).success).toBe(false)
})

test('the text of a recovery request never changes', () => {
  expect(recoveryRequestMessage({ ...common, address: owner })).toBe(`Phat Bricks: let nodes show your deployments
to this installation
It moves no deployment and no funds.
Good until: 2027-01-15 08:00 UTC
Account: ${owner}

Installation: phat-new`)
})

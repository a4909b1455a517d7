import { expect, test, vi } from 'vitest'
import { answerApi, findProps, mountHook, untilIdle } from '@/app/_client/browser.fixture'
import { selectNewKey } from '@/app/_features/wallet/wallet.fixture'
import { Button } from '@/app/_ui/controls/button'
import { deploymentWith } from '../deployment.fixture'
import { SignAgainButton } from './sign-again-button'
import { SignAgainDialog } from './sign-again-dialog'

async function mountButton(item, status = 'running') {
  vi.spyOn(Date, 'now').mockReturnValue(1000)
  const { owner } = await selectNewKey()
  const deployment = deploymentWith({ status, owner, name: 'Payroll', instance: 'test' })
  return mountHook(() => SignAgainButton({ deployment, item: { runId: `0x${'2'.repeat(64)}`, slot: 0, ...item } }))
}

test.each([
  [999, 'running', true],
  [1000, 'running', false],
  [undefined, 'running', true],
  [999, 'paused', false],
])(
  'at the time 1000, a call that is valid until %s can be signed again only once it has expired, while %s',
  async (retryAfterMs, status, isEnabled) => {
    const [button] = findProps((await mountButton({ retryAfterMs }, status)).current, Button)
    expect(button.disabledReason === undefined).toBe(isEnabled)
  },
)

test.each([
  ['an expired call, after its values are shown', {}, true, {}],
  ['a run for a list that is read again', { readsAgain: true, retryAfterMs: 2000 }, false, { action: 'run' }],
  ['a missed payday', { slot: -1, paydayMs: 5 }, false, { paydayMs: 5 }],
  ['a call that may have been paid, after a declaration', { needsDeclaration: true }, true, { unpaid: true }],
])('the owner signs %s', async (_, item, isReviewed, fields) => {
  const writes = answerApi({ getOwner: { nextNonce: 3, nowMs: 0 }, runDeployment: { runId: 'next' } })
  const view = await mountButton(item)
  findProps(view.current, Button)[0].onClick()
  await untilIdle()
  const [dialog] = findProps(view.current, SignAgainDialog)
  expect([dialog !== undefined, writes.length]).toEqual([isReviewed, isReviewed ? 0 : 1])
  dialog?.onSign()
  await untilIdle()
  expect(writes.map(({ name }) => name)).toEqual(['runDeployment'])
  const { action, nonce, paydayMs, unpaid } = writes[0].body.signed.act
  expect({ action, nonce, paydayMs, unpaid }).toEqual({ action: 'retry', nonce: 3, ...fields })
})

import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import * as api from '@/app/_client/api'
import * as mutations from '@/app/_client/use-mutation'
import * as wallet from '@/app/_features/wallet'
import * as buttons from '@/app/_ui/controls/button'
import * as clock from '@/app/_ui/use-now'
import { deploymentWith } from '../deployment.fixture'
import { SignAgainButton } from './sign-again-button'

function renderButton(item, status = 'running') {
  const deployment = deploymentWith({ status })
  const run = vi.fn()
  const button = vi.spyOn(buttons, 'Button').mockReturnValue(null)
  const mutation = vi.spyOn(mutations, 'useMutation').mockReturnValue({ run })
  vi.spyOn(wallet, 'useWallet').mockReturnValue({ account: { owner: deployment.owner } })
  vi.spyOn(wallet, 'useWalletRequest').mockReturnValue({ start() {} })
  vi.spyOn(clock, 'useNow').mockReturnValue(1000)
  renderToStaticMarkup(<SignAgainButton deployment={deployment} item={{ runId: 'r', slot: 0, ...item }} />)
  return { ...button.mock.calls[0][0], run, sign: mutation.mock.calls[0][0] }
}

test.each([
  [999, 'running', true],
  [1000, 'running', false],
  [undefined, 'running', true],
  [999, 'paused', false],
])(
  'at the time 1000, a call that is valid until %s can be signed again only once it has expired, while %s',
  (retryAfterMs, status, isEnabled) => {
    expect(renderButton({ retryAfterMs }, status).disabledReason === undefined).toBe(isEnabled)
  },
)

test.each([
  ['an expired call, after its values are shown', {}, 0, {}],
  ['a run for a list that is read again', { readsAgain: true, retryAfterMs: 2000 }, 1, { action: 'run' }],
  ['a missed payday', { slot: -1, paydayMs: 5 }, 1, { paydayMs: 5 }],
  ['a call that may have been paid, after a declaration', { needsDeclaration: true }, 0, { unpaid: true }],
])('the owner signs %s', async (_, item, signedAtOnce, fields) => {
  const { onClick, run, sign } = renderButton(item)
  onClick()
  expect(run).toHaveBeenCalledTimes(signedAtOnce)
  vi.spyOn(api, 'callApi').mockResolvedValue({ nextNonce: 3, nowMs: 0 })
  // The wallet rejects with the act, so that nothing is sent.
  vi.spyOn(wallet, 'signAct').mockImplementation((act) => Promise.reject(act))
  const { action, nonce, paydayMs, unpaid } = await sign('address').catch((act) => act)
  expect({ action, nonce, paydayMs, unpaid }).toEqual({ action: 'retry', nonce: 3, ...fields })
})

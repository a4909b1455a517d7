import { expect, test, vi } from 'vitest'
import { answerApi, mountHook } from '@/app/_client/browser.fixture'
import { useWallet } from '@/app/_features/wallet'
import { openEmptyProfile } from '@/app/_features/wallet/wallet.fixture'
import { NEW, usePurpose } from './use-purpose'

const deployments = [
  { id: 'closed', owner: 'me', status: 'closed' },
  { id: 'foreign', owner: 'other', status: 'running' },
  { id: 'newest', owner: 'me', status: 'paused' },
  { id: 'older', owner: 'me', status: 'running' },
]

test.each([
  ['', false, 'newest'],
  ['?upgrade=older', false, 'older'],
  ['?upgrade=foreign', false, 'newest'],
  ['?upgrade=new', false, NEW],
  ['?upgrade=older', true, NEW],
])('a signature upgrades the owner’s own deployment, but never in Go live: “%s”, %s', async (search, isGoingLive, chosen) => {
  vi.stubGlobal('location', { search })
  openEmptyProfile()
  useWallet.getState().choose({ owner: 'me', source: 'talisman' })
  answerApi({ listDeployments: { deployments } })
  const purpose = await mountHook(() => usePurpose('workflow', undefined, isGoingLive))
  expect(purpose.current).toMatchObject({ chosen, hasOtherOwner: true, active: deployments.slice(1) })
})

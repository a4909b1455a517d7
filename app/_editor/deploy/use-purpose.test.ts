import { expect, test, vi } from 'vitest'
import * as queries from '@/app/_client/use-query'
import * as wallet from '@/app/_features/wallet'
import { firstResultOf } from './hook.fixture'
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
])('a signature upgrades the owner’s own deployment, but never in Go live: “%s”, %s', (search, isGoingLive, chosen) => {
  vi.stubGlobal('location', { search })
  vi.spyOn(wallet, 'useWallet').mockReturnValue({ owner: 'me' })
  vi.spyOn(queries, 'useQuery').mockReturnValue({ state: 'ready', data: { deployments } })
  const purpose = firstResultOf(() => usePurpose('workflow', undefined, isGoingLive))
  expect(purpose).toMatchObject({ chosen, hasOtherOwner: true, active: deployments.slice(1) })
})

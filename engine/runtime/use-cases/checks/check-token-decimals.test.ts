import { concatHex, numberToHex, zeroAddress, zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import * as jobs from '../../../protocol/settle/safe-grant/jobs'
import * as readSafe from '../../runs/safe/read-safe'
import { checkTokenDecimals } from './check-token-decimals'

const [SAFE, TOKEN] = [1, 2].map((number) => numberToHex(number, { size: 20 }))
const versionOf = (id, decimals, asset, job = zeroHash) => ({
  id,
  content: [{ node: 'pay', chain: 'eip155:1', safe: SAFE, job, allowances: [{ asset, decimals }] }],
})

test.each([
  ['that the token states', { stated: 6 }, 'accepted'],
  ['where the token states others', { stated: 18 }, 'safe_setting_wrong'],
  ['that were wrong before too', { stated: 18, before: 6 }, 'safe_setting_wrong'],
  ['in a bundle that the upgrade keeps', { stated: 18, before: 6, runningId: 'next' }, 'accepted'],
  ['for the chain’s coin', { stated: 18, asset: zeroAddress }, 'accepted'],
  ['of a token that states none', { stated: null }, 'accepted'],
  ['that such a token keeps', { stated: null, before: 6 }, 'accepted'],
  ['that rescale such a token under its grant', { stated: null, before: 2 }, 'safe_setting_wrong'],
  ['that rescale such a token without a grant', { stated: null, before: 2, forwarder: 0 }, 'accepted'],
  ['of a new deployment while the chain is down', {}, 'accepted'],
  ['that stay while the chain is down', { before: 6 }, 'accepted'],
  ['that change while the chain is down', { before: 18 }, 'chain_unreachable'],
  ['of a new job while the chain is down', { before: 6, earlierJob: SAFE }, 'chain_unreachable'],
])('6 decimals %s', async (_, { stated, before, runningId = 'running', asset = TOKEN, earlierJob, forwarder = 3 }, verdict) => {
  vi.spyOn(jobs, 'listAccounts').mockImplementation((accounts) => accounts)
  vi.spyOn(readSafe, 'readTokenDecimals').mockImplementation(async () =>
    stated === undefined ? Promise.reject(new Fault('chain_refused', 'The node is down.', { remedy: 'Wait.' })) : stated,
  )
  const call = async () => concatHex([numberToHex(forwarder, { size: 32 }), zeroHash, zeroHash])
  const chains = new Map([['eip155:1', { settings: { name: 'Ethereum' }, call }]])
  const checked = checkTokenDecimals({ chains }, versionOf('next', 6, asset), before && versionOf(runningId, before, asset, earlierJob))
  expect(await checked.then(() => 'accepted').catch(({ code }) => code)).toBe(verdict)
})

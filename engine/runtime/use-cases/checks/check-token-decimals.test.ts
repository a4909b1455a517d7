import { concatHex, numberToHex, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { makeBundle } from '../../../workflow/bundle/make-bundle'
import { compile } from '../../../workflow/compile/compile'
import { manualCallsGraph, SAFE, TOKEN, VAULT } from '../../../workflow/compile/safe-calls.fixture'
import { CHAIN, catalogue } from '../../member/fake-deps.fixture'
import { idOf, NODE_DOWN } from '../../testing/stand-ins.fixture'
import { checkTokenDecimals } from './check-token-decimals'

function versionOf(id, decimals, isCoin, job = 'Rent') {
  const asset = isCoin ? { action: 'pay' } : { action: 'transfer', contract: TOKEN, decimals }
  const graph = manualCallsGraph({ chain: CHAIN, safe: SAFE, job, calls: [{ ...asset, to: VAULT, allowance: '1000' }] }, { amount: '1' })
  return { id, content: makeBundle(compile(graph, catalogue).compiled).content }
}

/** A chain whose token states these decimals, or none if they are null. Without them, its node is down. */
const chainWith = (stated, forwarder) => ({
  settings: { name: 'Ethereum' },
  call: async () => concatHex([numberToHex(forwarder, { size: 32 }), zeroHash, zeroHash]),
  async tryCall() {
    if (stated === undefined) throw NODE_DOWN
    return stated === null ? { ok: false, data: '0x' } : { ok: true, data: idOf(stated) }
  },
})

test.each([
  ['that the token states', { stated: 6 }, 'accepted'],
  ['where the token states others', { stated: 18 }, 'safe_setting_wrong'],
  ['that were wrong before too', { stated: 18, before: 6 }, 'safe_setting_wrong'],
  ['in a bundle that the upgrade keeps', { stated: 18, before: 6, runningId: 'next' }, 'accepted'],
  ['for the chain’s coin', { stated: 18, isCoin: true }, 'accepted'],
  ['of a token that states none', { stated: null }, 'accepted'],
  ['that such a token keeps', { stated: null, before: 6 }, 'accepted'],
  ['that rescale such a token under its grant', { stated: null, before: 2 }, 'safe_setting_wrong'],
  ['that rescale such a token without a grant', { stated: null, before: 2, forwarder: 0 }, 'accepted'],
  ['of a new deployment while the chain is down', {}, 'accepted'],
  ['that stay while the chain is down', { before: 6 }, 'accepted'],
  ['that change while the chain is down', { before: 18 }, 'chain_unreachable'],
  ['of a new job while the chain is down', { before: 6, earlierJob: 'Wages' }, 'chain_unreachable'],
])('6 decimals %s', async (_, { stated, before, runningId = 'running', isCoin, earlierJob, forwarder = 3 }, verdict) => {
  const deps = { catalogue, chains: new Map([[CHAIN, chainWith(stated, forwarder)]]) }
  const checked = checkTokenDecimals(deps, versionOf('next', 6, isCoin), before && versionOf(runningId, before, isCoin, earlierJob))
  expect(await checked.then(() => 'accepted').catch(({ code }) => code)).toBe(verdict)
})

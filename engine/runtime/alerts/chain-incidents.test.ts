import { zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { LOCAL_SUBSTRATE_CHAIN as CHAIN } from '../../../bricks/kit/chains/chain-id'
import type { ChainStall } from '../../adapters/prisma/store'
import { chainIncidents, MIN_OUTAGE_MS } from './chain-incidents'

const STALL = { chain: CHAIN, name: 'Asset Hub', block: 1_000, sinceMs: 0 }

test.each<[string, ChainStall[], string[]]>([
  ['chain_stalled', [STALL], ['chain_stalled']],
  ['chain_stalled', [], ['chain_not_followed']],
  ['runtime_changed', [STALL], ['chain_not_followed', 'chain_stalled']],
])('a trigger’s problem %s with the recorded stalls %j raises %j', async (code, stalls, expected) => {
  const problem = { code, message: 'It failed.', remedy: 'Wait.', sinceMs: 0 }
  const incidents = await chainIncidents(
    {
      passedOver: async () => [],
      followedChains: async () => [CHAIN],
      chainCursors: async () => [{ deployment: zeroHash, version: 1, sinceMs: 0, changedMs: 0, place: null, problem }],
      chainStalls: async () => stalls,
      rejectedOrOldNonces: async () => [],
      cancelledNonces: async () => [],
      deploymentsUsing: async () => [zeroHash],
    },
    MIN_OUTAGE_MS,
  )
  expect(incidents.map((incident) => incident.code)).toEqual(expected)
})

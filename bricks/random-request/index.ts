import { concat, encodeAbiParameters, type Hex, keccak256, pad, parseAbiParameters, zeroHash } from 'viem'
import * as z from 'zod'
import { defineBrick, Fault, readSighting, type Sighting } from '../kit'
import { chainName } from '../kit/chains/chain-names'
import { type Beacon, beaconOfChain, roundTimeMs } from '../kit/drand/beacons'
import { fetchRound } from '../kit/drand/fetch-round'
import { DEMO_SAMPLE_SIGNATURE, PUBLISHED_ROUNDS, SAMPLE_ROUND } from '../kit/drand/published'
import { randomWord } from '../kit/drand/random-word'
import { REQUEST_TYPES } from '../kit/requests/protocol'
import { readRequestLog, requestTopic } from '../kit/requests/read-log'
import {
  checkRequestSettings,
  consumersSetting,
  consumersText,
  requestPaceSettings,
  requestRows,
  requestWatchOf,
  sampleConsumer,
} from '../kit/requests/settings'
import { writeRequest } from '../kit/requests/wire'
import { CHAIN_TRIGGER_SPEC, sampleSightedBlock } from '../kit/watch/block'
import { watchedChainSetting } from '../kit/watch/settings'
import { migrate } from './migrate'

const SAMPLE_CALLBACK_GAS = 100_000
const SAMPLE_WORDS = 2

/** Returns a request for two words from a past round, with a signature that verifies. */
function sampleRequest(beacon: Beacon, consumer: Hex, nowMs: number): Sighting<'event'> {
  const data = encodeAbiParameters(parseAbiParameters('uint32, uint48, uint16'), [SAMPLE_CALLBACK_GAS, SAMPLE_ROUND, SAMPLE_WORDS])
  return {
    kind: 'event',
    block: sampleSightedBlock(nowMs),
    log: { transaction: zeroHash, nth: 0, topics: [requestTopic('vrf'), pad('0x01'), pad(consumer)], data },
    proof: beacon.isSimulated ? DEMO_SAMPLE_SIGNATURE : PUBLISHED_ROUNDS[SAMPLE_ROUND],
  }
}

const beaconLabel = (chain: string): string => (beaconOfChain(chain).isSimulated ? 'Demo (simulated)' : 'drand quicknet')

export default defineBrick({
  id: 'random-request',
  version: 2,
  migrate,
  kind: 'trigger',
  title: 'Random request',
  summary: 'Starts a run when a Chainlink VRF v2.5 consumer requests random words.',
  keywords: ['randomness', 'drand', 'quicknet', 'coordinator', 'requestrandomwords', 'lottery', 'dice', 'game', 'mint'],
  icon: 'dices',
  needs: [],
  config: z.object({ chain: watchedChainSetting(), consumers: consumersSetting(), ...requestPaceSettings() }),
  // This is the wait for the round of a request with three confirmations.
  source: { proofDelayMs: 69_000 },
  settingConditions: { confirmations: { finality: ['confirmations'] } },
  inputs: {},
  outputs: { run: 'signal', request: REQUEST_TYPES.vrf, consumer: 'address(evm)', round: 'decimal', words: 'list<decimal>' },
  check: ({ config }) => checkRequestSettings(config),
  permissions: ({ chain }) => ({ chainsRead: [chain] }),
  summaryPhrase: (config) =>
    `when ${config.consumers.length === 1 ? consumersText(config) : 'a listed consumer'} on ${chainName(config.chain)} requests random words from ${beaconOfChain(config.chain).name}`,
  editor: {
    autoWireHints: { first: 'request', aside: ['consumer', 'round'] },
    subtitle: () => 'VRF v2.5',
    rows: (config) => requestRows(config, [{ label: 'Beacon', value: beaconLabel(config.chain) }]),
  },
  codes: {
    round_missing: {
      title: 'The request has no beacon signature',
      cause:
        'The run’s input is a request for random numbers that lacks the signature of the drand randomness beacon. In a deployment, the engine adds that signature before it starts the run.',
      remedy: 'In a dry run, start from the sample, or replay a run of the deployment.',
    },
    round_invalid: {
      title: 'The beacon signature is invalid',
      cause:
        'The signature in the run’s input is not the one that the randomness beacon published for this request, so the workers reject it.',
      remedy:
        'In a dry run, check that the request is from the trigger’s chain. In a deployment, this error means that the server that started the run is faulty or dishonest.',
    },
  },
  trigger: {
    ...CHAIN_TRIGGER_SPEC,
    sample: (config, nowMs) => sampleRequest(beaconOfChain(config.chain), sampleConsumer(config), nowMs),
    watch(config) {
      const beacon = beaconOfChain(config.chain)
      return {
        ...requestWatchOf(config, { protocol: 'vrf', contract: 'randomness' }),
        proof: {
          readyAtMs: (log) => roundTimeMs(beacon, readRequestLog('vrf', log).round),
          fetch: async (log, host) => fetchRound(beacon, readRequestLog('vrf', log).round, host),
        },
      }
    },
  },
  async execute({ config, trigger, explain }) {
    const { log, proof } = readSighting('event', trigger)
    const { id, consumer, callbackGas, round, words } = readRequestLog('vrf', log)
    const beacon = beaconOfChain(config.chain)
    if (proof === undefined)
      throw new Fault('round_missing', `The request has no signature of round ${round} of ${beacon.name}.`, {
        remedy: 'In a dry run, start from the sample, or replay a run of the deployment.',
      })
    const { signatureOnChain, verifyRound } = await import('../kit/drand/points')
    if (!verifyRound(beacon, round, proof))
      throw new Fault('round_invalid', `The request’s signature is not that of round ${round} of ${beacon.name}.`, {
        remedy: 'In a dry run, check that the request is from the trigger’s chain. In a deployment, tell the installation’s admin.',
      })
    explain(`Verified round ${round} of ${beacon.name}.`)
    const signature = signatureOnChain(proof)
    return {
      run: true,
      request: writeRequest({ protocol: 'vrf', id, callbackGas, words, signature }),
      consumer,
      round: String(round),
      words: wordsOf(signature, id, words).map(String),
    }
  },
})

/** Returns the words that `Randomness.answer` passes to the consumer. `signature` is in its on-chain form of 128 bytes. */
function wordsOf(signature: Hex, requestId: Hex, count: number): bigint[] {
  const seed = keccak256(concat([signature, requestId]))
  return Array.from({ length: count }, (_, index) => BigInt(randomWord(seed, index)))
}

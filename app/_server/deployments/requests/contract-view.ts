import { encodeFunctionData, hexToBigInt, isAddressEqual, parseAbi } from 'viem'
import type { RequestContract } from '@/app/_schemas'
import type { Hex } from '@/bricks/kit'
import { beaconOfChain } from '@/bricks/kit/drand/beacons'
import { ANCHOR_ADDRESS, type Chain, forwarderAddress, SAMPLE_CONSUMERS } from '@/engine/server'
import { readMovable } from '../../queries/control-reads'
import { orOnFault } from './chain-view'
import type { RequestWatch } from './request-watch'

const sendersAbi = parseAbi(['function isAuthorizedSender(address sender) view returns (bool)'])

const SAMPLES = { functions: SAMPLE_CONSUMERS.functions, 'any-api': SAMPLE_CONSUMERS.anyApi, vrf: SAMPLE_CONSUMERS.vrf }

/** Describes the contract that a deployment watches. `chain` is undefined if the chain was removed or does not respond. */
export async function viewContract(deployment: Hex, watch: RequestWatch, chain: Chain | undefined): Promise<RequestContract> {
  const { address } = watch
  const { protocol, contract, consumers } = watch.requests
  const forwarder = forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment })
  const code = (await chain?.code(address).catch((error) => orOnFault(error, null))) ?? null
  const exists = code === null ? null : code !== '0x'
  const control = chain && exists && protocol === 'functions' ? await readMovable(chain, address) : null
  const isAuthorised = chain && exists && protocol === 'any-api' ? await readAuthorised(chain, address, forwarder) : null
  const { name, isSimulated } = beaconOfChain(watch.chain)
  return {
    protocol,
    chain: watch.chain,
    address,
    isCreatedByEngine: contract === 'requests' || contract === 'randomness',
    exists,
    forwarder,
    acceptsForwarder: protocol === 'vrf' || (control ? isAddressEqual(control.writer, forwarder) : isAuthorised),
    control,
    consumers: [...consumers],
    hasSampleConsumer: chain?.settings.local === true && consumers.some((consumer) => isAddressEqual(consumer, SAMPLES[protocol])),
    beacon: protocol === 'vrf' ? { name, isSimulated } : null,
  }
}

async function readAuthorised(chain: Chain, to: Hex, forwarder: Hex): Promise<boolean | null> {
  const data = encodeFunctionData({ abi: sendersAbi, args: [forwarder] })
  const result = await chain.call({ to, data }).catch((error) => orOnFault(error, null))
  return result?.length === 66 ? hexToBigInt(result) !== 0n : null
}

import { hexToString, type PublicClient, size } from 'viem'
import type { RequestProtocol } from '../../../../bricks/kit/requests/protocol'
import { SAMPLE_CONSUMERS } from '../../../contracts/sample-addresses'
import {
  sampleAnyApiConsumerAbi,
  sampleCreReceiverAbi,
  sampleFunctionsConsumerAbi,
  samplePayoutAbi,
  sampleUpkeepAbi,
  sampleVrfConsumerAbi,
} from '../../../contracts/samples/abi.gen'
import type { Chain } from '../../../interfaces/chain'
import { createDeployClient, withChainFaults } from '../deploy'
import { requireSampleConsumers, SAMPLE_REQUESTERS } from './send-sample-request'

/** A client pinned to one block, so that a counter and its result are read from the same state. */
interface Reader {
  client: PublicClient
  blockNumber: bigint
}

/**
 * Reads the counters and last results of the sample consumers. A result is null until there is one. Prices have 8 decimals.
 * @throws {Fault} `samples_missing`, `chain_unreachable`.
 */
export async function readSampleConsumers(chain: Chain) {
  await requireSampleConsumers(chain)
  const connection = { rpcUrl: chain.settings.rpcUrls[0] ?? '', chain: chain.settings }
  const client = createDeployClient(connection)
  return withChainFaults(connection, async () => {
    const reader = { client, blockNumber: await client.getBlockNumber() }
    const [upkeep, functions, anyApi, vrf, cre, payout] = await Promise.all([
      readUpkeep(reader),
      readFunctions(reader),
      readAnyApi(reader),
      readVrf(reader),
      readCre(reader),
      readPayout(reader),
    ])
    return { upkeep, functions, anyApi, vrf, cre, payout }
  })
}

async function readUpkeep({ client, blockNumber }: Reader) {
  const at = { address: SAMPLE_CONSUMERS.upkeep, abi: sampleUpkeepAbi, blockNumber } as const
  const [isDue, dueCount, performCount] = await Promise.all([
    client.readContract({ ...at, functionName: 'isDue' }),
    client.readContract({ ...at, functionName: 'dueCount' }),
    client.readContract({ ...at, functionName: 'performCount' }),
  ])
  return { address: at.address, isDue, dueCount: Number(dueCount), performCount: Number(performCount) }
}

async function readRequester({ client, blockNumber }: Reader, kind: RequestProtocol) {
  const at = { address: SAMPLE_REQUESTERS[kind], abi: sampleVrfConsumerAbi, blockNumber } as const
  const [isFailing, requestCount, answerCount] = await Promise.all([
    client.readContract({ ...at, functionName: 'isFailing' }),
    client.readContract({ ...at, functionName: 'requestCount' }),
    client.readContract({ ...at, functionName: 'answerCount' }),
  ])
  return { address: at.address, isFailing, requestCount: Number(requestCount), answerCount: Number(answerCount) }
}

async function readFunctions(reader: Reader) {
  const { client, blockNumber } = reader
  const at = { address: SAMPLE_CONSUMERS.functions, abi: sampleFunctionsConsumerAbi, blockNumber } as const
  const [state, price, response, error] = await Promise.all([
    readRequester(reader, 'functions'),
    client.readContract({ ...at, functionName: 'price' }),
    client.readContract({ ...at, functionName: 'lastResponse' }),
    client.readContract({ ...at, functionName: 'lastError' }),
  ])
  return {
    ...state,
    price: size(response) === 32 ? price : null,
    response: state.answerCount > 0 ? response : null,
    error: error === '0x' ? null : hexToString(error),
  }
}

async function readAnyApi(reader: Reader) {
  const { client, blockNumber } = reader
  const [state, price] = await Promise.all([
    readRequester(reader, 'any-api'),
    client.readContract({ address: SAMPLE_CONSUMERS.anyApi, abi: sampleAnyApiConsumerAbi, blockNumber, functionName: 'price' }),
  ])
  return { ...state, operator: SAMPLE_CONSUMERS.operator, price: state.answerCount > 0 ? price : null }
}

async function readVrf(reader: Reader) {
  const { client, blockNumber } = reader
  const [state, words] = await Promise.all([
    readRequester(reader, 'vrf'),
    client.readContract({ address: SAMPLE_CONSUMERS.vrf, abi: sampleVrfConsumerAbi, blockNumber, functionName: 'lastWords' }),
  ])
  return { ...state, words }
}

async function readCre({ client, blockNumber }: Reader) {
  const at = { address: SAMPLE_CONSUMERS.cre, abi: sampleCreReceiverAbi, blockNumber } as const
  const [reportCount, price, report] = await Promise.all([
    client.readContract({ ...at, functionName: 'reportCount' }),
    client.readContract({ ...at, functionName: 'price' }),
    client.readContract({ ...at, functionName: 'lastReport' }),
  ])
  return {
    address: at.address,
    reportCount: Number(reportCount),
    price: size(report) >= 32 ? price : null,
    report: reportCount > 0n ? report : null,
  }
}

async function readPayout({ client, blockNumber }: Reader) {
  const address = SAMPLE_CONSUMERS.payout
  const payoutCount = await client.readContract({ address, abi: samplePayoutAbi, blockNumber, functionName: 'payoutCount' })
  return { address, payoutCount: Number(payoutCount) }
}

import { isAddress, pad, zeroAddress, zeroHash } from 'viem'
import * as z from 'zod'
import type { BrickRow, ConfigIssue, EventWatch, Hex } from '..'
import { shortenAbiAddress } from '../abi/display'
import {
  backfillSetting,
  baseWatchOf,
  type ChainTriggerConfig,
  checkFinality,
  followsChain,
  minConfirmationsOn,
  paceSettings,
  watchRows,
} from '../watch/settings'
import type { RequestSource } from './protocol'
import { readRequestLog, requestTopic } from './read-log'

export const MAX_CONSUMERS = 100

/** The config field for the contracts whose requests are served. */
export const consumersSetting = () =>
  z
    .array(
      z
        .string()
        .regex(/^0x[0-9a-fA-F]{40}$/, 'Use an address: 0x and 40 hexadecimal digits.')
        .meta({ widget: 'contract' }),
    )
    .max(MAX_CONSUMERS)
    .default([])
    .meta({
      title: 'Consumers',
      widget: 'list',
      placeholder: '0x…',
      description: 'The contracts whose requests are answered. Requests from other addresses start no run.',
    })

/** The config fields for a request trigger’s finality, rate limit and backfill window. */
export function requestPaceSettings() {
  const pace = paceSettings()
  const meta = pace.finality.meta()
  const finality = pace.finality.meta({
    ...meta,
    names: { ...meta?.names, usual: 'Request default' },
    description:
      '“Request default” waits for the confirmations on the chain’s page. Instead of a safe or finalized block, it waits for at least 3 confirmations (32 on Polygon).',
  })
  return { ...pace, finality, backfillMs: backfillSetting(86_400_000) }
}

/** The settings common to the triggers of requests. */
type RequestTriggerConfig = ChainTriggerConfig & { consumers: readonly string[]; backfillMs: number }

/**
 * Resolves the default finality (`usual`) to a number of confirmations. It does not wait for finalization, because a consumer is waiting
 * and the contract accepts only one answer for each request.
 */
function withDefaultFinality(config: RequestTriggerConfig): RequestTriggerConfig {
  if (!followsChain(config)) return config
  return { ...config, finality: 'confirmations', confirmations: minConfirmationsOn(config.chain) }
}

/** Converts an address setting to the lower case in which watches and targets hold it. */
export const lowerAddress = (address: string): Hex => `0x${address.slice(2).toLowerCase()}`

/** Returns the consumer of a sample request: the first one listed, or the zero address. */
export const sampleConsumer = ({ consumers }: RequestTriggerConfig): Hex => lowerAddress(consumers[0] ?? zeroAddress)

/**
 * Returns the watch for the requests that the listed consumers send to `source`. The event of an Any API request has no topic for its
 * consumer, so only `passes` checks it.
 */
export function requestWatchOf(config: RequestTriggerConfig, source: RequestSource): EventWatch {
  const { protocol, contract } = source
  const consumers = [...new Set(config.consumers.map(lowerAddress))]
  // RPC nodes read an empty list of topics as “any”, so an empty consumer list becomes the zero address, which sends no requests.
  const consumerTopics = consumers.length > 0 ? consumers.map((consumer) => pad(consumer)) : [zeroHash]
  return {
    kind: 'event',
    ...baseWatchOf(withDefaultFinality(config)),
    ...(followsChain(config) && { followsChain: 'confirmations' }),
    backfillMs: config.backfillMs,
    address: contract === 'requests' || contract === 'randomness' ? zeroAddress : contract,
    topics: protocol === 'any-api' ? [[requestTopic(protocol)]] : [[requestTopic(protocol)], null, consumerTopics],
    passes: (log) => consumers.includes(readRequestLog(protocol, log).consumer),
    requests: { protocol, contract, consumers },
  }
}

/** Checks the consumers and the finality. An empty list is only a warning, since a consumer may need the router’s address first. */
export function checkRequestSettings(config: RequestTriggerConfig): ConfigIssue[] {
  const issues = config.consumers
    .filter((consumer) => !isAddress(consumer))
    .map(
      (consumer): ConfigIssue => ({
        code: 'address_checksum',
        path: 'consumers',
        message: `${shortenAbiAddress(consumer)} has an invalid checksum: a character is wrong or in the wrong case. Copy it again.`,
      }),
    )
  if (config.consumers.length === 0) {
    const message = 'No consumer is listed, so no request is answered. Add your contract’s address once it is deployed.'
    issues.push({ code: 'no_consumers', severity: 'warning', path: 'consumers', message })
  }
  // The default is not warned about, because the contract accepts only one answer for each request.
  return [...issues, ...checkFinality(config)]
}

/** Names the listed consumers: `no consumer`, `0x5fbd…0aa3` or `3 consumers`. */
export function consumersText({ consumers }: RequestTriggerConfig): string {
  const [first, second] = consumers
  if (first === undefined) return 'no consumer'
  return second === undefined ? shortenAbiAddress(first) : `${consumers.length} consumers`
}

/** Returns the rows of a request trigger’s canvas card: the chain, the consumers, the trigger’s `own` rows, and the finality. */
export const requestRows = (config: RequestTriggerConfig, own: readonly BrickRow[] = []): BrickRow[] =>
  watchRows(config, [{ label: 'Serves', value: consumersText(config) }, ...own], 'request default')

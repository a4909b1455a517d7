import * as z from 'zod'
import { hexSchema } from '@/bricks/kit/chains/hex'
import { chainId, evmAddress, hex32, hexBytes, timeMs, weiText } from './ids'

const count = z.int().min(0)
const percent = z.number().min(0).max(100)

/** What a node in an enclave reports about itself. */
export const nodeClaimSchema = z.object({
  sealingKey: hexBytes,
  quote: hexBytes,
  events: z.array(z.object({ name: z.string(), payload: hexBytes })),
})

/** Someone whose node may connect to this installation. */
export const nodeOperatorSchema = z.object({
  address: hexSchema(20),
  name: z.string(),
  source: z.enum(['added', 'pool']).meta({ description: '`added` by an admin, or bonded in the open `pool`.' }),
  seenMs: timeMs.nullable().meta({ description: 'When its node last polled, in Unix ms. Null if it never has.' }),
  isOnline: z.boolean(),
  bannedMs: timeMs.nullable().exactOptional().meta({ description: 'When an admin banned its node. Null if it is not banned.' }),
  isBehind: z
    .boolean()
    .exactOptional()
    .meta({ description: 'Whether its node is older than the installation. Absent until it has connected.' }),
  about: z
    .object({
      program: z.string(),
      runtime: z
        .object({ node: z.string(), tzdata: z.string() })
        .exactOptional()
        .meta({ description: 'Its versions of Node.js and of the time zone data.' }),
      bricks: z.record(z.string(), z.array(z.int())),
      chains: z.array(z.string()),
      secrets: z.array(z.object({ owner: hexBytes, name: z.string(), hosts: z.array(z.string()) })),
      owners: z.union([z.literal('any'), z.array(hexBytes)]),
      finality: z
        .record(z.string(), z.object({ tag: z.enum(['latest', 'safe', 'finalized']), confirmations: z.int() }))
        .exactOptional()
        .meta({ description: 'The finality that it has detected for each EVM chain.' }),
      families: z.array(z.string()).exactOptional().meta({ description: 'The chain families that it supports.' }),
      features: z.array(z.string()).exactOptional().meta({ description: 'What it can do, such as `in-enclave`.' }),
      refusedCalls: z.array(z.string()).exactOptional().meta({ description: 'The Substrate pallets and calls that it refuses.' }),
      requestsPerDay: count.exactOptional().meta({ description: 'Its daily request limit for each owner.' }),
      totalRequestsPerDay: count.exactOptional().meta({ description: 'Its daily request limit for all owners together.' }),
      allowedHosts: z.array(z.string()).exactOptional().meta({ description: 'The private addresses that workflows may reach on it.' }),
      refusedHosts: z.array(z.string()).exactOptional().meta({ description: 'The hosts that it refuses, with their subdomains.' }),
      sealingKey: z
        .object({ publicKey: hexSchema(65), signature: hexSchema(65) })
        .exactOptional()
        .meta({ description: 'The key to which owners seal secrets, signed by the node’s address.' }),
    })
    .nullable()
    .meta({ description: 'What its node says about itself. Nothing verifies it.' }),
})
export type NodeOperator = z.output<typeof nodeOperatorSchema>

export const nodeOperatorListSchema = z.object({
  operators: z.array(nodeOperatorSchema),
  pool: z
    .object({ chain: chainId, chainName: z.string(), symbol: z.string(), address: evmAddress, bondWei: weiText })
    .nullable()
    .meta({ description: 'The open pool. Null if the installation names none, or cannot read it.' }),
})
export type NodeOperatorList = z.output<typeof nodeOperatorListSchema>

export const nodeOperatorDetailSchema = nodeOperatorSchema.extend({
  uptime: z
    .object({ percent: percent.nullable(), days: z.array(z.object({ day: z.iso.date(), percent })) })
    .meta({ description: 'The share of time in which its node was connected: over the last 30 UTC days, and on each, oldest first.' }),
  runs: z.object({ asked: count, responded: count, agreed: count }).meta({ description: 'Its part in its newest 200 runs.' }),
  deployments: z.array(z.object({ id: hex32, name: z.string() })).meta({ description: 'The live deployments that need it.' }),
  enclave: nodeClaimSchema
    .exactOptional()
    .meta({ description: 'The newest quote of a node in an enclave. The installation does not verify it; `phat verify --quote` does.' }),
})
export type NodeOperatorDetail = z.output<typeof nodeOperatorDetailSchema>

export const nodeSecretsSchema = z
  .array(z.object({ name: z.string(), hosts: z.array(z.string()) }))
  .exactOptional()
  .meta({ description: 'The secrets that each operator must store on its node. Sealed ones are left out. Absent if there are none.' })

export const nodeOperatorParams = z.object({ address: evmAddress })

export const addOperatorSchema = z.strictObject({
  name: z.string().min(1).max(40).meta({ description: 'ASCII, because wallets show it in the text that owners sign.' }),
  address: evmAddress,
})

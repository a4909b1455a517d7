import {
  blockConditions,
  type ConfigIssue,
  chainLimits,
  checkBlock,
  checkEvmAddress,
  checkFallback,
  defineBrick,
  Fault,
  fallbackConditions,
  type Host,
  type InputPort,
  orFallback,
  type PinnedBlock,
  requestChain,
  type Value,
  writeDecimal,
} from '../kit'
import type { WiredArguments } from '../kit/abi/arguments'
import { issuesThrownBy, shortenAbiAddress, signatureName } from '../kit/abi/display'
import { readEvent, readFunction } from '../kit/abi/signature'
import { logRecordOf } from '../kit/abi/values'
import { chainName } from '../kit/chains/chain-names'
import { finalityLagOf } from '../kit/chains/finality-lag'
import { clockBlockRead } from '../kit/chains/trigger-block'
import { providerOfContract } from '../kit/sources/identity'
import { type EvmReadConfig, evmReadConfig } from './config'
import { callType, readCall } from './read-call'
import { readLogs, topicsOf } from './read-logs'
import type { ReadRules } from './rules'

const WEI_DECIMALS = 18

/** Defines one version of the brick, with the ports and defaults of version 1. */
export const evmReadAt = (version: number, rules: ReadRules) =>
  defineBrick({
    id: 'evm-read',
    version,
    kind: 'observe',
    title: 'EVM read',
    summary: 'Reads a contract function, balance, event logs or block. All workers read at the same block.',
    keywords: [
      'erc20',
      'erc-20',
      'token',
      'balance',
      'nft',
      'erc721',
      'ethereum',
      'contract',
      'events',
      'log',
      'eth_call',
      'eth_getlogs',
      'eth_getbalance',
      'balanceof',
      'view',
      'rpc',
      'decimals',
      'keeper',
      'upkeep',
      'checkupkeep',
    ],
    icon: 'link',
    needs: ['chain'],
    config: evmReadConfig,
    settingConditions: {
      ...blockConditions,
      ...fallbackConditions,
      contract: { mode: ['call', 'logs'] },
      function: { mode: ['call'] },
      args: { mode: ['call'] },
      account: { mode: ['balance'] },
      event: { mode: ['logs'] },
      topics: { mode: ['logs'] },
      blocks: { mode: ['logs'] },
      maxLogs: { mode: ['logs'] },
      decimals: { mode: ['call', 'balance', 'logs'] },
      decimalsOf: { mode: ['call', 'logs'] },
      unit: { mode: ['call', 'balance'] },
    },
    inputs: (config) => inputsOf(config, rules),
    outputs({ config }): Record<string, string> {
      const block = { block: 'decimal', time: 'time', hash: 'bytes(32)' }
      return config.mode === 'block' ? block : { value: valueType(config, rules), ...block }
    },
    check: ({ config, inputs }) => [
      ...checkMode(config, rules),
      ...(config.mode === 'balance' ? checkEvmAddress('account', config.account, { needed: inputs.account === undefined }) : []),
      ...checkBlock(config),
      ...checkPoolRead(config),
      ...checkFallback(config, config.mode === 'block' ? 'decimal' : valueType(config, rules), rules.fallback),
    ],
    permissions: ({ chain }) => ({ chainsRead: [chain] }),
    limits: (config) => chainLimits(config, config.mode === 'block' ? 0 : 1),
    source: {
      identity: ({ chain, mode, contract, function: signature }) =>
        mode === 'call' ? { provider: providerOfContract(chain, contract), path: signatureName(signature) } : { provider: undefined },
      finalityLag: finalityLagOf,
      blockRead: clockBlockRead,
    },
    summaryPhrase: (config) => `read ${describeRead(config)} on ${chainName(config.chain)}`,
    data: {
      givesContractValues: true,
      origins: () => ({ block: 'clock', time: 'clock', hash: 'clock' }),
      outputName: ({ mode, function: signature }) =>
        mode === 'call' ? `${signatureName(signature)}()` : mode === 'balance' ? 'balance' : undefined,
    },
    editor: {
      autoWireHints: { aside: ['block', 'time', 'hash'] },
      subtitle: (config) => describeRead(config),
      rows: (config) => [
        { label: 'Chain', value: chainName(config.chain) },
        { label: 'Reads', value: describeRead(config) },
        { label: 'At block', value: config.block === 'given' ? config.blockId : config.block.replaceAll('-', ' '), unlessDefault: 'block' },
      ],
    },
    codes: {
      abi_mismatch: {
        title: 'The result does not match the signature',
        cause: 'The contract’s result or event has different types, or more values, than the brick’s signature.',
        remedy: 'Check the types against the contract’s source code. For an event, also check which parameters are indexed.',
      },
      pool_unguarded: {
        title: 'A pool is read without its depth',
        cause: 'An empty pool keeps its last price, and its block is always fresh. Nothing here checks that the pool still has liquidity.',
        remedy: 'Replace this brick with Sources, and add the pool by its address.',
      },
      too_many_logs: {
        title: 'Too many events',
        cause: 'The block range contains more events than “Max events” allows.',
        remedy: 'Reduce “Block range”, narrow the filter, or raise “Max events”.',
      },
    },
    execute(context) {
      const { config, host, nowMs, explain } = context
      return orFallback(
        { config, nowMs, explain },
        config.mode === 'block' ? { block: 'decimal' } : { value: valueType(config, rules) },
        async () => {
          const pinned = await rules.pinBlock(context)
          const block = { block: pinned.number.toString(), time: pinned.timeMs, hash: pinned.hash }
          return config.mode === 'block' ? block : { value: await readAt(host.chain, config, context, pinned, rules), ...block }
        },
        rules.fallback,
      )
    },
  })

function inputsOf(config: EvmReadConfig, { argumentReader }: ReadRules): Record<string, InputPort> {
  const at: InputPort = { title: 'At', accepts: ['time'], optional: true }
  if (config.mode === 'balance') return { account: { title: 'Account', accepts: ['address(evm)'], optional: true }, at }
  if (config.mode !== 'call') return { at }
  const { inputs } = readFunction(config.function)
  return { ...Object.fromEntries(inputs.map((parameter) => [parameter.name, argumentReader.portOf(parameter, config.args)])), at }
}

function valueType(config: EvmReadConfig, rules: ReadRules): string {
  if (config.mode === 'call') return callType(readFunction(config.function), config, rules)
  if (config.mode === 'logs') return `list<${logRecordOf(readEvent(config.event).inputs)}>`
  return config.unit === '' ? 'decimal' : `decimal(${config.unit},${WEI_DECIMALS})`
}

async function readAt(
  chain: Host['chain'],
  config: EvmReadConfig,
  wired: WiredArguments,
  block: PinnedBlock,
  rules: ReadRules,
): Promise<Value> {
  if (config.mode === 'call') return readCall(chain, config, config, wired, block, rules)
  if (config.mode === 'logs') return readLogs(chain, config, config, block, rules)
  const account = typeof wired.inputs.account === 'string' ? wired.inputs.account : config.account.toLowerCase()
  const wei = await requestChain(chain, config, 'eth_getBalance', [account, { blockHash: block.hash }])
  if (typeof wei === 'string' && /^0x[0-9a-f]{1,64}$/i.test(wei)) return writeDecimal({ coefficient: BigInt(wei), scale: WEI_DECIMALS })
  throw new Fault('abi_mismatch', `${config.chain} gave no balance of ${account}.`, {
    remedy: 'Check the account, or use another RPC node.',
  })
}

/** Reports invalid settings of the chosen mode. Those of other modes are ignored. */
function checkPoolRead({ mode, function: signature }: EvmReadConfig): ConfigIssue[] {
  if (mode !== 'call' || !/\bobserve\(\s*uint32\[\]/.test(signature)) return []
  const message =
    'This reads a pool’s average, which an empty pool also gives. Add the pool’s address to a Sources brick, which checks its depth.'
  return [{ code: 'pool_unguarded', severity: 'warning', path: 'function', message }]
}

function checkMode(config: EvmReadConfig, { argumentReader }: ReadRules): ConfigIssue[] {
  if (config.mode === 'call') {
    const { inputs } = readFunction(config.function)
    return [
      ...checkEvmAddress('contract', config.contract),
      ...unknownNames('args', config.args, inputs),
      ...argumentReader.check(inputs, config),
    ]
  }
  if (config.mode !== 'logs') return []
  const event = readEvent(config.event)
  const indexed = event.inputs.filter((one) => one.indexed)
  return [
    ...checkEvmAddress('contract', config.contract),
    ...unknownNames('topics', config.topics, indexed),
    ...issuesThrownBy('topics', () => topicsOf(event, config, argumentReader)),
  ]
}

const unknownNames = (path: string, given: Record<string, string>, known: readonly { name: string }[]): ConfigIssue[] =>
  Object.keys(given)
    .filter((name) => !known.some((one) => one.name === name))
    .map((name) => ({
      code: 'unknown_parameter',
      severity: 'warning',
      path,
      message: `No ${path === 'topics' ? 'indexed parameter' : 'parameter'} is named “${name}”, so its value has no effect.`,
    }))

function describeRead({ mode, contract, account, function: signature, event }: EvmReadConfig): string {
  if (mode === 'call') return `${signatureName(signature)}() of ${shortenAbiAddress(contract)}`
  if (mode === 'logs') return `${signatureName(event)} events of ${shortenAbiAddress(contract)}`
  return mode === 'balance' ? `the balance of ${account === '' ? 'an account' : shortenAbiAddress(account)}` : 'the block'
}

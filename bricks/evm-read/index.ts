import {
  blockConditions,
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
  type PortValues,
  requestChain,
  type Value,
  writeDecimal,
} from '../kit'
import { argumentPortOf, type WiredArguments } from '../kit/abi/arguments'
import { shortenAbiAddress, signatureName } from '../kit/abi/display'
import { readEvent, readFunction } from '../kit/abi/signature'
import { logRecordOf, wireOf } from '../kit/abi/values'
import { chainName } from '../kit/chains/chain-names'
import { finalityLagOf } from '../kit/chains/finality-lag'
import { pinTriggerBlock, readsAtTrigger, triggerBlockRead } from '../kit/chains/trigger-block'
import { providerOfContract } from '../kit/sources/identity'
import { amountsOf } from './amounts'
import { checkAnswer, checkMode, checkPoolRead } from './check'
import { checkArgumentScale, checkWiredTimes } from './check-arguments'
import { codes } from './codes'
import { type EvmReadConfig, evmReadConfig } from './config'
import { migrate } from './migrate'
import { callType, readCall } from './read-call'
import { readLogs } from './read-logs'
import { resultsIn, resultsOf } from './result-ports'

const WEI_DECIMALS = 18

/** The block time in ms of chains that are faster than Ethereum. */
const BLOCK_MS: Readonly<Record<string, number>> = { 'eip155:10': 2_000, 'eip155:137': 2_000, 'eip155:8453': 2_000, 'eip155:42161': 250 }
const SLOWEST_BLOCK_MS = 12_000

export default defineBrick({
  id: 'evm-read',
  version: 5,
  migrate,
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
  inputs: inputsOf,
  outputs({ config }): Record<string, string> {
    const block = { block: 'decimal', time: 'time', hash: 'bytes(32)' }
    if (config.mode === 'block') return block
    const results = Object.fromEntries(resultsOf(config).map(({ port, result }) => [port, wireOf(result)]))
    return { ...results, value: valueType(config), ...block }
  },
  check: ({ config, inputs }) => [
    ...checkMode(config),
    ...(config.mode === 'balance' ? checkEvmAddress('account', config.account, { needed: inputs.account === undefined }) : []),
    ...checkBlock(config),
    ...checkPoolRead(config),
    ...checkFallback(config, config.mode === 'block' ? 'decimal' : valueType(config)),
    ...checkAnswer(config),
    ...checkArgumentScale(config, inputs),
    ...checkWiredTimes(config, inputs),
  ],
  permissions: ({ chain }) => ({ chainsRead: [chain] }),
  limits: (config) => chainLimits(config, config.mode === 'block' ? 0 : 1),
  source: {
    identity: ({ chain, mode, contract, function: signature }) =>
      mode === 'call' ? { provider: providerOfContract(chain, contract), path: signatureName(signature) } : { provider: undefined },
    finalityLag: finalityLagOf,
    readsAtTrigger,
    blockRead: triggerBlockRead,
    tokenAmounts: amountsOf,
    lookbackWindow: ({ mode, chain, blocks }) =>
      mode === 'logs' ? { forMs: blocks * (BLOCK_MS[chain] ?? SLOWEST_BLOCK_MS), path: 'blocks' } : undefined,
  },
  summaryPhrase: (config) => `read ${describeRead(config)} on ${chainName(config.chain)}`,
  data: {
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
  codes,
  async execute(context) {
    const { config, host, nowMs, explain } = context
    async function read(): Promise<PortValues> {
      const pinned = await pinTriggerBlock(context)
      const block = { block: pinned.number.toString(), time: pinned.timeMs, hash: pinned.hash }
      return config.mode === 'block' ? block : { value: await readAt(host.chain, config, context, pinned), ...block }
    }
    const fallbackTypes = config.mode === 'block' ? { block: 'decimal' } : { value: valueType(config) }
    const outputs = await orFallback({ config, nowMs, explain }, fallbackTypes, read)
    return { ...resultsIn(config, outputs.value), ...outputs }
  },
})

function inputsOf(config: EvmReadConfig): Record<string, InputPort> {
  const at: InputPort = { title: 'At', accepts: ['time'], optional: true }
  if (config.mode === 'balance') return { account: { title: 'Account', accepts: ['address(evm)'], optional: true }, at }
  if (config.mode !== 'call') return { at }
  const { inputs } = readFunction(config.function)
  return { ...Object.fromEntries(inputs.map((parameter) => [parameter.name, argumentPortOf(parameter, config.args)])), at }
}

function valueType(config: EvmReadConfig): string {
  if (config.mode === 'call') return callType(readFunction(config.function), config)
  if (config.mode === 'logs') return `list<${logRecordOf(readEvent(config.event).inputs)}>`
  return config.unit === '' ? 'decimal' : `decimal(${config.unit},${WEI_DECIMALS})`
}

async function readAt(chain: Host['chain'], config: EvmReadConfig, wired: WiredArguments, block: PinnedBlock): Promise<Value> {
  if (config.mode === 'call') return readCall(chain, config, config, wired, block)
  if (config.mode === 'logs') return readLogs(chain, config, config, block)
  const account = typeof wired.inputs.account === 'string' ? wired.inputs.account : config.account.toLowerCase()
  const wei = await requestChain(chain, config, 'eth_getBalance', [account, { blockHash: block.hash }])
  if (typeof wei === 'string' && /^0x[0-9a-f]{1,64}$/i.test(wei)) return writeDecimal({ coefficient: BigInt(wei), scale: WEI_DECIMALS })
  throw new Fault('abi_mismatch', `${config.chain} gave no balance of ${account}.`, {
    remedy: 'Check the account, or use another RPC node.',
  })
}

function describeRead({ mode, contract, account, function: signature, event }: EvmReadConfig): string {
  if (mode === 'call') return `${signatureName(signature)}() of ${shortenAbiAddress(contract)}`
  if (mode === 'logs') return `${signatureName(event)} events of ${shortenAbiAddress(contract)}`
  return mode === 'balance' ? `the balance of ${account === '' ? 'an account' : shortenAbiAddress(account)}` : 'the block'
}

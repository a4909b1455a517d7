import { type Hex, type PublicClient, pad, size, zeroAddress } from 'viem'
import { Fault } from '../../../bricks/kit/fault'
import { CREATE2_PROXY } from '../../contracts/create2-proxy'
import { isRateLimitError } from '../json-rpc/node-limits'
import { redactApiKeys } from '../json-rpc/node-urls'
import { detectRevive, REVIVE_PROXY_REMEDY, REVIVE_WARNING } from './revive'
import { createRpc, type RpcOptions, readRpcError } from './rpc/rpc'

/** `unknown` means that the node gave no usable answer, so the chain may or may not support the feature. */
type Support = 'supported' | 'unsupported' | 'unknown'

/** The features that a chain supports, with an explanation for each that is unsupported or could not be checked. */
export interface ChainFeatures {
  features: Record<'contracts' | 'secondGeneration' | 'requests' | 'randomness', Support>
  warnings: string[]
}

const push = (code: string) => `${(0x5f + code.length / 2).toString(16)}${code}`
const pushByte = (value: number) => push(value.toString(16).padStart(2, '0'))
/** Stores up to 32 bytes in memory, and leaves their size and offset on the stack. */
const inMemory = (code: string) => `${push(code)}600052${pushByte(code.length / 2)}${pushByte(32 - code.length / 2)}`

/**
 * Bytecode snippets that test PUSH0, MCOPY, and TSTORE with TLOAD. The last, empty one is a control, which passes whenever the test itself
 * works.
 */
const SNIPPETS = ['5f', '6000600060005e', '600060005d60005c', '']

/**
 * Creation code that returns one byte for each snippet: 1 if it ran. Nodes word an invalid opcode in many ways, so the failure is caught in
 * the EVM instead: each snippet becomes a contract that returns 1, and is called with a quarter of the gas, since a failure uses it all.
 */
const OPCODE_TEST: Hex = `0x${SNIPPETS.map((snippet, index) => {
  const initCode = `${inMemory(`${snippet}600160005360016000f3`)}f3`
  const callArguments = `6001${pushByte(32 + index)}600060006000`
  return `${callArguments}${inMemory(initCode)}6000f060045a04f150`
}).join('')}${pushByte(SNIPPETS.length)}6020f3`

/** EIP-2537’s precompile that maps a field element to a point of 128 bytes. A call to an address without code returns nothing. */
const MAP_TO_G1 = { to: pad('0x10', { size: 20 }), data: pad('0x', { size: 64 }) }

const PROXY_REMEDY = 'Deploy the proxy first, as github.com/Arachnid/deterministic-deployment-proxy describes.'
const CANCUN_REMEDY =
  'Choose another chain, or try again once this one has the Cancun upgrade. Workflows can still read it if it is listed in nodes.json.'

/** A failed request yields no result, so that it is reported as `unknown`. */
const undefinedOnError = (request: Promise<Hex>): Promise<Hex | undefined> =>
  request.then(
    (result) => (typeof result === 'string' ? result : undefined),
    () => undefined,
  )

async function probeOpcodes(rpc: PublicClient): Promise<Record<'PUSH0' | 'MCOPY' | 'TSTORE', Support>> {
  const result = await undefinedOnError(rpc.request({ method: 'eth_call', params: [{ data: OPCODE_TEST }, 'latest'] }))
  const flags = /^0x0([01])0([01])0([01])01$/.exec(result ?? '')
  const at = (index: number): Support => (!flags ? 'unknown' : flags[index] === '1' ? 'supported' : 'unsupported')
  return { PUSH0: at(1), MCOPY: at(2), TSTORE: at(3) }
}

function missingOpcodesFault(opcodes: Record<'PUSH0' | 'MCOPY', Support>): Fault | undefined {
  const missing = (['PUSH0', 'MCOPY'] as const).filter((name) => opcodes[name] === 'unsupported')
  if (missing.length === 0) return undefined
  const message = `The contracts cannot be deployed: they need the opcodes of the Cancun upgrade, and this chain lacks ${missing.join(' and ')}. Do not send funds.`
  return new Fault('chain_unsupported', message, { remedy: CANCUN_REMEDY })
}

/** Checks that a chain has the opcodes that every contract needs. It passes if the node cannot tell. @throws {Fault} `chain_unsupported`. */
export async function checkOpcodes(rpc: PublicClient): Promise<void> {
  const fault = missingOpcodesFault(await probeOpcodes(rpc))
  if (fault) throw fault
}

/** Tries a call at the finalized block, and returns the node’s error if it refuses. A chain without that block has nothing to try. */
async function probeFinalState(rpc: PublicClient): Promise<string | undefined> {
  const final = await rpc.request({ method: 'eth_getBlockByNumber', params: ['finalized', false] }).catch(() => null)
  if (!final?.number) return undefined
  const refusal = await rpc
    .request({ method: 'eth_call', params: [{ to: zeroAddress, data: '0x' }, final.number] })
    .then(() => null, readRpcError)
  return refusal && !isRateLimitError(refusal) ? refusal.message : undefined
}

const allOf = (...needs: Support[]): Support => (['unsupported', 'unknown'] as const).find((one) => needs.includes(one)) ?? 'supported'

/**
 * Detects which features a chain supports, with a few requests that cost no gas. `obstacle` is set if the chain is unusable. It never
 * rejects.
 * @example (await probeFeatures(rpcUrl, 8453)).features.randomness // 'supported'
 */
export async function probeFeatures(
  rpcUrl: string,
  chainId: number,
  options: RpcOptions = {},
): Promise<ChainFeatures & { obstacle: Fault | undefined }> {
  const rpc = createRpc({ id: `eip155:${chainId}`, name: 'The chain', rpcUrls: [rpcUrl] }, options)
  // The requests are sequential, because some public nodes reject concurrent ones.
  const opcodes = await probeOpcodes(rpc)
  const proxyCode = await undefinedOnError(rpc.request({ method: 'eth_getCode', params: [CREATE2_PROXY, 'latest'] }))
  const point = await undefinedOnError(rpc.request({ method: 'eth_call', params: [MAP_TO_G1, 'latest'] }))
  const proxy = proxyCode === undefined ? 'unknown' : proxyCode === '0x' ? 'unsupported' : 'supported'
  const bls = point === undefined ? 'unknown' : size(point) === 128 ? 'supported' : 'unsupported'

  const contracts = allOf(opcodes.PUSH0, opcodes.MCOPY)
  const secondGeneration = allOf(contracts, proxy)
  const requests = allOf(secondGeneration, opcodes.TSTORE)
  const features = { contracts, secondGeneration, requests, randomness: allOf(requests, bls) }
  const obstacle = missingOpcodesFault(opcodes)
  if (obstacle) return { features, warnings: [`${obstacle.message} ${obstacle.remedy}`], obstacle }

  const unchecked = Object.entries({ 'the Cancun opcodes': contracts, 'the deployment proxy': proxy, 'the BLS precompiles': bls })
    .filter(([, support]) => support === 'unknown')
    .map(([name]) => name)
  // A node that refuses calls at the latest block too has a different problem.
  const finalStateError = point === undefined ? undefined : await probeFinalState(rpc)
  const isRevive = await detectRevive(`eip155:${chainId}`, rpc).catch(() => false)
  const warnings = [
    isRevive && `${REVIVE_WARNING.message} ${REVIVE_WARNING.remedy}`,
    proxy === 'unsupported' &&
      `This chain lacks the deterministic deployment proxy at ${CREATE2_PROXY}. Its feeds will be of the first generation, whose latestAnswer() reverts, and named operators, requests and randomness will not work. ${isRevive ? REVIVE_PROXY_REMEDY : PROXY_REMEDY}`,
    opcodes.TSTORE === 'unsupported' && 'This chain lacks transient storage (EIP-1153), so requests and randomness will not work.',
    bls === 'unsupported' &&
      'This chain lacks the BLS precompiles of the Prague upgrade (EIP-2537), so contracts cannot request randomness.',
    finalStateError !== undefined &&
      `The RPC node refused a call at the finalized block: “${redactApiKeys(finalStateError, [rpcUrl])}”. Feeds and contract calls can be written, but EVM read, Feed read and State threshold will not work on this node with their default finality. Add an archive node, or set Finality to “latest” in reads and to a few confirmations in triggers.`,
    unchecked.length > 0 &&
      `The RPC node did not answer the check for ${new Intl.ListFormat('en-GB').format(unchecked)}. Check again, or use another node.`,
  ].filter((warning) => warning !== false)
  return { features, warnings, obstacle }
}

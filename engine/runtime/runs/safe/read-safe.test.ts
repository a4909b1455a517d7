import { concatHex, decodeFunctionData, encodeAbiParameters, erc20Abi, pad, zeroAddress, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { safeCallsDeployed } from '../../../contracts/deployed.gen'
import { safeAbi } from '../../../protocol/settle/safe-grant/facts'
import { addressOf, idOf } from '../../testing/stand-ins.fixture'
import { readGrantState, readJobFacts, readSafeSetup, readToken, readTokenDecimals, readTokenSymbol, safeForwarderOf } from './read-safe'

const [SAFE, TOKEN] = [1, 2].map(addressOf)
const chainOf = (replyTo) => ({ tryCall: async ({ data }) => ({ ok: replyTo(data) !== undefined, data: replyTo(data) }) })
const storageOf = (address) => concatHex([idOf(32), idOf(32), pad(address)])

test.each([
  ['a Safe with the module', idOf(1), storageOf(zeroAddress), [true, true, false]],
  ['a Safe without it', idOf(0), storageOf(zeroAddress), [true, false, false]],
  ['a Safe whose fallback handler is the module', idOf(1), storageOf(SAFE_CALLS_ADDRESS), [true, true, true]],
  ['a wallet without code', '0x', '0x', [false, false, false]],
  ['a contract that answers every call with zero', idOf(0), idOf(0), [false, false, false]],
  ['a contract that answers with no boolean', idOf(2), storageOf(zeroAddress), [false, false, false]],
])('the setup of %s', async (_, enabled, handler, [isSafe, isEnabled, isFallbackHandler]) => {
  expect(
    await readSafeSetup(
      chainOf((data) => (data.length === 74 ? enabled : handler)),
      SAFE,
    ),
  ).toEqual({ isSafe, isEnabled, isFallbackHandler })
})

test.each([
  [0, 0],
  [255, 255],
  [256, null],
])('a token that states %i decimals has %s', async (stated, decimals) => {
  expect(
    await readTokenDecimals(
      chainOf(() => idOf(stated)),
      TOKEN,
    ),
  ).toBe(decimals)
})

test.each([
  ['USDC.e', true],
  ['1000 USDC', false],
  ['1000', false],
  ['USDC is paid', false],
  ['ABCDEFGHIJKLM', false],
])('the symbol %j is shown: %s', async (symbol, isShown) => {
  const reply = encodeAbiParameters([{ type: 'string' }], [symbol])
  expect(
    await readTokenSymbol(
      chainOf(() => reply),
      TOKEN,
    ),
  ).toBe(isShown ? symbol : null)
})

test('a contract without approvals, such as a collection, has no token balance', async () => {
  const tokenWith = (allowance) => chainOf((data) => (data.length === 138 ? allowance : idOf(5)))
  expect((await readToken(tokenWith(idOf(0)), TOKEN, SAFE)).balance).toBe(5n)
  expect((await readToken(tokenWith(undefined), TOKEN, SAFE)).balance).toBeNull()
})

test.each([
  ['is absent', '0x', 7, { module: 'absent', forwarder: null }],
  ['has other code', '0x00', 7, { module: 'foreign', forwarder: null }],
  ['has no grant', safeCallsDeployed.code, 0, { module: 'present', forwarder: null, rulesHash: null }],
  ['has a grant', safeCallsDeployed.code, 7, { module: 'present', forwarder: addressOf(7), rulesHash: idOf(7) }],
])('the state of a job whose module %s, with the allowances of earlier versions', async (_, code, word, state) => {
  const chain = { ...chainOf(() => concatHex(Array(4).fill(idOf(word)))), code: async () => code }
  const job = { account: { safe: SAFE, job: zeroHash, allowances: [] }, earlier: [{ allowances: [{ asset: TOKEN }] }] }
  const allowances = state.module === 'present' ? [{ asset: zeroAddress }, { asset: TOKEN }] : []
  expect(await readGrantState(chain, job)).toMatchObject({ ...state, allowances })
})

const [SPENDER, TARGET] = [3, 4].map(addressOf)
const FORWARDER = safeForwarderOf(idOf(1))

test.each([
  ['nothing unusual', '', {}],
  ['its forwarder as an owner', `isOwner ${FORWARDER}`, { isForwarderPrivileged: true }],
  ['its forwarder as a module', `isModuleEnabled ${FORWARDER}`, { isForwarderPrivileged: true }],
  ['a target as a module', `isModuleEnabled ${TARGET}`, { targets: [{ address: TARGET, hasCode: true, isModule: true }] }],
  ['an approval for its forwarder', `allowance ${FORWARDER}`, { approvals: [{ token: TOKEN, spender: FORWARDER, amount: 1n }] }],
  ['an approval for a target', `allowance ${TARGET}`, { approvals: [{ token: TOKEN, spender: TARGET, amount: 1n }] }],
  ['an approval that an earlier version made', `allowance ${SPENDER}`, { approvals: [{ token: TOKEN, spender: SPENDER, amount: 1n }] }],
  ['a token’s approval for itself', `allowance ${TOKEN}`, {}],
])('the facts of a job whose Safe has %s', async (_, yes, facts) => {
  function replyTo(data) {
    const { functionName, args = [] } = decodeFunctionData({ abi: [...erc20Abi, ...safeAbi], data })
    return idOf(Number(`${functionName} ${args.at(-1)}`.toLowerCase() === yes.toLowerCase()))
  }
  const code = async (address) => (address === TARGET ? '0x01' : '0x')
  const chain = { ...chainOf(replyTo), code, balanceWei: async () => 0n, settings: { id: 'eip155:1' } }
  const account = { safe: SAFE, job: zeroHash, allowances: [], rules: [{ to: TARGET }], calls: [{ signature: 'poke()' }] }
  const earlier = [{ allowances: [{ asset: TOKEN }], calls: [SPENDER, TOKEN].map((spender) => ({ asset: TOKEN, spender })) }]
  expect(await readJobFacts({}, chain, { account, earlier }, { id: idOf(1) })).toMatchObject({
    assets: [{ asset: zeroAddress }, { asset: TOKEN }],
    approvals: [],
    isForwarderPrivileged: false,
    targets: [{ address: TARGET, hasCode: true, isModule: false }],
    ...facts,
  })
})

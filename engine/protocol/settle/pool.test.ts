import { type Address, decodeFunctionData, encodeFunctionResult, numberToHex, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { poolAbi as abi } from '../../contracts/abi.gen'
import { POOL_ADDRESS, POOL_BOND_WEI } from '../../contracts/addresses.gen'
import { joinDigest, type PoolCall, readBond, readPool } from './pool'

/** Serves a list of members as the contract does, and calls `afterPage` between pages. */
const serve =
  (members: Address[], afterPage = () => {}): PoolCall =>
  async ({ data }) => {
    const call = decodeFunctionData({ abi, data })
    if (call.functionName !== 'members') return numberToHex(call.functionName === 'bond' ? POOL_BOND_WEI : members.length, { size: 32 })
    const [start, count] = call.args
    const result = members.slice(Number(start), Number(start + count))
    afterPage()
    return encodeFunctionResult({ abi, functionName: 'members', result })
  }

const addresses = (count: number) => Array.from({ length: count }, (_, index) => numberToHex(index + 1, { size: 20 }))

test.each([0, 500, 501])('a pool of %i members is read completely', async (count) => {
  expect((await readPool(serve(addresses(count)), POOL_ADDRESS)).members).toEqual(addresses(count))
})

test('a member that changes its position between two pages is read once', async () => {
  const members = addresses(1_001)
  const removeFirst = () => members.splice(0, 1, ...members.splice(-1))
  const read = await readPool(serve(members, removeFirst), POOL_ADDRESS)
  expect(read.members).toEqual(expect.arrayContaining(members))
  expect(new Set(read.members).size).toBe(read.members.length)
})

test.each([
  ['0x', 'There is no pool'],
  ['0x1234', 'not a Phat Bricks pool'],
  [numberToHex(POOL_BOND_WEI + 1n, { size: 32 }), 'not a Phat Bricks pool'],
])('an address that reports the bond %s is refused', async (reply, message) => {
  await expect(readPool(async () => reply, POOL_ADDRESS)).rejects.toThrow(message)
})

test('an empty page is an error, unless it is the first of the list and its members have left', async () => {
  const emptied = (count) => async (request) =>
    serve(decodeFunctionData({ abi, data: request.data }).functionName === 'members' ? [] : addresses(count))(request)
  await expect(readPool(emptied(501), POOL_ADDRESS)).rejects.toThrow('incomplete list')
  expect((await readPool(emptied(500), POOL_ADDRESS)).members).toEqual([])
})

const [node, payer] = addresses(2)

test.each([
  [
    { status: 0, payer: zeroAddress, withdrawableAtS: 0n },
    { status: 'none', payer: null, withdrawableAtMs: null },
  ],
  [
    { status: 2, payer, withdrawableAtS: 9n },
    { status: 'leaving', payer, withdrawableAtMs: 9_000 },
  ],
])('a node’s bond is read with its status, payer and time %#', async (stored, bond) => {
  const call = async (request) =>
    decodeFunctionData({ abi, data: request.data }).functionName === 'bondOf'
      ? encodeFunctionResult({ abi, functionName: 'bondOf', result: { index: 0n, nonce: 3n, ...stored } })
      : serve([])(request)
  expect(await readBond(call, POOL_ADDRESS, node)).toEqual({ ...bond, nonce: 3n, bondWei: POOL_BOND_WEI })
})

test('the digest that a node signs to join never changes', () => {
  expect(joinDigest({ chainId: 1, pool: POOL_ADDRESS, node, payer, nonce: 3n })).toMatchInlineSnapshot(
    `"0xf95171fe5c924d1a146c821279577a035f3feef16dd29ad5c880efea18cf3b92"`,
  )
})

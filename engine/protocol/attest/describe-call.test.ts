import { type Abi, encodeFunctionData, parseAbi } from 'viem'
import { describe, expect, it } from 'vitest'
import { describeCall } from './describe-call'

function call(signature: string, args: readonly unknown[]): string {
  const lines: string[] = [`function ${signature}`]
  const abi: Abi = parseAbi(lines)
  return encodeFunctionData({ abi, args })
}

describe('a decoded call', () => {
  it('gives every digit of a number, and names where the interface has them', () => {
    expect(describeCall('write(int256,uint64 at)', call('write(int256,uint64)', [-346380000000n, 1795357920000n]))).toEqual({
      name: 'write',
      args: [
        { type: 'int256', value: '-346380000000' },
        { name: 'at', type: 'uint64', value: '1795357920000' },
      ],
    })
  })
  it('lists the elements of tuples and arrays, with or without names', () => {
    const unnamed = 'f((uint8,string)[],bool)'
    expect(describeCall(unnamed, call(unnamed, [[[7, 'a']], true]))).toEqual({
      name: 'f',
      args: [
        {
          type: 'tuple[]',
          value: [
            {
              type: 'tuple',
              value: [
                { type: 'uint8', value: '7' },
                { type: 'string', value: 'a' },
              ],
            },
          ],
        },
        { type: 'bool', value: true },
      ],
    })
    const named = 'f((bytes data,address[2] to) x)'
    const [a, b] = ['0x00000000000000000000000000000000000000aa', '0x00000000000000000000000000000000000000bb']
    expect(describeCall(named, call(named, [{ data: '0x01', to: [a, b] }]))?.args[0]?.value).toMatchObject([
      { name: 'data', value: '0x01' },
      { name: 'to', value: [{ type: 'address' }, { type: 'address' }] },
    ])
  })
  it.each(['0x', '0x12345678', `${call('g(uint8)', [1]).slice(0, 20)}`])(
    'is undefined for %s, which does not match the signature',
    (payload) => {
      expect(describeCall('g(uint8)', payload)).toBeUndefined()
    },
  )
  it('is undefined for an invalid signature', () => {
    expect(describeCall('', '0x')).toBeUndefined()
    expect(describeCall('what is (this', '0x')).toBeUndefined()
  })
})

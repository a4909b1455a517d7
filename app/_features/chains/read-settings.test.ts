import { expect, test } from 'vitest'
import { readGwei, readNumber, readOptionalGwei, readRpcUrls } from './read-settings'

test.each([
  ['500', '500000000000'],
  ['0.05', '50000000'],
  ['1.000000001', '1000000001'],
  ['0', undefined],
  ['', undefined],
  ['1,5', undefined],
  ['0.0000000001', undefined],
])('%s gwei is %s wei', (text, wei) => expect(readGwei(text)).toBe(wei))

test.each([
  ['25', '25000000000'],
  ['0', '0'],
  [' ', null],
  ['-1', undefined],
])('the optional amount “%s” is %s', (text, wei) => expect(readOptionalGwei(text)).toBe(wei))

test.each([
  ['12', 12],
  [' 3 ', 3],
  ['1.5', undefined],
  ['-1', undefined],
  ['10001', undefined],
  ['', undefined],
])('“%s” confirmations are read as %s', (text, number) => expect(readNumber(text, { least: 0, most: 10_000, whole: true })).toBe(number))

test.each([
  ['mainnet.base.org', 'The URL must start with https://'],
  ['https:/node.example', 'The URL must start with https://'],
  ['https://node.example\nwss://node.example/a-key', 'URL 2 is a WebSocket URL.'],
  ['https://', 'The URL has no valid host or port.'],
  ['http://node.example:85450', 'The URL has no valid host or port.'],
  [`https://node.example/${'k'.repeat(2_000)}`, 'The URL is too long.'],
  ['https://node.example\n'.repeat(9), 'Enter at most 8 URLs'],
])('a bad RPC URL gets a field error: %#', (text, error) => expect(readRpcUrls(text).error).toContain(error))

test('RPC URLs are separated by white space or commas', () => {
  expect(readRpcUrls(' https://a.example/?x=1,2, https://b.example,http://c.example:8545\n')).toEqual({
    urls: ['https://a.example/?x=1,2', 'https://b.example', 'http://c.example:8545'],
    error: undefined,
  })
})

import { encodeFunctionData, numberToHex, stringToHex, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { routerAbi } from '../kit/requests/abi'
import { answerConfig } from './config'
import { describeAnswered } from './describe'

const word = numberToHex(265028, { size: 32 })
const answer = (response, err = '0x') => encodeFunctionData({ abi: routerAbi, functionName: 'answer', args: [zeroHash, response, err] })

test.each([
  ['a number', {}, answer(word), 'the request with 265028'],
  ['an error', {}, answer('0x', stringToHex('Unknown asset')), 'the request with an error'],
  ['an error that looks like a number', {}, answer('0x', word), 'the request with an error'],
  ['a declared number', { types: 'uint256 price' }, answer(word), 'the request with 265028'],
  ['two numbers', { types: 'uint256 a, uint256 b' }, answer(word + word.slice(2)), 'the request'],
  ['a text', {}, answer(stringToHex('sunny')), 'the request'],
  ['unknown data', {}, undefined, 'the request'],
  ['random words', { protocol: 'vrf' }, answer(word), 'the request'],
])('a result names %s as the consumer gets it', (_, settings, data, expected) => {
  expect(describeAnswered(answerConfig.parse({ protocol: 'functions', ...settings }), data)).toBe(expected)
})

import { concatHex, keccak256 } from 'viem'
import { expect, test } from 'vitest'
import { requestFor } from './payments.fixture'
import { coveredReleasedKeys } from './released-items'

const [a, b] = [requestFor('a', 1), requestFor('b', 2)]
const idToken = ({ key }) => key.slice(2, 22)
const workToken = ({ key, callsHash }) => keccak256(concatHex([key, callsHash])).slice(2, 22)

test.each([
  ['a polled report whose ids are listed with any calls', `items/${idToken(a)},${idToken(b)}`, [a, requestFor('b', 3)], true],
  ['a polled report of which one id has left', `items/${idToken(a)},${idToken(b)}`, [a], false],
  ['a message whose calls come again', `items/${workToken(a)}`, [a], true],
  ['a message whose id comes with other calls', `items/${workToken(a)}`, [requestFor('a', 2)], false],
  ['a failed run whose ids are listed', `fault/${idToken(a)}`, [requestFor('a')], true],
  ['a failed run with a payment that has no id', `fault/${idToken(a)},?`, [a], false],
  ['calls without ids', 'repeated', [a], false],
])('the released item of %s', (_, end, requests, isCovered) => {
  expect(coveredReleasedKeys('safe/job', [`safe/job/${end}`], requests)).toEqual(isCovered ? [`safe/job/${end}`] : [])
})

import type { Abi } from 'viem'
import { expect, test } from 'vitest'
import {
  anchorAbi,
  feedAbi,
  feedGroupAbi,
  oracleAnchorAbi,
  phatFeedAbi,
  phatReceiverAbi,
  poolAbi,
  randomnessAbi,
  requestsAbi,
  safeCallsAbi,
} from './abi.gen'
import { compileStandardJson, standardJsonOf } from './compile'

/** An ABI without what an interface cannot reproduce: the constructor, and the Solidity names of types. */
const comparable = (abi: Abi) =>
  JSON.stringify(
    abi.filter(({ type }) => type !== 'constructor'),
    (key, value) => (key === 'internalType' ? undefined : value),
  )

test.each([
  ['IAnchor', anchorAbi],
  ['IFeed', feedAbi],
  ['IFeedGroup', feedGroupAbi],
  ['IOracleAnchor', oracleAnchorAbi],
  ['IPhatFeed', phatFeedAbi],
  ['IPhatReceiver', phatReceiverAbi],
  ['IPool', poolAbi],
  ['IRandomness', randomnessAbi],
  ['IRequests', requestsAbi],
  ['ISafeCalls', safeCallsAbi],
])('the packaged interface %s compiles without a warning to its contract’s ABI', (name, abi) => {
  const compiled = compileStandardJson(standardJsonOf({ name, sources: [`interfaces/${name}.sol`], imports: [] }))
  expect(compiled.map((artifact) => comparable(artifact.abi))).toEqual([comparable(abi)])
})

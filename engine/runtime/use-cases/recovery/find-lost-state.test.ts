import { expect, test } from 'vitest'
import { secondGeneration, testOperators } from '../../testing/second-generation.fixture'
import { addressOf } from '../../testing/stand-ins.fixture'
import { findStateLoss } from './find-lost-state'

const NOW_MS = 9_000
const operators = testOperators('North', 'East', 'South', 'West')
const addresses = operators.map(({ address }) => address)
const FOUNDERS = {
  operators: addresses,
  'two of the operators': addresses.slice(0, 2),
  'one of the operators': addresses.slice(0, 1),
  simulated: [addressOf(1)],
}
const [lostNow, lostAt] = [{ atMs: NOW_MS, isEarlier: false }, (atMs) => ({ atMs, isEarlier: true })]
const unused = { state: null, lastRunMs: null }
const ran = { state: null, lastRunMs: 1 }
const carried = { state: { version: 3 }, lastRunMs: null }
const knows = (stateLostMs) => ({ ...ran, stateLostMs })

test.each([
  ['simulated', { carriesState: true }, [unused, unused, unused], lostNow],
  ['simulated', {}, [unused, unused, unused], lostNow],
  ['simulated', { stateFrom: 0 }, [unused, unused, unused], null],
  ['operators', {}, [unused, unused, unused], null],
  ['operators', { carriesState: true }, [unused, unused, unused], lostNow],
  ['simulated', {}, [carried, unused, unused], lostNow],
  ['simulated', {}, [carried, ran, unused], null],
  ['two of the operators', {}, [unused, unused, unused], null],
  ['one of the operators', {}, [carried, unused, unused], lostNow],
  ['simulated', {}, [knows(5), ran, ran], null],
  ['simulated', {}, [knows(5), knows(5), ran], lostAt(5)],
  ['simulated', {}, [knows(5), knows(NOW_MS), knows(5)], lostAt(5)],
  ['simulated', {}, [knows(1), knows(5), knows(5)], lostAt(5)],
])('with the founders “%s”, the terms %j and the answers %j of four nodes, the loss is %j', (founders, change, copies, loss) => {
  const version = { terms: { ...secondGeneration(operators), ...change }, deployment: { founders: FOUNDERS[founders] } }
  expect(findStateLoss(version, copies, NOW_MS)).toEqual(loss)
})

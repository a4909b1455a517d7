import { expect, test } from 'vitest'
import { secondGeneration, testOperators } from '../../testing/second-generation.fixture'
import { addressOf } from '../../testing/stand-ins.fixture'
import { findStateLoss } from './find-lost-state'

const NOW_MS = 9_000
const operators = testOperators('North', 'East', 'South', 'West')
const FOUNDERS = { operators: operators.map(({ address }) => address), simulated: [addressOf(1)] }
const [lostNow, lostAt] = [{ atMs: NOW_MS, isEarlier: false }, (atMs) => ({ atMs, isEarlier: true })]
const unused = { state: null, lastRunMs: null }
const ran = { state: null, lastRunMs: 1 }
const carried = { state: { version: 3 }, lastRunMs: null }
const startedEmpty = (emptyStartMs) => ({ ...ran, emptyStartMs })

test.each([
  ['simulated', { carriesState: true }, [unused, unused, unused], lostNow],
  ['simulated', {}, [unused, unused, unused], lostNow],
  ['simulated', { stateFrom: 0 }, [unused, unused, unused], null],
  ['operators', {}, [unused, unused, unused], null],
  ['operators', { carriesState: true }, [unused, unused, unused], lostNow],
  ['simulated', {}, [carried, unused, unused], lostNow],
  ['simulated', {}, [carried, ran, unused], null],
  ['simulated', {}, [startedEmpty(5), ran, ran], null],
  ['simulated', {}, [startedEmpty(5), startedEmpty(7), ran], lostAt(7)],
  ['simulated', {}, [startedEmpty(5), startedEmpty(NOW_MS + 1), ran], lostAt(NOW_MS)],
  ['operators', {}, [startedEmpty(5), startedEmpty(7), ran], null],
])('with %s founders, the terms %j and the answers %j of four nodes, the loss is %j', (founders, change, copies, loss) => {
  const version = { terms: { ...secondGeneration(operators), ...change }, deployment: { founders: FOUNDERS[founders] } }
  expect(findStateLoss(version, copies, NOW_MS)).toEqual(loss)
})

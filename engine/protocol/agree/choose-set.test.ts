import { describe, expect, test } from 'vitest'
import { chooseSet } from './choose-set'
import { fitsWindow, inlierTime, isAfterDue, spansOutage } from './observation-times'
import { input, observedAt } from './observations.fixture'

const SKEW = 30_000
const window = { dueMs: 0, validityMs: 600_000 }
const times = (count, atMs) => Array(count).fill(atMs)
const choose = (observations, nowMs, more) =>
  chooseSet({ ...input, observations, window, createdMs: 0, askedMs: nowMs, nowMs, wrongClocks: new Set(), ...more })

describe('the times of observations', () => {
  test('span an outage only if one is more than 30 s from the median', () => {
    expect([SKEW, SKEW + 1, -SKEW, -SKEW - 1].map((atMs) => spansOutage(observedAt([0, 0, atMs])))).toEqual([false, true, false, true])
  })

  test('may be 30 s before the due time, and no more', () => {
    expect(observedAt([-SKEW, -SKEW - 1]).map((one) => isAfterDue(one, 0))).toEqual([true, false])
  })

  test('may span the validity and 30 s, and no more', () => {
    expect([631_000, 631_001].map((atMs) => fitsWindow(observedAt([1_000, atMs]), window))).toEqual([true, false])
  })

  test.each([
    ['the median of a quorum of inliers', [[2, 3, 4]], 40],
    ['the median of the set if there are fewer inliers', [[3, 4]], 30],
    [
      'the earliest median of several agree bricks',
      [
        [2, 3, 4],
        [0, 1, 2],
      ],
      20,
    ],
    ['the median of the set if there is no agree brick', [], 30],
  ])('give a set that spans an outage %s', (_, inliersByBrick, timeMs) => {
    const set = observedAt([10, 20, 30, 40, 50])
    const judge = (inliers) => set.map(({ body: { worker } }, at) => ({ worker, inlier: inliers.includes(at) }))
    expect(inlierTime(set, { ...inliersByBrick.map(judge) }, 3)).toBe(timeMs)
  })
})

describe('the coordinator', () => {
  test('takes an observation from up to 30 s in the future as credible', () => {
    const sizeWith = (atMs) => choose(observedAt([...times(6, 0), atMs]), 60_000, { askedMs: 0 }).result.agreement.set.length
    expect([90_000, 90_001].map(sizeWith)).toEqual([7, 6])
  })

  test('sees no outage in a run that is at most 30 s old, or whose observations are close together', () => {
    const all = observedAt([-10_000, ...times(6, SKEW)])
    expect([60_000, 60_001].map((nowMs) => choose(all, nowMs, { createdMs: SKEW, askedMs: SKEW }).gapMs)).toEqual([0, 40_000])
    expect(choose(observedAt([1_000, ...times(6, 0)]), 60_000).gapMs).toBe(0)
  })

  test('measures an outage without the observations that have expired', () => {
    expect(choose(observedAt([0, 699_000, ...times(5, 700_000)]), 700_000).gapMs).toBe(0)
    expect(choose(observedAt([0, ...times(2, 640_000), ...times(4, 700_000)]), 700_000)).toMatchObject({
      gapMs: 60_000,
      result: { agreement: { set: { length: 6 } } },
    })
  })

  test('does not excuse an old observation as expired if its member’s clock is wrong', () => {
    const all = observedAt([0, ...times(6, 700_000)])
    const { result, expired } = choose(all, 700_000, { wrongClocks: new Set([all[0].body.worker]) })
    expect(expired).toEqual([])
    expect(result.agreement.left).toEqual([{ worker: all[0].body.worker, reason: 'Its clock is 700 s away from the others.' }])
  })

  test.each([
    ['as old as the validity', 600_000, 600_000, 0],
    ['older than the validity', 600_001, 600_001, 7],
    ['older, but from 30 s before the last request', 700_000, SKEW, 0],
    ['older, and from earlier than that', 700_000, SKEW + 1, 7],
  ])('with observations that are %s', (_, nowMs, askedMs, expired) => {
    expect(choose(observedAt(times(7, 0)), nowMs, { askedMs }).expired).toHaveLength(expired)
  })

  test.each([
    ['f expired observations if they would have completed the quorum', 2, 3, 2],
    ['no expired observations if f of them would not have', 2, 2, 0],
    ['more than f expired observations in any case', 3, 1, 3],
  ])('blames a shortfall on %s', (_, old, current, blamed) => {
    const choice = choose(observedAt([...times(old, 0), ...times(current, 700_000)]), 700_000)
    expect(choice).toMatchObject({ result: { ok: false }, expired: { length: blamed } })
  })

  test('falls back to the closest observations if the combined set does not agree, and excuses the others', () => {
    const all = observedAt([...times(5, 0), 640_000, -SKEW - 1])
    const { result } = choose(all, 640_000, { askedMs: 0 })
    expect(result.agreement.set).toEqual(all.slice(0, 5))
    expect(result.agreement.left.map(({ isExcused }) => isExcused)).toEqual([true, undefined])
  })

  test('gives each member that is left out its own reason, and excuses none without an outage', () => {
    const { result } = choose(observedAt([...times(5, 1_000), -SKEW, -50_000]), 2_000)
    expect(result.agreement.left.map(({ reason, isExcused }) => [reason, isExcused])).toEqual([
      ['Its clock is 31 s away from the others.', undefined],
      ['Its clock is 51 s away from the others.', undefined],
    ])
  })
})

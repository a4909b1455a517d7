import { expect, it } from 'vitest'
import { askAboutAnnounced } from './ask-about-announced'

const source = { confirmed: { time: { paths: ['$.date'], format: 'date', example: '2026-01-30' } }, guards: { maxAgeMs: 5 * 86_400_000 } }
const [TODAY, AHEAD] = ['2026-11-20', '2026-11-23']

it.each([
  [TODAY, {}, undefined, 0, [0]],
  [AHEAD, {}, 'wait', 1, [0]],
  [AHEAD, { announced: 'use' }, 'use', 0, [1]],
  [TODAY, { announced: 'wait' }, 'wait', 0, [0]],
  [AHEAD, { ignoresAnnounced: true }, undefined, 1, []],
  [TODAY, { ignoresAnnounced: true }, undefined, 0, []],
])('a value of %s with %j stores %s, with %i doubts', (time, given, stored, doubtCount, selected) => {
  const [doubts, optionalQuestions] = [[], []]
  const confirmed = askAboutAnnounced(source, { time, nowMs: Date.parse(`${TODAY}T16:00Z`), ...given }, { doubts, optionalQuestions })
  expect([confirmed.time.announced, doubts.length, optionalQuestions.map((question) => question.selected)]).toEqual([
    stored,
    doubtCount,
    selected,
  ])
})

import { expect, it } from 'vitest'
import { parseType, type Value } from '../kit'
import { compose } from './compose'
import { notifyConfig } from './config'

const composed = (settings: object, value: Value, type = 'text') =>
  compose({ config: notifyConfig.parse({ message: '{{value}}', ...settings }), inputs: { value }, inputTypes: { value: parseType(type) } })

const ms = 1_772_366_400_000
const date = '2026-03-01T12:00:00.000Z'

it.each<[string, Value, string]>([
  ['time', ms, date],
  ['time?', null, 'nothing'],
  ['list<record{at:time}>', [{ at: ms }], `[{"at":"${date}"}]`],
  ['json', ms, String(ms)],
])('prints a %s in the text and in the subject', (type, value, text) => {
  expect(composed({ channel: 'email', subject: '{{value}}' }, value, type)).toMatchObject({ text, subject: text })
})

it.each(['webhook', 'email'])('never cuts the text for %s', (channel) => {
  const text = 'word '.repeat(10_000)
  expect(composed({ channel }, text)).toMatchObject({ text, cutNotice: undefined })
})

it.each([
  ['discord', 2000],
  ['telegram', 4096],
  ['slack', 40_000],
])('cuts a message to %s only beyond %i code points, and reports it', (channel, max) => {
  expect(composed({ channel }, '😀'.repeat(max)).cutNotice).toBeUndefined()
  const { text, preview } = composed({ channel }, '😀'.repeat(max + 1))
  expect(text).toBe(`${'😀'.repeat(max - 1)}…`)
  expect(preview).toContain('is cut')
})

it('cuts neither a flag nor an escape in half', () => {
  const start = 'a'.repeat(1998)
  expect(composed({ channel: 'discord' }, `${start}🇩🇪 end`).text).toBe(`${start}…`)
  expect(composed({ channel: 'discord' }, `${start}* end`).text).toBe(`${start}…`)
})

import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { FeedGaps } from './feed-gaps'
import { SourceGap } from './source-gap'

const textOf = (element) =>
  renderToStaticMarkup(element)
    .replace(/(<[^>]*>|\s)+/g, ' ')
    .trim()
function gapOf(amounts, written, fields) {
  const values = amounts.map((amount) => ({ amount, atMs: 0 }))
  return <SourceGap sources={{ values, isAveraged: false }} written={written} isChainRead {...fields} />
}

test.each([
  [['1', '110'], '100', true, ', 10 % above the chain'],
  [['99.75'], '100', true, ', 0.25 % below the chain'],
  [['-90'], '-100', true, ', 10 % above the chain'],
  [['100.001'], '100', true, ', less than 0.01 % above the chain'],
  [['1'], '0', true, ', above the chain'],
  [['100'], '100', false, ', the same as the last known write'],
])('the sources’ values %j are compared with the written %s', (amounts, written, isChainRead, words) => {
  expect(textOf(gapOf(amounts, written, { isChainRead }))).toContain(words)
})

test('a source’s value says if later runs had none', () => {
  expect(
    [
      ['1', null],
      [null, '1'],
    ].map((amounts) => textOf(gapOf(amounts, '1')).includes('Later runs were skipped by a condition, or had no value')),
  ).toEqual([true, false])
})

test.each([
  [49, true],
  [50, false],
  [undefined, false],
])('a gap of a half is highlighted only above its threshold: %s', (warnAbove, isHighlighted) => {
  expect(renderToStaticMarkup(gapOf(['50'], '100', { warnAbove })).includes('text-warn')).toBe(isHighlighted)
})

test.each([
  [3_660_001, null, 'Longest gap between writes 1 h 1 min 1 s'],
  [60_000, 180_000_000, 'Longest gap while open 1 min Longest gap during a closure 50 h'],
  [null, 60_000, ''],
])('the gaps %s and %s are never rounded down', (writeGapMs, closedGapMs, text) => {
  expect(textOf(<FeedGaps feed={{ writeGapMs, closedGapMs }} />)).toBe(text)
})

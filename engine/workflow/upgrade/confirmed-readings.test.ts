import { expect, test } from 'vitest'
import { urlEntry } from '../../../bricks/sources/entries.fixture'
import { listedReadingsOf } from './confirmed-readings'

const readingsOf = (more) => listedReadingsOf({ config: { sources: [urlEntry('a', more)] } })

test.each([
  [{ name: 'Renamed' }, true],
  [{ invert: false }, true],
  [{ invert: true }, false],
  [{ quote: 'EUR' }, false],
])('a source with %j still reads the same number: %s', (more, isSame) => {
  expect(readingsOf(more)).toBeDefined()
  expect(readingsOf(more) === readingsOf({})).toBe(isSame)
})

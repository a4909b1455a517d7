import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { Strikes } from './strikes-page'
import { networkTexts } from './texts'

const run = `0x${'a'.repeat(64)}` as const
const offence = {
  run,
  worker: 17301,
  level: 3,
  address: `0x${'1'.repeat(40)}` as const,
  node: 'median',
  offPercent: '14.2000',
  atMs: 0,
  slashedPha: 3090.1,
} as const

test('a strike says how far off a worker was, in which run, and what it lost once that is known', () => {
  const html = renderToStaticMarkup(<Strikes offences={[offence, { ...offence, worker: 7, offPercent: null, slashedPha: null }]} />)
  for (const text of [
    '17301',
    '+14.2\u00a0% off at “median”',
    `/runs/${run}`,
    '3,090.10',
    '/network/server/workers/7',
    'a different value at “median”',
  ])
    expect(html).toContain(text)
  expect(html).toContain(networkTexts.strikes.soon)
  const twice = renderToStaticMarkup(<Strikes offences={[{ ...offence, level: 4, node: 'write', offPercent: null }]} />)
  for (const text of ['signed two reports at “write”', `/api/v1/network/offences/${run}/17301?level=4`]) expect(twice).toContain(text)
  expect(renderToStaticMarkup(<Strikes offences={[]} />)).toContain(networkTexts.strikes.none)
})

test.each([
  ['-11.829868', '−11.82'],
  ['-0.004567', '−0.0045'],
])('a deviation of %s is shortened to %s', (offPercent, shown) => {
  expect(renderToStaticMarkup(<Strikes offences={[{ ...offence, offPercent }]} />)).toContain(`>${shown}\u00a0% off`)
})
